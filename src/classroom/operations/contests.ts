/** How operations on classes reach a data directory's contests, whether or not those are open. */
import { currentTime } from "../../../system/clock/index.ts";
import { ifError, logFailure } from "../../../system/errors/index.ts";
import { writeIn } from "../../../system/files/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { gradesAt, hasComments, hasDrafts, nextEndOf } from "../../api/classes/index.ts";
import { type PracticeHub, saveRoundWork } from "../practice/index.ts";
import {
  GRADES_FILE,
  type Mentions,
  MENTIONS_FILE,
  readRegistry,
  type SavedGrades,
  withMemberIds,
} from "../store/index.ts";
import { contestsIn, type KnownContest } from "../../node/config/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";

export interface ClassHost {
  readonly options: { readonly root: string };
  readonly opener: {
    /** A contest that is not open is read without a network for as long as `use` takes. */
    withNode<T>(known: KnownContest, use: (node: RunningNode) => Promise<T>): Promise<T>;
  };
  /** Absent in a command that runs without dikast's process. */
  readonly practice?: PracticeHub;
}

export interface GradedContest {
  readonly known: KnownContest;
  readonly grades: SavedGrades;
}

/** Opens only a contest that has no current summary: one from an earlier release, or one that was open in a crash. */
export async function gradedContests(
  { options, opener }: ClassHost,
  isWanted: (known: KnownContest) => boolean,
): Promise<{ readonly contests: readonly GradedContest[]; readonly faults: readonly string[] }> {
  const contests: GradedContest[] = [];
  const faults: string[] = [];
  for (const known of contestsIn(options.root).filter(isWanted)) {
    try {
      const saved = known.isRunning ? undefined : GRADES_FILE.read(known.directory);
      const isUsable =
        saved?.isCurrent === true && !isOlderFormat(saved.grades) && currentTime() < (saved.expiresAt ?? Infinity);
      contests.push({
        known,
        grades: isUsable ? saved.grades : await opener.withNode(known, gradesAt),
      });
    } catch (error) {
      faults.push(`${nameOf(known)} is left out, because it could not be read: ${(error as Error).message}`);
    }
  }
  return { contests, faults };
}

/**
 * The summaries of 0.5.0 have no weight. They ignore extensions, and do not say when work is due. Those before 0.8.0
 * have no `logAt`, and their warnings are not the list of open items. Those up to 0.11.0 have no `open`, and do not say
 * which grades their warnings could change.
 */
function isOlderFormat({ weight, startsAt, logAt, open, warnings }: SavedGrades): boolean {
  if (open === undefined && warnings.length > 0) return true;
  return weight === undefined || (typeof startsAt === "number" && logAt === undefined);
}

/** Only organizers have grades. If they cannot be computed, no file must claim to have them. */
export async function saveGrades(node: RunningNode, isCurrent: boolean): Promise<void> {
  const { dataDirectory } = node.settings;
  const grades = node.organizing.isOrganizer
    ? await gradesToSave(node)
        .catch(ifError(["ApiError"]))
        .catch(logFailure("compute the grades"))
    : undefined;
  await writeIn(dataDirectory, async () => {
    if (grades === undefined || !isCurrent) MENTIONS_FILE.remove(dataDirectory);
    else await MENTIONS_FILE.write(dataDirectory, mentionsAt(node, grades));
    if (grades === undefined) GRADES_FILE.remove(dataDirectory);
    else await GRADES_FILE.write(dataDirectory, { isCurrent, expiresAt: nextEndOf(node), grades });
  });
  if (grades !== undefined) await saveRoundWork(node);
}

async function gradesToSave(node: RunningNode): Promise<SavedGrades> {
  const grades = await gradesAt(node);
  const { club, root } = node.organizing.classLink;
  if (club === undefined) return grades;
  return { ...grades, teams: withMemberIds(grades.teams, node.settings.dataDirectory, readRegistry(root), club.id) };
}

function mentionsAt(node: RunningNode, { teams }: SavedGrades): Mentions {
  const { desk } = node.organizing;
  const visitors = desk
    .section("visit")
    .all()
    .flatMap(([team, { person }]) => (hasDrafts(node.settings.dataDirectory, team as NodeId) ? [person] : []));
  const entrants = teams.flatMap(({ team, person }) => [team, person ?? team]);
  return {
    ids: [...new Set([...desk.section("person").ids(), ...entrants, ...visitors])].join(" "),
    hasStrangers: teams.some(({ person }) => person === undefined),
    hasComments: hasComments(node),
  };
}

/** A round that has not been open since its end, or since it joined its club, has yet to admit its newcomers. */
export async function updateClubRounds(host: ClassHost, classIds: readonly string[]): Promise<void> {
  const { contests, classes } = readRegistry(host.options.root);
  const clubs = classIds.filter((id) => classes.get(id)?.kind === "club");
  const rounds = await gradedContests(host, ({ contest }) => clubs.includes(contests.get(contest) ?? ""));
  for (const { known, grades } of rounds.contests)
    if (known.isRunning || grades.publicTeams == null) await host.opener.withNode(known, updateRound);
}

async function updateRound(node: RunningNode): Promise<void> {
  await node.organizing.classLink.follow();
  await saveGrades(node, false);
}

export function nameOf({ name, contest }: KnownContest): string {
  return name ?? (contest as string).slice(0, 8);
}
