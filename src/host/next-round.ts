/**
 * "Next round": makes a finished contest the first round of a club, unless it has one, and drafts the next.
 *
 * The `registry` stores a club as a kind of class, and says which class each contest belongs to. A draft is a contest's
 * folder whose registration has not opened.
 */
import { ApiError } from "../api/client/index.ts";
import { presetIn } from "../api/service/index.ts";
import { nameKey } from "../../protocol/model/index.ts";
import { nextName } from "../../protocol/model/next-name.ts";
import { isFolder } from "../../system/files/index.ts";
import { type ClassHost, updateClubRounds } from "../classroom/operations/contests.ts";
import { createClass } from "../classroom/store/editing/index.ts";
import { CLASS_PEOPLE_MAX, editRegistry, readRegistry, type Registry } from "../classroom/store/index.ts";
import { contestsIn, isFinished, type KnownContest } from "../node/config/index.ts";
import { ownSourceOf } from "../node/organizer/index.ts";
import { copiedFolder, draftsIn } from "../setup/index.ts";

/** What numbers a round, as in "Tuesday Club Round 1" or "Week #3". */
const NUMBERING = /[\s,:\p{Pd}]*(?:\b(?:round|week|contest)\s*)?#?\d+$/iu;
const CLUB_CHARACTERS_MAX = 50;

export interface NextRound {
  /** By default, the round's name with the next free number. */
  readonly name?: string | undefined;
  /** Whether the draft begins with this round's problems. */
  readonly keepsProblems: boolean;
}

/** Returns the draft's folder. @throws ApiError, TeamError or SetupError */
export async function draftNextRound(host: ClassHost, round: KnownContest, choices: NextRound): Promise<string> {
  const { root } = host.options;
  const source = round.role === "sage" ? await ownSourceOf(round.directory) : null;
  if (source === null || !(await isFolder(source)))
    throw new ApiError("DIKAST_NO_CONTEST", "the rules come from this round's folder, which is not on this machine");
  if (!isFinished(round.directory)) throw new ApiError("DIKAST_NO_CONTEST", "this round has not ended yet");

  const classId = readRegistry(root).contests.get(round.contest) ?? (await foundClub(host, round));
  await updateClubRounds(host, [classId]);

  const hosted = contestsIn(root);
  const drafts = (await draftsIn(root)).filter(({ folder }) => !hosted.some((contest) => contest.source === folder));
  let name = choices.name ?? nextName(round.name ?? "");
  while (choices.name === undefined && hosted.some((contest) => contest.name === name)) name = nextName(name);
  // Pressing the button again leads back to the same draft.
  const begun =
    choices.name === undefined ? drafts.find((draft) => draft.class === classId && draft.name === name) : undefined;
  return begun?.folder ?? (await copiedFolder(root, source, { ...choices, name, classId, roster: undefined }));
}

/** Makes a club with this contest as its first round, and returns its id. @throws ApiError */
async function foundClub({ options, opener }: ClassHost, round: KnownContest): Promise<string> {
  // A club shows its members' names and results to each other, which a classroom preset must not.
  if ((await presetIn(round.directory)) !== undefined)
    throw new ApiError("DIKAST_NO_CONTEST", "a lesson, homework or an exam has no next round; copy it instead");
  const count = await opener.withNode(round, async (node) => node.state.live?.ledger.standings.teams.size ?? 0);
  if (count > CLASS_PEOPLE_MAX)
    throw new ApiError(
      "DIKAST_TOO_MANY",
      `a club can have at most ${CLASS_PEOPLE_MAX} members; copy the contest instead`,
    );

  return await editRegistry(options.root, (registry) => {
    const id = registry.contests.get(round.contest) ?? createClass(registry, clubName(registry, round), "club").id;
    registry.contests.set(round.contest, id);
    return id;
  });
}

/** The round's name without its number, made unique among the classes. */
function clubName({ classes }: Registry, { name }: KnownContest): string {
  const stem = (name ?? "").replace(NUMBERING, "").slice(0, CLUB_CHARACTERS_MAX).toWellFormed().trim() || "Club";
  const taken = new Set(Array.from(classes.values(), (record) => nameKey(record.name)));
  let free = stem;
  while (taken.has(nameKey(free))) free = nextName(free);
  return free;
}
