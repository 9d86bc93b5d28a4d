/**
 * The event feed of the CLICS Contest API. Up to version 2020-03 an event has an `op`, and its `id` is its own. Since
 * 2022-07 the `id` is the object's, null `data` deletes it, and an array replaces the whole collection.
 */
import type { Verdict } from "../../protocol/model/verdict.ts";
import {
  checkCount,
  quoted,
  type RecordedContest,
  recordedContest,
  type RecordedSubmission,
  StandingsError,
  SUBMISSIONS_MAX,
} from "./contest.ts";
import { knownVerdict, VerdictReader } from "./verdicts.ts";

export type FeedItem = Readonly<Record<string, unknown>>;

/** The test runs, which are most of a feed, are not among them. */
const KEPT = ["contest", "judgement-types", "problems", "groups", "teams", "submissions", "judgements", "awards"];
/** Each submission may have been judged several times. */
const OBJECTS_MAX = 2 * SUBMISSIONS_MAX;

export function isItem(value: unknown): value is FeedItem {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The objects that exist after a feed's events. */
export class Feed {
  readonly #collections = new Map(KEPT.map((type) => [type, new Map<string, FeedItem>()]));

  /** @param place names the event in a message. @throws StandingsError */
  add(event: unknown, place: string): void {
    if (!isItem(event) || typeof event["type"] !== "string" || !("data" in event))
      throw new StandingsError(`${place} is not an event: it needs "type" and "data"`);
    const { op, id, data } = event;
    const type = event["type"] === "contests" ? "contest" : event["type"];
    const objects = this.#collections.get(type);
    if (objects === undefined) return;
    if (data === null) return void objects.delete(String(id));
    if (Array.isArray(data) || type === "contest") objects.clear();
    for (const item of Array.isArray(data) ? (data as unknown[]) : [data]) {
      const key = isItem(item) ? item["id"] : undefined;
      if (typeof key !== "string" && typeof key !== "number")
        throw new StandingsError(`${place} has an object without an "id"`);
      if (op === "delete") objects.delete(String(key));
      else objects.set(String(key), item as FeedItem);
    }
    checkCount(objects.size, OBJECTS_MAX, type);
  }

  /** In the order in which they were created. */
  all(type: string): readonly FeedItem[] {
    return [...(this.#collections.get(type)?.values() ?? [])];
  }
}

/** Parses a time such as `1:02:03.400`. @throws StandingsError */
export function reltimeMs(value: unknown, what: string): number {
  const match = typeof value === "string" ? /^(-?)(\d{1,6}):(\d\d):(\d\d(?:\.\d+)?)$/.exec(value) : null;
  if (match === null) throw new StandingsError(`${what} is ${quoted(value)}, not a time such as "1:02:03.400"`);
  const [, sign, hours, minutes, seconds] = match;
  const ms = (Number(hours) * 60 + Number(minutes)) * 60_000 + Math.round(Number(seconds) * 1000);
  return sign === "-" && ms > 0 ? -ms : ms;
}

/** @throws StandingsError */
export function contestOfFeed(feed: Feed): RecordedContest {
  const [contest] = feed.all("contest");
  if (contest === undefined)
    throw new StandingsError("the event feed does not describe its contest; is its start missing?");
  const problems = feed
    .all("problems")
    .toSorted((a, b) => Number(a["ordinal"] ?? 0) - Number(b["ordinal"] ?? 0))
    .map(({ id, label, name }) => ({ id: String(id), label: String(label ?? id), name: textOf(name) }));
  const teams = teamsOf(feed);
  const [teamOf, problemOf] = [indexesOf(teams), indexesOf(problems)];
  const types = new Map(feed.all("judgement-types").map((type) => [String(type["id"]), type]));
  const judgements = finalJudgements(feed);
  const verdicts = new VerdictReader();
  const all = feed.all("submissions");
  const submissions = all.flatMap(({ id, team_id, problem_id, contest_time }): RecordedSubmission[] => {
    const [team, problem] = [teamOf.get(String(team_id)), problemOf.get(String(problem_id))];
    if (team === undefined || problem === undefined) return [];
    const { word, score } = judgements.get(String(id)) ?? {};
    const type = word === undefined ? undefined : types.get(word);
    const verdict = type === undefined ? verdicts.read(word) : verdictOf(type);
    const costsPenalty = type === undefined ? ![null, "AC", "CE"].includes(verdict) : type["penalty"] === true;
    const ms = reltimeMs(contest_time, `the "contest_time" of submission ${quoted(id)}`);
    return [{ ms, team, problem, verdict, costsPenalty, ...(typeof score === "number" && { score }) }];
  });
  const orphans = all.length - submissions.length;
  return recordedContest({
    format: "event feed",
    name: textOf(contest["name"] ?? contest["formal_name"]),
    durationMs: reltimeMs(contest["duration"], `the contest's "duration"`),
    problems,
    teams,
    submissions,
    untimed: [],
    notes: [
      ...(orphans > 0 ? [`Submissions whose team or problem is not in the feed are left out: ${orphans}.`] : []),
      ...verdicts.notes(),
    ],
  });
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function indexesOf(list: readonly { readonly id: string }[]): ReadonlyMap<string, number> {
  return new Map(list.map(({ id }, index) => [id, index]));
}

/** Older feeds hide a team through its groups. */
function teamsOf(feed: Feed): RecordedContest["teams"] {
  const hiddenGroups = new Set(feed.all("groups").flatMap(({ id, hidden }) => (hidden === true ? [id] : [])));
  return feed.all("teams").map(({ id, name, hidden, group_ids: groups }) => {
    const isInHiddenGroups = Array.isArray(groups) && groups.length > 0 && groups.every((at) => hiddenGroups.has(at));
    return { id: String(id), name: String(name ?? id), isOfficial: hidden !== true && !isInHiddenGroups };
  });
}

/** By submission. After a rejudging, the last judgement that has ended counts, unless the feed marks another. */
function finalJudgements(feed: Feed): ReadonlyMap<string, { readonly word: string; readonly score: unknown }> {
  return new Map(
    feed.all("judgements").flatMap((judgement) => {
      const word = judgement["judgement_type_id"] ?? judgement["simplified_judgement_type_id"];
      // DOMjudge said `valid` before the specification had `current`.
      if (typeof word !== "string" || judgement["current"] === false || judgement["valid"] === false) return [];
      return [[String(judgement["submission_id"]), { word, score: judgement["score"] }]];
    }),
  );
}

/** The feed says which types solve a problem, whatever their names are. */
function verdictOf({ id, solved }: FeedItem): Verdict | null {
  if (solved === true) return "AC";
  const verdict = knownVerdict(String(id));
  return verdict === undefined || verdict === "AC" ? "WA" : verdict;
}
