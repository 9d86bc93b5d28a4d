/** The organizer's view of practice: members by problems, and each member's strengths by topic. */
import type { SourceFile } from "../../../protocol/model/index.ts";
import { ApiError } from "../../api/client/index.ts";
import {
  PRACTICE_GRID_COLUMNS,
  PRACTICE_GRID_ROWS,
  type PracticeAttempt,
  type PracticeGrid,
  type PracticeState,
  type Strength,
} from "../../api/views/index.ts";
import type { KnownContest } from "../../node/config/index.ts";
import { membersOf } from "../store/index.ts";
import { isDone, matches } from "./catalog.ts";
import { type Offer, type OfferedProblem, offerOf } from "./offer.ts";
import { attemptView, Progress } from "./progress.ts";
import { storedWork } from "./work-store.ts";
import { roundProblem, workIn } from "./work.ts";

/** A reply must stay small, whatever the bank has. */
const TOPICS_MAX = 200;
const ATTEMPTS_MAX = 100;
const STRENGTHS_IN_ROW = 3;

export interface GridQuery {
  /** Words of a member's name, and of a problem's. */
  readonly member: string;
  readonly problem: string;
  /** A list's or a round's id, and a topic. Empty means any. */
  readonly group: string;
  readonly topic: string;
  readonly memberOffset: number;
  readonly problemOffset: number;
}

type Column = Pick<OfferedProblem, "id" | "name" | "topics" | "places">;
type States = ReadonlyMap<string, PracticeState | null>;

export async function gridOf(root: string, club: string, query: GridQuery): Promise<PracticeGrid> {
  const offer = await offerOf(root, club);
  const progress = new Progress(root, club, offer);
  const members = membersOf(progress.registry, club)
    .filter(({ name }) => matches(query.member, [name]))
    .map(({ id, name }) => ({ id, name, states: progress.statesOf(id, "organizer") }));
  const columns = columnsOf(offer, progress);
  const isInGroup = ({ group }: Column["places"][number]): boolean => query.group === "" || group === query.group;
  const found = [...columns.values()].filter(
    ({ name, topics, places }) =>
      (query.group === "" || places.some(isInGroup)) &&
      (query.topic === "" || topics.includes(query.topic)) &&
      matches(query.problem, [name]),
  );
  const foundIds = new Set(found.map(({ id }) => id));
  const count = (states: States, wanted: PracticeState): number =>
    [...states].filter(([id, state]) => state === wanted && foundIds.has(id)).length;
  const ranked = members
    .map((member) => ({
      ...member,
      solved: count(member.states, "solved"),
      upsolved: count(member.states, "upsolved"),
    }))
    .sort((a, b) => b.solved + b.upsolved - a.solved - a.upsolved || b.solved - a.solved);

  const shown = found.slice(query.problemOffset, query.problemOffset + PRACTICE_GRID_COLUMNS);
  const topics = topicsOf(columns);
  const unbanked = progress.rounds.filter(({ known }) => !offer.groups.some(({ id }) => id === known.contest));
  return {
    groups: [...offer.groups, ...unbanked.map(({ known, work }) => ({ id: known.contest, name: work.name }))],
    topics: [...topics.keys()].sort(),
    problemCount: found.length,
    problems: shown.map(({ id, name, places }) => ({ id, name, place: places.find(isInGroup)?.name ?? "" })),
    memberCount: ranked.length,
    rows: ranked.slice(query.memberOffset, query.memberOffset + PRACTICE_GRID_ROWS).map(({ states, ...row }) => ({
      ...row,
      strengths: strengthsOf(states, columns, topics)
        .filter(({ solved }) => solved > 0)
        .slice(0, STRENGTHS_IN_ROW),
      cells: shown.map(({ id }) => states.get(id) ?? null),
    })),
    waiting: members.reduce((sum, { states }) => sum + count(states, "waiting"), 0),
    withheld: offer.withheld.size,
  };
}

/** Her strengths, and her newest submissions to one problem. */
export async function memberDetails(
  root: string,
  club: string,
  person: string,
  problem: string,
): Promise<{ readonly strengths: readonly Strength[]; readonly attempts: readonly PracticeAttempt[] }> {
  const offer = await offerOf(root, club);
  const progress = new Progress(root, club, offer);
  const columns = columnsOf(offer, progress);
  const attempts = progress.attemptsOf(person, "organizer").filter((each) => each.problem === problem);
  return {
    strengths: strengthsOf(progress.statesOf(person, "organizer"), columns, topicsOf(columns)),
    attempts: attempts.slice(-ATTEMPTS_MAX).toReversed().map(attemptView),
  };
}

/** `readRound` reads a program that is in a round's store. @throws ApiError */
export async function programOf(
  root: string,
  { club, person, id }: { readonly club: string; readonly person: string; readonly id: string },
  readRound: (known: KnownContest) => Promise<readonly SourceFile[]>,
): Promise<readonly SourceFile[]> {
  const progress = new Progress(root, club, await offerOf(root, club));
  const { storedIn } = progress.attemptsOf(person, "organizer").find((each) => each.id === id) ?? {};
  if (storedIn === undefined) throw new ApiError("DIKAST_UNKNOWN_SUBMISSION", "there is no such submission");
  const round = progress.rounds.find(({ known }) => "contest" in storedIn && known.contest === storedIn.contest);
  if (round !== undefined) return await readRound(round.known);
  const body = "person" in storedIn ? storedWork(root, storedIn.person, id)?.body : undefined;
  const files = body && workIn(body)?.files;
  if (files === undefined) throw new ApiError("DIKAST_NO_SOURCE", "this program's file is damaged");
  return files;
}

/** The offered problems, then those that have left their lists, and those of rounds that a standby's bank lacks. */
function columnsOf(offer: Offer, progress: Progress): ReadonlyMap<string, Column> {
  const columns = new Map<string, Column>(offer.problems);
  for (const problem of offer.judged.values())
    if (!columns.has(problem.id)) columns.set(problem.id, { ...problem, places: [] });
  for (const { known, work } of progress.rounds)
    for (const { id: shortName, label, name } of work.problems) {
      const id = progress.idOf(roundProblem(known.contest, shortName));
      const places = [{ group: known.contest, name: `${work.name} · ${label}` }];
      if (!columns.has(id)) columns.set(id, { id, name, topics: [], places });
    }
  return columns;
}

/** The number of problems on each of the most frequent topics. */
function topicsOf(columns: ReadonlyMap<string, Column>): ReadonlyMap<string, number> {
  const counts = countsOf([...columns.values()].flatMap(({ topics }) => topics));
  return new Map([...counts].sort(([, a], [, b]) => b - a).slice(0, TOPICS_MAX));
}

function countsOf(topics: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const topic of topics) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return counts;
}

/** The topic with the most solved problems comes first, and of two such the one of which less is left. */
function strengthsOf(
  states: States,
  columns: ReadonlyMap<string, Column>,
  topics: ReadonlyMap<string, number>,
): readonly Strength[] {
  const solved = countsOf([...states].flatMap(([id, state]) => (isDone(state) && columns.get(id)?.topics) || []));
  return Array.from(topics, ([topic, count]) => ({ topic, solved: solved.get(topic) ?? 0, count })).sort(
    (a, b) => b.solved - a.solved || a.count - b.count,
  );
}
