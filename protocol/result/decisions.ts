/**
 * What the organizer has decided. Decisions are replayed in the order of their counters, and each one sets its subject
 * to an absolute value, so the highest one is in force and it does not matter in which order they arrived.
 */
import { elapsedMs, type Pause, type Timeline } from "../contest/index.ts";
import { type Action, type Instant, type NodeId, type TeamEntry, unreachable } from "../model/index.ts";
import { type Decision, outageKey, type ResultBasis } from "./facts.ts";
import { afterExtension, afterUnfreeze, type Freeze, frozenSince } from "./freeze.ts";

export interface Decided {
  /** Without the teams' starts. */
  timeline: Timeline;
  freeze: Freeze;
  pausedFor: string;
  /** The changes of the end and of extra time, in order, each with the value that it replaced. */
  moves: readonly { readonly at: number; readonly team: NodeId | null; readonly beforeMs: number }[];
  readonly inForce: Map<string, Decision>;
  /** By subject: decisions that lost against the one in force, whose signer did not know of them. */
  readonly overruled: Map<string, readonly Decision[]>;
  readonly teams: Map<NodeId, TeamEntry>;
  /** Each team's resets, in order. */
  readonly logins: Map<NodeId, readonly { readonly at: number; readonly key: NodeId | undefined }[]>;
  clockCorrections: readonly ActionOf<"correct-clock">[];
  /** The rejections of times that are in force. */
  rejections: readonly ActionOf<"reject-outage">[];
  finalizations: readonly Decision[];
  last: Decision | undefined;
}

export type ActionOf<Type extends Action["type"]> = Extract<Action, { readonly type: Type }>;

export function compareDecisions(a: Decision, b: Decision): number {
  if (a.id === b.id) return 0;
  return a.counter - b.counter || (a.id < b.id ? -1 : 1);
}

export function decide(basis: ResultBasis, decisions: Iterable<Decision>): Decided {
  const { durationMs, windowMs } = basis.manifest;
  const decided: Decided = {
    timeline: { startsAt: basis.startsAt, durationMs, ...(windowMs !== undefined && { windowMs, pausedStarts: true }) },
    freeze: { type: "auto" },
    pausedFor: "",
    moves: [],
    inForce: new Map(),
    overruled: new Map(),
    teams: new Map(),
    logins: new Map(),
    clockCorrections: [],
    rejections: [],
    finalizations: [],
    last: undefined,
  };
  for (const decision of [...decisions].sort(compareDecisions)) applyDecision(basis, decided, decision);
  return decided;
}

export function copyOfDecided(decided: Decided): Decided {
  const { inForce, overruled, teams, logins } = decided;
  return {
    ...decided,
    inForce: new Map(inForce),
    overruled: new Map(overruled),
    teams: new Map(teams),
    logins: new Map(logins),
  };
}

/** Only one decision is in force on each subject. Decisions that add up, such as notices, have none. */
export function subjectOf(action: Action): string | undefined {
  switch (action.type) {
    case "extend":
    case "finalize":
    case "schedule":
      return action.type;
    case "pause":
    case "resume":
      return "pause";
    case "freeze":
    case "unfreeze":
      return "freeze";
    case "override":
    case "dismiss":
    case "accept-time":
      return `${action.type}/${action.submission}`;
    case "extra-time":
    case "disqualify":
    case "adjust":
      return `${action.type}/${action.node}`;
    case "judge":
      // An invite does not replace a person's decision, however much later it was used.
      return action.invite === undefined ? `judge/${action.node}` : undefined;
    case "withdraw":
    case "replace":
      return `${action.type}/${action.problem}`;
    case "reject-outage":
      return `${action.type}/${action.lockedOut === true ? action.machine : outageKey(action.machine, action.from)}`;
    case "correct-clock":
      return `${action.type}/${outageKey(action.machine, action.from)}`;
    case "answer":
    case "close-disputes":
    case "discard":
    case "final-tests":
    case "message":
    case "missing-sources":
    case "notice":
    case "open-verdicts":
    case "publish-keys":
    case "rejudge":
    case "rejudge-apply":
    case "rejudge-cancel":
    case "replay":
    case "restart-window":
    case "switch-sandbox":
    case "teams":
      return undefined;
    default:
      return unreachable(action);
  }
}

const RANKING: ReadonlySet<Action["type"]> = new Set([
  "accept-time",
  "adjust",
  "correct-clock",
  "dismiss",
  "disqualify",
  "extend",
  "extra-time",
  "override",
  "pause",
  "reject-outage",
  "restart-window",
  "resume",
  "teams",
  "withdraw",
]);

/** Whether a finalization has to name it. The others inform people, hide the scoreboard or order work. */
export function affectsRanking({ type }: Pick<Action, "type">): boolean {
  return RANKING.has(type);
}

export function actionInForce<Type extends Action["type"]>(
  { inForce }: Decided,
  type: Type,
  about: string,
): ActionOf<Type> | undefined {
  return inForce.size === 0 ? undefined : (inForce.get(`${type}/${about}`)?.action as ActionOf<Type> | undefined);
}

/** `decision` must come after all that `decided` has. */
export function applyDecision({ manifest }: ResultBasis, decided: Decided, decision: Decision): void {
  const { action } = decision;
  const at = decision.at as Instant;
  const { timeline } = decided;
  decided.last = decision;
  takeSubject(decided, decision);
  if (action.type === "extend" && action.durationMs !== undefined) {
    const extended = { ...timeline, durationMs: lengthFrom(timeline, action.durationMs, action.startsAt) };
    decided.freeze = afterExtension(manifest, decided, extended, at);
    decided.moves = [...decided.moves, { at, team: null, beforeMs: timeline.durationMs }];
    decided.timeline = extended;
  } else if (action.type === "extra-time") {
    decided.moves = [...decided.moves, { at, team: action.node, beforeMs: timeline.extraMs?.[action.node] ?? 0 }];
    decided.timeline = { ...timeline, extraMs: { ...timeline.extraMs, [action.node]: action.extraMs } };
  } else if (action.type === "restart-window") {
    const times = [...(timeline.restarts?.[action.node] ?? []), (action.from ?? at) as Instant].sort((a, b) => a - b);
    decided.timeline = { ...timeline, restarts: { ...timeline.restarts, [action.node]: times } };
  } else if (action.type === "pause") {
    decided.pausedFor = action.reason;
    decided.timeline = {
      ...timeline,
      pauses: joinPauses(timeline.startsAt, [...(timeline.pauses ?? []), { from: at, until: null }]),
    };
  } else if (action.type === "resume") {
    decided.timeline = { ...timeline, pauses: afterResume(timeline, action, at) };
  } else if (action.type === "freeze") {
    if (frozenSince(manifest, decided, at) === null) decided.freeze = { type: "on", from: at };
  } else if (action.type === "unfreeze") {
    const from = frozenSince(manifest, decided, at) ?? at;
    decided.freeze = action.isOver === true ? { type: "off", from, at } : afterUnfreeze(manifest, decided, at);
  } else if (action.type === "teams") {
    for (const entry of action.teams) applyTeamEntry(decided, entry, at);
  } else if (action.type === "correct-clock") {
    const others = decided.clockCorrections.filter((each) => subjectOf(each) !== subjectOf(action));
    decided.clockCorrections = [...others, action];
  } else if (action.type === "reject-outage") {
    const others = decided.rejections.filter((each) => subjectOf(each) !== subjectOf(action));
    decided.rejections = action.out ? [...others, action] : others;
  } else if (action.type === "finalize") {
    decided.finalizations = [...decided.finalizations, decision];
  }
}

/**
 * Suppose that a cut-off lab starts at 10:02, and is ended at 10:30, after 28 minutes. If the hall's start at 10:00
 * prevails, the contest still ends at 10:30.
 */
function lengthFrom(timeline: Timeline, durationMs: number, startsAt: number | undefined): number {
  if (startsAt === undefined || startsAt === timeline.startsAt) return durationMs;
  const laterMs = startsAt > timeline.startsAt ? elapsedMs(timeline, startsAt) : startsAt - timeline.startsAt;
  return Math.max(1, durationMs + laterMs);
}

function takeSubject({ inForce, overruled }: Decided, decision: Decision): void {
  const subject = subjectOf(decision.action);
  if (subject === undefined) return;
  const before = inForce.get(subject);
  inForce.set(subject, decision);
  if (before === undefined) return;
  const isUnknown = ({ id, by }: Decision): boolean => by !== decision.by && !decision.replaces.includes(id);
  const unknown = [...(overruled.get(subject) ?? []), before].filter(isUnknown);
  if (unknown.length === 0) overruled.delete(subject);
  else overruled.set(subject, unknown);
}

/**
 * An earlier `resume` may have been dated in the future by a wrong clock, so this one can also shorten a pause that has
 * ended. But its own clock may be the wrong one, so it leaves alone the pauses before the one that it names.
 */
function afterResume({ startsAt, pauses = [] }: Timeline, action: ActionOf<"resume">, at: Instant): readonly Pause[] {
  const named = (action.from ?? at) as Instant;
  const ended = [...pauses, { from: named, until: null }].map(({ from, until }) => {
    if (until !== null && until < named) return { from, until };
    return { from, until: Math.max(from, until === null ? (action.until ?? at) : Math.min(until, at)) as Instant };
  });
  return joinPauses(startsAt, ended);
}

/** If each room was paused for a while, the clock stands for as long as either was. */
function joinPauses(startsAt: Instant, pauses: readonly Pause[]): readonly Pause[] {
  // A machine with a wrong clock may have paused yesterday, which must not make the contest a day longer.
  const sinceStart = (at: Instant): Instant => Math.max(at, startsAt) as Instant;
  const clipped = pauses.map(({ from, until }) => ({
    from: sinceStart(from),
    until: until === null ? null : sinceStart(until),
  }));
  const joined: Pause[] = [];
  for (const pause of clipped.toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last === undefined || (last.until !== null && last.until < pause.from)) joined.push(pause);
    else if (last.until !== null && (pause.until === null || pause.until > last.until))
      joined[joined.length - 1] = { from: last.from, until: pause.until };
  }
  return joined.filter(({ from, until }) => from !== until);
}

/** An entry replaces only one with a lower revision, so a delayed command cannot bring back an old login. */
function applyTeamEntry({ teams, logins }: Decided, entry: TeamEntry, at: number): void {
  const known = teams.get(entry.id);
  if (known !== undefined && entry.revision <= known.revision) return;
  teams.set(entry.id, entry);
  if (entry.login !== known?.login) logins.set(entry.id, [...(logins.get(entry.id) ?? []), { at, key: entry.login }]);
}

/** The key that had to countersign the team's messages at that time. Until the first reset there is none. */
export function isLoginValid({ logins }: Decided, team: NodeId, key: NodeId | undefined, at: number): boolean {
  const resets = logins.get(team) ?? [];
  const place = resets.findLastIndex((reset) => reset.key === key);
  if (place < 0 && key !== undefined) return false;
  const next = resets[place + 1];
  return next === undefined || at < next.at;
}

/** The timeline without the extensions that were decided after `at`, which do not make earlier practice count. */
export function timelineAsOf({ moves }: Decided, timeline: Timeline, team: NodeId, at: number): Timeline {
  let result = timeline;
  for (const move of moves.length === 0 ? moves : moves.toReversed()) {
    if (move.team !== null && move.team !== team) continue;
    if (move.at <= at) break;
    result =
      move.team === null ? { ...result, durationMs: move.beforeMs } : { ...result, extraMs: { [team]: move.beforeMs } };
  }
  return result;
}
