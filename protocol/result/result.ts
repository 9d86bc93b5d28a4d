/**
 * The result of a contest as a function of a set of facts (docs/internals/results.md).
 *
 * `addFact` keeps it current. It only ever stores the fact and works out again what that fact can affect, from all the
 * facts that are stored. So their order and their repetition make no difference.
 *
 * A fact is a signed statement: a team's submission or start, an organizer's decision, or a stamp, which says when a
 * machine first had a team's fact. An outcome says whether a submission counts, and at which time.
 */
import type { Timeline } from "../contest/index.ts";
import { type Hash, type Instant, type NodeId, type Rulebook, unreachable } from "../model/index.ts";
import { addLink, type Authority, type Departures, hasAuthority, newAuthority, setDepartures } from "./authority.ts";
import { applyDecision, compareDecisions, copyOfDecided, decide, type Decided } from "./decisions.ts";
import type {
  CouncilStamp,
  Decision,
  Fact,
  FindingsFact,
  ResultBasis,
  StampFact,
  StartFact,
  SubmissionFact,
  TeamFact,
} from "./facts.ts";
import { compareTimed, type Outcome, outcomeOf, type Timed, windowsOf, withWindows } from "./outcomes.ts";
import { type BelievedTime, believedTime, type StampHeader, type Stamps } from "./times.ts";
import { inDeviceOrder, isLinked, OVERTAKING_MS_MAX } from "./order.ts";

export interface Result extends Stamps {
  readonly basis: ResultBasis;
  /** The ledger's. */
  rulebook: Rulebook<"ledger">;
  /** The facts that it had when it moved to today's rules, if it was finalized by then. They keep their times. */
  finalBeforeUpgrade: ReadonlySet<Hash>;
  /** The facts, together with the stamps. */
  readonly authority: Authority;
  readonly teamFacts: Map<Hash, TeamFact>;
  readonly starts: Map<NodeId, readonly StartFact[]>;
  readonly decisions: Map<Hash, Decision>;
  readonly findings: Map<Hash, FindingsFact>;
  readonly outages: Map<Hash, StampHeader>;
  /** What follows from them. */
  decided: Decided;
  readonly windows: Map<NodeId, readonly Instant[]>;
  timeline: Timeline;
  readonly outcomes: Map<Hash, Outcome>;
  /** Each team's outcomes in the order of their times. */
  readonly byTeam: Map<NodeId, readonly Outcome[]>;
  /** The submissions and starts that no organizer's machine has stamped. */
  readonly unstamped: Set<Hash>;
  /** Those whose times are vouched, or rest on a machine that is locked out. */
  readonly marked: Set<Hash>;
}

/** The submissions whose outcome is new or different. */
export type Changed = Set<Hash>;

export function resultOf(basis: ResultBasis, facts: Iterable<Fact>, departures: Departures = new Map()): Result {
  const decided = decide(basis, []);
  const result: Result = {
    basis,
    rulebook: new Map(),
    finalBeforeUpgrade: new Set(),
    authority: newAuthority(),
    teamFacts: new Map(),
    starts: new Map(),
    marks: new Map(),
    councilStamps: new Map(),
    decisions: new Map(),
    findings: new Map(),
    outages: new Map(),
    decided,
    windows: new Map(),
    timeline: decided.timeline,
    outcomes: new Map(),
    byTeam: new Map(),
    unstamped: new Set(),
    marked: new Set(),
  };
  setDepartures(result.authority, departures);
  for (const fact of facts) addFact(result, fact);
  return result;
}

/** The values in the maps are never changed, so they can be shared. */
export function copyOfResult(result: Result): Result {
  const { authority } = result;
  return {
    ...result,
    authority: { ...authority, links: new Map(authority.links), accepted: new Set(authority.accepted) },
    teamFacts: new Map(result.teamFacts),
    starts: new Map(result.starts),
    marks: new Map(result.marks),
    councilStamps: new Map(result.councilStamps),
    decisions: new Map(result.decisions),
    findings: new Map(result.findings),
    outages: new Map(result.outages),
    decided: copyOfDecided(result.decided),
    windows: new Map(result.windows),
    outcomes: new Map(result.outcomes),
    byTeam: new Map(result.byTeam),
    unstamped: new Set(result.unstamped),
    marked: new Set(result.marked),
  };
}

export function addFact(result: Result, fact: Fact, changed: Changed = new Set()): Changed {
  switch (fact.type) {
    case "submission":
    case "start":
      addTeamFact(result, fact, changed);
      break;
    case "council-stamp":
      addCouncilStamp(result, fact, changed);
      break;
    case "stamp":
      addStamp(result, fact, changed);
      break;
    case "decision":
      addDecision(result, fact, changed);
      break;
    case "findings":
      result.findings.set(fact.id, fact);
      break;
    default:
      unreachable(fact);
  }
  return changed;
}

/** A machine has lost its authority, or has regained it. */
export function changeDepartures(result: Result, departures: Departures): Changed {
  const changed: Changed = new Set();
  setDepartures(result.authority, departures);
  deriveAll(result, changed);
  return changed;
}

/** The contest has moved to another version of the protocol. */
export function changeRules(result: Result, rulebook: Result["rulebook"], isFinal: boolean): Changed {
  const changed: Changed = new Set();
  result.rulebook = rulebook;
  if (isFinal) result.finalBeforeUpgrade = new Set(result.teamFacts.keys());
  else deriveAll(result, changed);
  return changed;
}

export function countedDecisions({ decisions, authority }: Result): readonly Decision[] {
  return [...decisions.values()].filter((decision) => hasAuthority(authority, decision));
}

function addTeamFact(result: Result, fact: TeamFact, changed: Changed): void {
  if (result.teamFacts.has(fact.id)) return;
  result.teamFacts.set(fact.id, fact);
  if (fact.type === "start") result.starts.set(fact.team, [...(result.starts.get(fact.team) ?? []), fact]);
  deriveFact(result, fact.id, changed);
}

function addCouncilStamp(result: Result, stamp: CouncilStamp, changed: Changed): void {
  const stamps = result.councilStamps.get(stamp.fact) ?? [];
  if (stamps.some(({ at, isOpen }) => at === stamp.at && isOpen === stamp.isOpen)) return;
  result.councilStamps.set(stamp.fact, stamps.toSpliced(stamps.length, 0, stamp));
  deriveFact(result, stamp.fact, changed);
}

function addStamp(result: Result, { items, ...stamp }: StampFact, changed: Changed): void {
  if (result.authority.links.has(stamp.id)) return;
  const acceptsOthers = stamp.isSingle !== true && addLink(result.authority, stamp);
  if (stamp.outage !== undefined) result.outages.set(stamp.id, stamp);
  for (const { fact, ...item } of items) {
    const marks = result.marks.get(fact) ?? [];
    if (stamp.isSingle === true && marks.some((mark) => mark.stamp.id === stamp.id)) continue;
    result.marks.set(fact, marks.toSpliced(marks.length, 0, { stamp, ...item }));
    deriveFact(result, fact, changed);
  }
  if (acceptsOthers) deriveAll(result, changed);
}

function addDecision(result: Result, decision: Decision, changed: Changed): void {
  if (result.decisions.has(decision.id)) return;
  result.decisions.set(decision.id, decision);
  if (addLink(result.authority, decision)) return deriveAll(result, changed);
  if (!hasAuthority(result.authority, decision)) return;

  const { last, timeline } = result.decided;
  if (last === undefined || compareDecisions(last, decision) < 0) applyDecision(result.basis, result.decided, decision);
  else result.decided = decide(result.basis, countedDecisions(result));
  if (result.decided.timeline !== timeline) result.timeline = withWindows(result.decided.timeline, result.windows);

  const { action } = decision;
  if (action.type === "accept-time" || action.type === "dismiss") deriveFact(result, action.submission, changed);
  else if (action.type === "extra-time" || action.type === "restart-window") deriveTeam(result, action.node, changed);
  else if (action.type === "teams") for (const { id } of action.teams) deriveTeam(result, id, changed);
  else if (AFFECT_EVERYONE.has(action.type)) deriveAll(result, changed);
}

const AFFECT_EVERYONE: ReadonlySet<Decision["action"]["type"]> = new Set([
  "correct-clock",
  "extend",
  "pause",
  "reject-outage",
  "resume",
]);

function timeOf(result: Result, fact: TeamFact): BelievedTime | undefined {
  const time = believedTime(result, fact);
  const isStamped = result.marks.get(fact.id)?.some(({ stamp }) => hasAuthority(result.authority, stamp)) === true;
  if (isStamped) result.unstamped.delete(fact.id);
  else result.unstamped.add(fact.id);
  if (time?.stamp === undefined) result.marked.delete(fact.id);
  else result.marked.add(fact.id);
  return time;
}

/** The fact has got a stamp or a ruling. Only the team's submissions from its place on can depend on that. */
function deriveFact(result: Result, id: Hash, changed: Changed): void {
  const fact = result.teamFacts.get(id);
  if (fact === undefined) return;
  if (fact.type === "start") return deriveTeam(result, fact.team, changed);
  const time = timeOf(result, fact);

  const before = result.outcomes.get(id);
  const teamOutcomes = result.byTeam.get(fact.team) ?? [];
  let place = before === undefined ? teamOutcomes.length : teamOutcomes.lastIndexOf(before);
  if (time !== undefined)
    while (place > 0 && compareTimed(teamOutcomes[place - 1] as Outcome, { fact, time }) > 0) place -= 1;
  if (isLinked(fact, teamOutcomes)) {
    // It may take its successor's earlier time, and its predecessors may take or lose its own.
    const from = Math.min(before?.time.at ?? Infinity, (time?.at ?? Infinity) - OVERTAKING_MS_MAX);
    while (place > 0 && (teamOutcomes[place - 1] as Outcome).time.at >= from) place -= 1;
  }

  const rest: Timed<SubmissionFact>[] = teamOutcomes.slice(place).filter((outcome) => outcome !== before);
  if (time !== undefined) rest.push({ fact, time });
  setOutcomes(result, fact.team, teamOutcomes.slice(0, place), rest, changed);
}

function deriveTeam(result: Result, team: NodeId, changed: Changed): void {
  if (deriveWindows(result, team)) result.timeline = withWindows(result.decided.timeline, result.windows);
  setOutcomes(result, team, [], [...(result.byTeam.get(team) ?? [])], changed);
}

/** Returns whether they have changed. */
function deriveWindows(result: Result, team: NodeId): boolean {
  const starts = result.starts.get(team);
  if (starts === undefined) return false;
  for (const fact of starts) timeOf(result, fact);
  const before = result.windows.get(team) ?? [];
  const windows = windowsUnder(result, team);
  if (windows.length === 0) result.windows.delete(team);
  else result.windows.set(team, windows);
  return windows.join() !== before.join();
}

/** When the team's windows open by the stamps and the decisions of this result. It changes nothing. */
export function windowsUnder(result: Result, team: NodeId): readonly Instant[] {
  const timed = (result.starts.get(team) ?? []).flatMap((fact) => {
    const time = believedTime(result, fact);
    return time === undefined ? [] : [{ fact, time }];
  });
  return windowsOf(result.decided, team, timed);
}

function deriveAll(result: Result, changed: Changed): void {
  result.decided = decide(result.basis, countedDecisions(result));
  for (const team of result.starts.keys()) deriveWindows(result, team);
  result.timeline = withWindows(result.decided.timeline, result.windows);

  const timed = new Map<NodeId, Timed<SubmissionFact>[]>([...result.byTeam.keys()].map((team) => [team, []]));
  for (const fact of result.teamFacts.values()) {
    if (fact.type !== "submission") continue;
    const time = timeOf(result, fact);
    if (time === undefined && result.outcomes.delete(fact.id)) changed.add(fact.id);
    if (time === undefined) continue;
    if (!timed.has(fact.team)) timed.set(fact.team, []);
    timed.get(fact.team)?.push({ fact, time });
  }
  for (const [team, submissions] of timed) setOutcomes(result, team, [], submissions, changed);
}

/** @param outcomes the team's first outcomes, which stay. The others are added to it. */
function setOutcomes(
  result: Result,
  team: NodeId,
  outcomes: Outcome[],
  others: Timed<SubmissionFact>[],
  changed: Changed,
): void {
  const rules = { manifest: result.basis.manifest, decided: result.decided, timeline: result.timeline };
  for (const timed of inDeviceOrder(others).sort(compareTimed)) {
    const outcome = outcomeOf(rules, timed, outcomes);
    const before = result.outcomes.get(timed.fact.id);
    if (before?.at !== outcome.at || before.status !== outcome.status) changed.add(timed.fact.id);
    result.outcomes.set(timed.fact.id, outcome);
    outcomes.push(outcome);
  }
  if (outcomes.length === 0) result.byTeam.delete(team);
  // A copy has no spare room, which would add up over thousands of teams.
  else result.byTeam.set(team, outcomes.slice());
}
