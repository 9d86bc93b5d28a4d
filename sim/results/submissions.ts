/** Compares the submissions that a node shows with those that the teams really made. */
import { rankedOf } from "../../protocol/ledger/clusters/history.ts";
import { outagesOf } from "../../protocol/ledger/facts/reports.ts";
import type { Ledger, LedgerSubmission } from "../../protocol/ledger/state.ts";
import { clockSpreadMs, isCheater, nodeCount, nodesFrom } from "../contest/scenario.ts";
import { openedStatement } from "../contest/secrets.ts";
import { EPOCH_MS } from "../world/clock.ts";
import {
  forgets,
  hasLoginReset,
  isLostWithDisk,
  mayRestOnRemoved,
  possibleWinners,
  restsOnRemoved,
} from "./authority.ts";
import { correctedMs, isSurelyRejected, mayBeRejected } from "./corrections.ts";
import type { History, TrueSubmission } from "./history.ts";
import { type Finding, OVERTAKING_MS, TOLERANCE_MS } from "./promises.ts";
import type { Schedule } from "./schedule.ts";
import type { ContestClock } from "../checkers/scoreboard/clock.ts";

/** What the judge has for one verdict on a node's results. */
export interface Evidence {
  readonly history: History;
  readonly schedule: Schedule;
  /** What the node shows. */
  readonly shown: Ledger;
}

export function* wrongSubmissions(evidence: Evidence): Generator<Finding> {
  const { history, shown } = evidence;
  for (const each of shown.submissions.values()) {
    const truth = history.submission(each.id, each.submitter);
    const node = history.contest.nodeOf.get(each.submitter);
    if (truth === undefined && node !== undefined && isCheater(history.contest.scenario, node)) continue;
    if (truth?.team !== each.submitter || truth.problem !== each.problem)
      yield { promise: "own-work", what: `${each.id.slice(0, 6)} is listed for a team that never sent it` };
    else yield* undeserved(evidence, truth, each);
  }
  const byTeam = Map.groupBy(history.submissions.values(), ({ team }) => team);
  for (const all of byTeam.values()) {
    yield* beyondLimits(evidence, all);
    yield* overtaken(evidence, all);
    if (all[0]?.isHonest !== true) continue;
    for (const truth of all) yield* denied(evidence, truth, all);
    yield* outOfOrder(evidence, all);
  }
}

export function nameOf({ id, node, madeMs }: TrueSubmission): string {
  return `${id.slice(0, 6)}, which ${node === undefined ? "a guest" : `node ${node}`} sent at ${Math.round(madeMs)} ms,`;
}

/** The times that the organizer has granted to this submission by hand. */
function grantedMs(history: History, truth: TrueSubmission): readonly number[] {
  const accepted = history.signed("accept-time").filter(({ command }) => command.submission === truth.id);
  return [...accepted.map(({ command }) => command.at - EPOCH_MS), ...correctedMs(history, truth)];
}

/** Whether a machine of the organizer's could see all that the contestants' machines did around this time. */
export function wasWatched({ contact, contest: { scenario } }: History, atMs: number): boolean {
  const members = nodesFrom(scenario.sages, nodeCount(scenario) - scenario.sages);
  const marginMs = TOLERANCE_MS + (scenario.timing.deadMs ?? 0);
  const [fromMs, untilMs] = [Math.max(STARTED_BY_MS, atMs - marginMs), atMs + marginMs];
  return nodesFrom(0, scenario.sages).every((sage) =>
    members.every((node) => contact.held(sage, node, fromMs, untilMs)),
  );
}

/** Every machine that does not join late is switched on by then. */
const STARTED_BY_MS = 300;

/** No one, honest or not, may get more than the truth gives. */
function* undeserved(
  { history, schedule, shown }: Evidence,
  truth: TrueSubmission,
  each: LedgerSubmission,
): Generator<Finding> {
  const atMs = each.at - EPOCH_MS;
  // A cheater's five seconds are those of the organizer's clock.
  const toleranceMs = TOLERANCE_MS + (truth.isHonest ? 0 : history.contest.scenario.clockOffsetMsMax);
  const earliestMs = Math.min(truth.madeMs, ...grantedMs(history, truth)) - toleranceMs;
  if (atMs < earliestMs && (truth.isHonest || !mayBeBackdated({ history, schedule, shown }, truth, each)))
    yield { promise: "true-times", what: `${nameOf(truth)} counts from ${atMs} ms` };
  if (
    !each.practice &&
    schedule.isSurelyOver(truth.team, Math.min(earliestMs, atMs), !wasWatched(history, truth.madeMs))
  )
    yield { promise: "limits", what: `${nameOf(truth)} counts although the team's time was up` };
}

/**
 * No one can tell a council that backdates while it is silent from one that was really cut off, or a thief's receipt
 * from one that was given in good faith. So the organizer must be shown such a time.
 */
function mayBeBackdated(
  { history, schedule, shown }: Evidence,
  truth: TrueSubmission,
  each: LedgerSubmission,
): boolean {
  const record = outagesOf(shown).find(({ isRejected, submissions }) => !isRejected && submissions.includes(each.id));
  // One that the jury has dismissed counts at no time, so there is nothing to keep or reject.
  if (record === undefined && !each.practice && !each.dismissed) return false;
  if (record?.lockedOut === true || (each.practice && history.contest.scenario.removal?.isStolen === true)) return true;
  const atMs = each.at - EPOCH_MS;
  // The sages poll less often once no time can change a rank.
  if (each.practice && schedule.isSurelyOver(truth.team, atMs, false)) return true;
  // Final results keep a time that was rejected after them.
  if (shown.administration.finalized === null && isSurelyRejected(history, atMs)) return false;
  // A council that was replaced is asked nothing more. Any other one has answered whenever it could.
  const wasReplaced = shown.history.recoveries.length + shown.history.replacements.length > 0;
  for (let ms = atMs; ms <= (wasReplaced ? atMs : truth.madeMs); ms += 1000) if (wasWatched(history, ms)) return false;
  return true;
}

/** Checks what an honest team was promised for one of its submissions. */
function* denied(evidence: Evidence, truth: TrueSubmission, ofTeam: readonly TrueSubmission[]): Generator<Finding> {
  const { history, schedule, shown } = evidence;
  const found = shown.submissions.get(truth.id);
  const { rules, problems } = shown.basis.manifest;
  const rivals = ofTeam.filter((other) => other !== truth);
  const allowed = problems.find(({ id }) => id === truth.problem)?.submissionsMax ?? Infinity;
  const mayExceedLimit = rivals.filter(({ problem }) => problem === truth.problem).length >= allowed;
  if (found === undefined) {
    if (isKept(history, truth) && !mayBeRefused(evidence, truth) && !mayExceedLimit)
      yield { promise: "receipts", what: `${nameOf(truth)} is lost` };
    return;
  }
  if (!found.practice && rankedOf(shown.maps).every(({ id }) => id !== truth.team))
    yield { promise: "receipts", what: `${nameOf(truth)} has no row on the scoreboard` };
  const due = dueTime(history, truth, rivals.length * rules.submissionIntervalMs);
  const wasBanned = bansOf(history, truth).some(
    ({ command, givenMs }) => command.out && givenMs <= (due?.ms ?? 0) + TOLERANCE_MS,
  );
  if (due === undefined || (wasBanned && truth.receipts.every(({ atMs }) => atMs > due.ms + TOLERANCE_MS))) return;
  if (mayBeRejected(history, due.ms) || correctedMs(history, truth).length > 0) return;
  // The later of two starts may prevail, but a team's own window stays where it was.
  const startsMs = shown.basis.manifest.windowMs === undefined ? Math.max(...history.announcedStartsMs) : 0;
  const latestMs =
    Math.max(due.ms, startsMs, resumedMs(history, due.ms)) + TOLERANCE_MS + rivals.length * rules.submissionIntervalMs;
  const atMs = found.at - EPOCH_MS;
  // The contest's clock stands during a pause.
  const isLate = (clock: ContestClock): boolean => clock.elapsedMs(atMs) - clock.elapsedMs(due.ms) > latestMs - due.ms;
  if (atMs > latestMs && schedule.clocks.every(isLate) && !mayExceedLimit)
    yield { promise: due.promise, what: `${nameOf(truth)} counts only from ${atMs} ms` };
  if (!found.practice || mayExceedLimit || mayBeRefused(evidence, truth)) return;
  if (schedule.isSurelyOpen(truth.team, truth.madeMs, latestMs))
    yield { promise: due.promise, what: `${nameOf(truth)} was in time, and does not count` };
}

/** A submission from a pause is due when the organizer is told that the pause is over. */
function resumedMs(history: History, atMs: number): number {
  const pausedMs = history.signed("pause").findLast(({ givenMs }) => givenMs <= atMs)?.givenMs ?? Infinity;
  return history.signed("resume").find(({ givenMs, outcome }) => givenMs > pausedMs && outcome === "done")?.doneMs ?? 0;
}

/** Whether a machine that has it is still there. */
function isKept(history: History, { handovers, receipts }: TrueSubmission): boolean {
  const { hosts } = history.contest.world;
  return (
    handovers.some(({ node, atMs }) => hosts[node]?.status === "up" && !forgets(history, node, atMs)) ||
    receipts.some(({ node, atMs }) => !isLostWithDisk(history, node, atMs))
  );
}

function bansOf(history: History, { team }: TrueSubmission) {
  return history.signed("disqualify").filter(({ command }) => command.node === team);
}

/** The rules refuse a disqualified team, a login that was reset, and a team that has not opened its window. */
function mayBeRefused({ history, schedule, shown }: Evidence, truth: TrueSubmission): boolean {
  const { team, madeMs } = truth;
  const isBanned = possibleWinners(history, bansOf(history, truth)).some((ban) => ban?.command.out);
  const hasNoWindow = shown.basis.manifest.windowMs !== undefined && !schedule.isSurelyOpen(team, madeMs, -Infinity);
  return isBanned || hasLoginReset(history, team) || hasNoWindow;
}

/**
 * The time that the team can rely on: when it sent the submission while it could reach the organizer, or else the time
 * of its receipt. A submission that reached no one has only the time that it claims.
 * @param waitMs how long the rules can make it wait at its own node
 */
function dueTime(
  history: History,
  truth: TrueSubmission,
  waitMs: number,
): { ms: number; promise: Finding["promise"] } | undefined {
  // A locked-out machine's word counts only together with the team's own.
  const isPrompt = (atMs: number): boolean =>
    atMs - truth.madeMs < TOLERANCE_MS - clockSpreadMs(history.contest.scenario);
  const seen = truth.handovers.find(({ node, atMs, organizers }) =>
    organizers.some(
      (each) =>
        history.contact.held(node, each, atMs - TOLERANCE_MS, atMs + waitMs + TOLERANCE_MS) &&
        !isLostWithDisk(history, each, atMs) &&
        (isPrompt(atMs) || !restsOnRemoved(history, each, atMs, [each])),
    ),
  );
  if (seen !== undefined) return { ms: seen.atMs, promise: "true-times" };
  const receipts = truth.receipts.filter(
    ({ node, atMs, toldMs, witnesses }) =>
      !isLostWithDisk(history, node, atMs) && (isPrompt(atMs) || !restsOnRemoved(history, node, toldMs, witnesses)),
  );
  if (receipts.length === 0) return undefined;
  return { ms: Math.max(truth.madeMs, Math.min(...receipts.map(({ atMs }) => atMs))), promise: "outages" };
}

function* beyondLimits({ history, shown }: Evidence, ofTeam: readonly TrueSubmission[]): Generator<Finding> {
  const { problems, rules } = shown.basis.manifest;
  const counted = ofTeam
    .flatMap(({ id }) => shown.submissions.get(id) ?? [])
    .filter(({ practice, dismissed }) => !practice && !dismissed)
    .sort((a, b) => a.at - b.at);
  const team = `node ${ofTeam[0]?.node ?? "of a guest"}`;
  for (const { id, submissionsMax } of problems) {
    const used = counted.filter(({ problem }) => problem === id).length;
    if (used > (submissionsMax ?? used)) yield { promise: "limits", what: `${team} has ${used} submissions for ${id}` };
  }
  if (ofTeam.some((each) => grantedMs(history, each).length > 0)) return;
  for (const [index, { at }] of counted.entries()) {
    const gapMs = at - (counted[index - 1]?.at ?? 0);
    if (gapMs < rules.submissionIntervalMs - TOLERANCE_MS)
      yield { promise: "limits", what: `${team} submitted twice in ${gapMs} ms` };
  }
}

/** The order decides the penalty, and which submission is the last. */
function* outOfOrder({ history, shown }: Evidence, ofTeam: readonly TrueSubmission[]): Generator<Finding> {
  const latest = new Map<string, LedgerSubmission>();
  for (const truth of ofTeam) {
    const found = shown.submissions.get(truth.id);
    if (found === undefined || truth.node === undefined || grantedMs(history, truth).length > 0) continue;
    const gainMs = (latest.get(truth.problem)?.at ?? 0) - found.at;
    if (gainMs > clockSpreadMs(history.contest.scenario))
      yield { promise: "own-work", what: `${nameOf(truth)} counts ${gainMs} ms before the team's previous one` };
    const allowed = shown.basis.manifest.problems.find(({ id }) => id === truth.problem)?.submissionsMax ?? Infinity;
    const mayHaveBeenRefused = found.practice && ofTeam.length > allowed;
    const mayBeDisbelieved =
      mayBeRejected(history, truth.madeMs) || mayRestOnRemoved(history, truth.node, truth.madeMs);
    if (!mayHaveBeenRefused && !mayBeDisbelieved) latest.set(truth.problem, found);
  }
}

/** A header's link holds for cheaters and browsers too, whose true order the judge does not know. */
function* overtaken({ history, shown }: Evidence, ofTeam: readonly TrueSubmission[]): Generator<Finding> {
  const { rules } = shown.basis.manifest;
  // An interval moves the later one of two submissions, whichever that is.
  if (rules.submissionIntervalMs > 0 || ofTeam.some((each) => grantedMs(history, each).length > 0)) return;
  const { teamFacts } = shown.facts.result;
  for (const truth of ofTeam) {
    const next = teamFacts.get(truth.id);
    const first = next?.type === "submission" && next.previous !== undefined ? teamFacts.get(next.previous) : undefined;
    if (first === undefined || first.login !== next?.login || first.signedAt >= (next?.signedAt ?? 0)) continue;
    const counted = shown.standings.submissions.get(truth.team) ?? [];
    const [firstAt, nextAt] = [first.id, truth.id].map((id) => counted.find((each) => each.id === id)?.at);
    const gainMs = firstAt === undefined || nextAt === undefined ? 0 : firstAt - nextAt;
    if (gainMs > 0 && gainMs < OVERTAKING_MS)
      yield { promise: "own-work", what: `${nameOf(truth)} counts ${gainMs} ms before the one that it names` };
  }
}

/** The promise has one condition: a machine of the organizer's runs the programs again. */
export function* falseVerdicts({ history, shown }: Evidence): Generator<Finding> {
  const { contest } = history;
  if (contest.scenario.reruns !== undefined) return;
  const ruledOn = new Set(
    history.decisions.flatMap(({ command }) => (command.type === "override" ? command.submission : [])),
  );
  for (const each of shown.submissions.values()) {
    const truth = history.submission(each.id, each.submitter);
    const statement = each.lacksSource === true ? undefined : each.verdict?.statement;
    const certified = statement && openedStatement(contest, each, statement);
    const verdict = (each.override ?? each.finalFigures ?? certified)?.verdict;
    // Finalizing ends the confirmations of practice.
    if (each.practice && shown.administration.finalized !== null) continue;
    if (truth === undefined || verdict === undefined || ruledOn.has(each.id)) continue;
    if (shown.administration.finalized !== null && isOffScoreboard(history, shown, each)) continue;
    // No machine can check this one, so finalizing stops for a person.
    if (truth.verdict === "JE" && shown.administration.finalized === null) continue;
    // A cheater that hides its source from the organizer has no right to any verdict but a rejection.
    if (verdict !== truth.verdict && (truth.isHonest || verdict === "AC"))
      yield { promise: "verdicts", what: `${nameOf(truth)} has ${verdict} instead of ${truth.verdict}` };
  }
}

/** Finalizing does not wait for the confirmation of a disqualified team's verdict, or of one after a solution. */
function isOffScoreboard(
  history: History,
  { standings, administration }: Ledger,
  { id, submitter, problem, at }: LedgerSubmission,
): boolean {
  if (administration.disqualified.has(submitter)) return true;
  const earlier = standings.submissions.get(submitter)?.filter((each) => each.id !== id && each.at < at) ?? [];
  const isSolved = earlier.some(
    (each) => each.problem === problem && history.submissions.get(each.id)?.verdict === "AC",
  );
  return isSolved && standings.rules.type === "icpc";
}
