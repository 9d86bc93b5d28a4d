/**
 * Invariant 15, for contests before protocol 7: whatever an honest node saw committed still holds after every repair.
 * It is stated over what users see (submissions, the clock, rulings, logins, encryption, the final results), never over
 * positions in the log.
 *
 * A partition can fork the log into two sides. One side wins, and a merge copies the other's work into it. `seen` is
 * everything that any honest node saw committed on either side, and it is compared with the final ledger.
 *
 * Five exceptions follow from the rules:
 * - Of two commands that set the same thing, the later one counts.
 * - A team that started on both sides gets its first window.
 * - Once the final tests are out, an ended contest cannot be reopened. An earlier extension is then lost only if a
 *   person overruled the guard, which warns before an irreversible step.
 * - A finalization prevails over whatever the other side did without knowing of it. Those submissions become practice.
 * - A merged submission is judged again. In the middle of an upgrade, that can end in a judging error that the
 *   organizer must retry or dismiss.
 *
 * The ledger is the contest's state as the log gives it. A sage is an organizer's machine, and a seat is its authority.
 * A receipt is a submission's entry in the log. During the freeze, verdicts are encrypted, or sealed. A promise is
 * binding if it reached the log in time for the final results. Each `broken…` function yields a sentence for every
 * promise that the ledger breaks.
 */
import { OTHER_SANDBOX } from "../../../sessions/index.ts";
import { isOverFor, isOverForAll, isPaused } from "../../../protocol/contest/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import type { LoggedAdminCommand } from "../../../protocol/ledger/administration/state.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { isSealed, type LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import { type Action, decodeBody, type Hash, unreachable } from "../../../protocol/model/index.ts";
import type { ContestWorld } from "../../contest/contest-world.ts";
import { losesData } from "../../faults/mishap.ts";
import type { Host } from "../../world/host.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import type { CommittedBlock } from "../log-model.ts";
import { commandsIn } from "../logged-facts.ts";
import { longest } from "../one-log.ts";
import { rowsOf, Sightings } from "./sightings.ts";

const NAME = "15-stays-committed";
/** A smaller gain of time is not logged (`sessions/submissions/attesting.ts`). */
const TOLERANCE_MS = 1000;

/** Whether the final results had the chance to include the command, submission or team with this id. */
type IsBinding = (id: string) => boolean;

export const staysCommitted: CheckerMaker = ({ contest, isHonest, log, fork }) => {
  // Only contests with an agenda, the organizers' planned commands, are checked.
  if (contest.scenario.agenda === undefined) return { name: NAME, kinds: [] };
  const seen = new Sightings();
  const checkedHeads = new Set<string>();
  /** The index of the host at which each submission was first seen. */
  const firstSeenBy = new Map<Hash, number>();

  /**
   * Marks the submissions whose verdicts may rightly be readable. A browser can take its submission to the other side
   * of a partition, which cannot know of the freeze.
   */
  const notePlainReceipts = ({ index }: Host, { submissions }: Ledger): void => {
    for (const [id, sighting] of seen.submissions) {
      const firstHost = firstSeenBy.get(id) ?? index;
      firstSeenBy.set(id, firstHost);
      const isPlainHere = submissions.has(id) && submissions.get(id)?.sealed !== true;
      sighting.plain ||= isPlainHere && contest.world.network.severed(firstHost, index);
    }
  };

  const firstBrokenPromise = (): string | undefined => {
    const watched = contest.world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
    const live = longest(contest, watched);
    if (live === undefined) return undefined;
    // If the sides signed different member lists, an earlier time is promised only as the winning start.
    const promised = fork.index === 0 ? seen.notBefore(live.basis.startsAt) : seen;
    return brokenPromises(
      promised,
      live.ledger,
      log.upTo(live.chain.committed.head.hash),
      contest.organizer.overruledAt.size > 0,
    ).next().value;
  };

  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    noticed(host, notice) {
      const live = notice.type === "block-committed" && isHonest(host.index) ? contest.stateOf(host)?.live : null;
      // The notice has waited for the disk. A later block that the ledger already has may still be lost in a crash.
      if (live == null || notice.type !== "block-committed" || live.chain.committed.head.hash !== notice.hash) return;
      if (checkedHeads.has(notice.hash) || mayHaveOnlyCopy(contest, host, live.ledger)) return;
      checkedHeads.add(notice.hash);
      seen.add(live.ledger);
      notePlainReceipts(host, live.ledger);
      const leak = leakedVerdict(seen, live.ledger);
      if (leak !== undefined) throw new Violation(NAME, `node ${host.index} can read the frozen verdict of ${leak}`);
    },
    awaited: firstBrokenPromise,
    settled() {
      const broken = firstBrokenPromise();
      if (broken !== undefined) throw new Violation(NAME, broken);
    },
  };
};

/**
 * Whether this is a sage that commits blocks alone, and is about to lose its disk. Nothing can save its blocks unless
 * another node gets them, so they are promised only when that node shows them.
 */
function mayHaveOnlyCopy({ scenario, mishap }: ContestWorld, host: Host, { council }: Ledger): boolean {
  const planned = scenario.mishap;
  if (planned?.victim !== host.index || mishap.victim !== undefined || scenario.faults.length === 0) return false;
  return losesData(planned) && council.every((member) => member === host.id);
}

/**
 * Returns the short id of a frozen verdict that is readable too early. A leak cannot be repaired later, so this is
 * checked after every block.
 */
function leakedVerdict(seen: Sightings, { submissions, administration }: Ledger): string | undefined {
  for (const [id, { encrypted, plain, at }] of seen.submissions) {
    const current = encrypted && !plain ? submissions.get(id) : undefined;
    if (current?.verdict == null || isSealed(current)) continue;
    // The other side's freeze does not apply after a finalization, and its submissions are only practice.
    if (administration.finalized !== null && current.practice) continue;

    const commands = [...seen.commands.values()];
    // The organizer may have opened it, by lifting the freeze or by accepting an earlier time for it.
    const mayOpen = commands.some(
      ({ action, at: issuedAt }) =>
        (action.type === "unfreeze" && issuedAt >= at) || (action.type === "accept-time" && action.submission === id),
    );
    // An attestation can show that it was submitted before the freeze.
    const wasEarlier = commands.every(({ action, at: issuedAt }) => action.type !== "freeze" || issuedAt > at);
    // The other side may have lifted the freeze before this submission was made.
    const freezes = commands.filter(({ action }) => subjectOf(action) === "freeze").sort((a, b) => a.at - b.at);
    const isLifted = freezes.at(-1)?.action.type === "unfreeze";
    if (!mayOpen && !wasEarlier && !isLifted) return id.slice(0, 6);
  }
  return undefined;
}

/**
 * Whether each merged command came in time to take effect. Only the order of the log decides that, and never the
 * reason that the merge gives for refusing it.
 */
function timelinessOf(
  blocks: readonly CommittedBlock[],
  { administration }: Ledger,
  wasOverruled: boolean,
): ReadonlyMap<string, boolean> {
  const effective = new Set(administration.orders.map(({ id }) => id));
  const effectiveTypes = new Set<Action["type"]>();
  const inTime = new Map<string, boolean>();
  for (const { block } of blocks) {
    for (const entry of block.entries) {
      for (const { id, at, action } of commandsIn(entry, block.at)) {
        const { type } = action;
        // After a finalization only announcements and messages count. After the final tests more time may be refused,
        // if the guard was overruled or the contest was over when it was given.
        const mayBeRefused = wasOverruled || isOverForAll(administration.timeline, at);
        const isTooLate =
          (effectiveTypes.has("finalize") && type !== "notice" && type !== "message") ||
          (effectiveTypes.has("final-tests") && mayBeRefused && (type === "extend" || type === "extra-time"));
        // A removed machine's command arrives only when the organizer confirms it.
        const isDecision = entry.type === "merge" && decodeBody("merge", entry.message.body)?.decision !== undefined;
        // The first merge that brings a command decides, unless such a confirmation follows.
        if (entry.type === "merge" && (isDecision || !inTime.has(id))) inTime.set(id, effective.has(id) || !isTooLate);
        if (effective.has(id)) effectiveTypes.add(type);
      }
    }
  }
  return inTime;
}

function* brokenPromises(
  seen: Sightings,
  ledger: Ledger,
  blocks: readonly CommittedBlock[],
  wasOverruled: boolean,
): Generator<string, undefined> {
  const { finalized, questions, seats } = ledger.administration;
  const final = finalized === null ? undefined : seen.finalizations.get(finalized.board);
  if (seen.finalizations.size > 0 && final === undefined) yield "the contest was finalized, and no longer is";
  if (final?.rows !== undefined && final.rows !== rowsOf(ledger)) yield "the final scoreboard has changed";
  if (seen.hasPublishedKeys && ledger.secrecy.rootKeys.size === 0) yield "the keys were published, and no longer are";

  const inTime = timelinessOf(blocks, ledger, wasOverruled);
  const isBinding: IsBinding = (id) => inTime.get(id) ?? final?.includes.has(id) ?? true;
  for (const id of seen.contestants)
    if (isBinding(id) && !takesPart(ledger.maps, id)) yield "a contestant was admitted, and no longer takes part";
  for (const [seat, serial] of seen.transfers) if (seats.nextSerial(seat) < serial) yield "a seat's transfer is undone";
  yield* brokenTimeline(seen, ledger, isBinding);

  // A submission's time is not promised if the command that accepted it came too late.
  const retimedTooLate = [...seen.commands.values()].flatMap(({ id, action }) =>
    action.type === "accept-time" && !isBinding(id) ? [action.submission as string] : [],
  );
  yield* brokenSubmissions(seen, ledger, (id) => (final?.counts.has(id) ?? true) && !retimedTooLate.includes(id));
  for (const id of seen.questions) if (isBinding(id) && !questions.has(id)) yield "a question is lost";

  // Each command must still be in force, unless a later one has set the same thing.
  const commands = [...seen.commands.values()].filter(({ id }) => isBinding(id));
  for (const command of commands) {
    const subject = subjectOf(command.action);
    // A command that both branches have counts from its first time.
    const firstAt = Math.min(...commands.flatMap(({ id, at }) => (id === command.id ? [at] : [])));
    const isReplaced = commands.some(
      ({ id, at, action }) =>
        subject !== undefined && subjectOf(action) === subject && id !== command.id && at >= firstAt,
    );
    if (!isReplaced && !isInForce(command, ledger))
      yield `the command ${command.action.type} (${command.id.slice(0, 6)}) is no longer in force`;
  }
  return undefined;
}

function* brokenTimeline(seen: Sightings, ledger: Ledger, isBinding: IsBinding): Generator<string> {
  const commands = [...seen.commands.values()].filter(({ id }) => isBinding(id));
  yield* brokenDuration(seen, ledger, commands, isBinding);
  yield* brokenPauses(seen, ledger, commands);
  yield* brokenStarts(seen, ledger, isBinding);
}

/** The contest must last as long as all binding extensions together say. In a few cases it may last longer. */
function* brokenDuration(
  seen: Sightings,
  ledger: Ledger,
  commands: readonly LoggedAdminCommand[],
  isBinding: IsBinding,
): Generator<string> {
  const { timeline } = ledger.administration;
  const extensions = new Map(commands.map(({ id, action }) => [id, action.type === "extend" ? action.byMs : 0]));
  const durationMs = [...extensions.values()].reduce((sum, byMs) => sum + byMs, ledger.basis.manifest.durationMs);

  // If both sides ended the contest early, the later command must not move the end into its own past.
  const endedTwice = [...extensions.values()].filter((byMs) => byMs < 0).length > 1;
  const lastExtensionAt = Math.max(...commands.map(({ action, at }) => (action.type === "extend" ? at : 0)));
  const addedMs = [...extensions.values()].reduce((sum, byMs) => sum + Math.max(0, byMs), 0);
  // The contest may also last longer if an early end followed an extension which the merge had to refuse.
  const wasRefused = [...seen.commands.values()].some(({ id, action }) => action.type === "extend" && !isBinding(id));
  // Or if the early end counted on a pause which the other side had ended sooner.
  const countOf = (type: Action["type"]): number => commands.filter(({ action }) => action.type === type).length;
  const missedResume = ledger.administration.merges.some((merge) =>
    merge.commands.some(
      ({ action, at }) => action.type === "resume" && at < lastExtensionAt && lastExtensionAt <= merge.at,
    ),
  );
  // Or if it came from a side that signed its own member list, with a later start.
  const mayHaveStartedTwice = ledger.administration.merges.some(({ fork }) => fork === 0);
  // Or if both sides resumed after the same pause.
  const hasExtraResume = countOf("resume") > (timeline.pauses?.length ?? 0);

  const mayEndLater = endedTwice || wasRefused || missedResume || mayHaveStartedTwice || hasExtraResume;
  const durationMsMax = mayEndLater ? Math.max(durationMs, lastExtensionAt - timeline.startsAt + addedMs) : durationMs;
  if (timeline.durationMs < durationMs || timeline.durationMs > durationMsMax)
    yield `the contest lasts ${timeline.durationMs} ms instead of ${durationMs}`;
}

/** Every pause that was seen must still be there, and every pause that is there must have been seen. */
function* brokenPauses(seen: Sightings, ledger: Ledger, commands: readonly LoggedAdminCommand[]): Generator<string> {
  const { timeline } = ledger.administration;
  for (const { from, until } of seen.pauses.values()) {
    const pause = commands.find(({ action, at }) => action.type === "pause" && at === from);
    // If both sides paused, or one command took effect on both, the first `resume` ends the pause.
    const resumedAt = commands.flatMap(({ action, at }) => (action.type === "resume" && at >= from ? [at] : []));
    const isRepeated = commands.some(({ id, at }) => id === pause?.id && at !== from);
    const lastPausedAt = Math.min(until ?? Number.POSITIVE_INFINITY, ...resumedAt) - 1;
    if (pause === undefined || isRepeated || lastPausedAt < from) continue;
    if (!isPaused(timeline, from) || (Number.isFinite(lastPausedAt) && !isPaused(timeline, lastPausedAt)))
      yield "a pause is undone";
  }

  for (const { from, until } of timeline.pauses ?? []) {
    const isShown = (type: Action["type"], time: number): boolean =>
      [...seen.commands.values()].some(({ action, at }) => action.type === type && at === time);
    if (!isShown("pause", from) || (until !== null && !isShown("resume", until))) yield "a pause has moved";
  }
}

/** Where each team has its own window of time, no team's start may be lost or become later. */
function* brokenStarts(seen: Sightings, ledger: Ledger, isBinding: IsBinding): Generator<string> {
  const { timeline } = ledger.administration;
  for (const [team, at] of seen.starts) {
    const startsAt = timeline.starts?.[team] ?? Number.POSITIVE_INFINITY;
    if (isBinding(`start/${team}`) && startsAt > at) yield "a team's window has lost its start";
  }
  for (const [key, { team, at }] of seen.laterStarts) {
    const isKept = timeline.laterStarts?.[team]?.some((start) => start <= at) === true;
    if (isBinding(key) && !isKept) yield "a restarted window has lost its start";
  }
}

/**
 * Every submission must still be there. One that is in the results must also keep its time, its scoring and its
 * verdict.
 */
function* brokenSubmissions(seen: Sightings, ledger: Ledger, isInResults: IsBinding): Generator<string> {
  const { finalized, merges } = ledger.administration;
  // An earlier receipt that is merged only after the finalization cannot change the results.
  const areTimesFinal = finalized !== null && merges.length > 0 && merges.every(({ at }) => at > finalized.at);
  for (const [id, { submitter, at, counted, verdict }] of seen.submissions) {
    const current = ledger.submissions.get(id);
    const name = `submission ${id.slice(0, 6)}`;
    // A team that started on both sides keeps its first window, so its later submissions may become practice.
    const isPastWindow =
      current !== undefined &&
      seen.restarted.has(submitter) &&
      isOverFor(ledger.administration.timeline, submitter, current.at);
    if (current === undefined) yield `${name} is lost`;
    else if (!isInResults(id)) continue;
    else if (current.at - at > TOLERANCE_MS && !areTimesFinal)
      yield `${name} counts ${current.at - at} ms later than it did`;
    else if (counted && current.practice && !isPastWindow) yield `${name} counted, and is now practice`;
    else if (isStrandedByUpgrade(current)) continue;
    else if (verdict !== undefined && !isSealed(current) && current.verdict?.statement.verdict !== verdict)
      yield `${name} has lost its verdict ${verdict}`;
  }
}

/**
 * Whether it never had a verdict on this branch, because too many of its evaluators had another release. The log
 * records that only as the sentence that people see, and its format is frozen.
 */
function isStrandedByUpgrade({ phase, verdict, noVerdictReason }: LedgerSubmission): boolean {
  return phase === "dead-letter" && verdict === null && noVerdictReason.startsWith(OTHER_SANDBOX);
}

/** What the command sets, if a later command can set it again. */
function subjectOf(action: Action): string | undefined {
  if (action.type === "freeze" || action.type === "unfreeze") return "freeze";
  if (action.type === "override") return `override/${action.submission}`;
  if (action.type === "adjust") return `adjust/${action.node}`;
  if (action.type === "withdraw") return `withdraw/${action.problem}`;
  if (action.type === "replace") return `tests/${action.problem}`;
  const isAboutNode = action.type === "disqualify" || action.type === "extra-time" || action.type === "judge";
  return isAboutNode ? `${action.type}/${action.node}` : undefined;
}

/** Whether the final ledger still shows the command's effect. */
function isInForce({ id, at, action }: LoggedAdminCommand, ledger: Ledger): boolean {
  const { administration, submissions, secrecy } = ledger;
  const isLogged = (): boolean => administration.orders.some((command) => command.id === id);
  switch (action.type) {
    case "notice":
      return administration.notices.some((notice) => notice.id === id);
    case "message":
      return isLogged();
    case "answer":
      return administration.questions.get(action.question)?.answers.some((answer) => answer.id === id) === true;
    case "freeze":
      return (hiddenFrom(ledger, ledger.blockAt) ?? Number.POSITIVE_INFINITY) <= at;
    case "unfreeze":
      // Before the end it leaves the scheduled freeze in place. Invariant 17 checks where that begins.
      return ledger.basis.manifest.rules.freezeMs !== null && !isOverForAll(administration.timeline, at)
        ? isLogged()
        : hiddenFrom(ledger, ledger.blockAt) === null;
    case "override": {
      const { override, sealedOverride, practice, verdict } = submissions.get(action.submission) ?? {};
      // A merged ruling waits for its verdict, and a finalization does not wait for practice.
      const finalizedAt = administration.finalized?.at ?? Number.POSITIVE_INFINITY;
      if (practice === true && (verdict?.at ?? 0) >= finalizedAt) return true;
      if (action.ruling.type === "open") return (override?.verdict ?? null) === action.ruling.verdict;
      // An encrypted ruling that removes an override leaves nothing once it is opened.
      return (sealedOverride ?? override)?.id === id || (isLogged() && override === undefined);
    }
    case "extra-time":
      return administration.timeline.extraMs?.[action.node] === action.extraMs;
    case "adjust": {
      const { pointsMicros = 0, penaltyMinutes = 0 } = ledger.standings.rules.adjustments?.[action.node] ?? {};
      return pointsMicros === action.pointsMicros && penaltyMinutes === action.penaltyMinutes;
    }
    case "withdraw":
      return ledger.standings.rules.withdrawn?.includes(action.problem) === action.out;
    case "restart-window":
      return administration.timeline.restarts?.[action.node]?.some((restartedAt) => restartedAt <= at) === true;
    case "disqualify":
      return administration.disqualified.has(action.node) === action.out;
    case "judge":
      // A new recovery key ends every approval, but no removal.
      if (secrecy.lockedOut.has(action.node)) return action.trusted && administration.seats.keyReplacements > 0;
      return secrecy.judges.get(action.node)?.trusted === action.trusted;
    case "teams":
      return action.teams.every((team) => (administration.teams.get(team.id)?.revision ?? 0) >= team.revision);
    case "replace":
      return (
        administration.revisions.get(action.problem)?.findLast(({ sealedBundle }) => sealedBundle !== null)
          ?.sealedBundle === action.sealedBundle
      );
    case "dismiss": {
      // Like a ruling on practice, it may still have been waiting when the contest was finalized.
      const wasWaiting = administration.finalized !== null && !isLogged();
      if (wasWaiting && submissions.get(action.submission)?.practice === true) return true;
      return !administration.deadLetters.has(action.submission);
    }
    case "rejudge-apply":
    case "rejudge-cancel":
      return !["judging", "judged"].includes(administration.rejudgings.get(action.rejudging)?.status ?? "");
    // The effects of these show in the timeline, the submissions and the final results.
    case "extend":
    case "pause":
    case "resume":
    case "accept-time":
    case "rejudge":
    case "replay":
    case "close-disputes":
    case "final-tests":
    case "open-verdicts":
    case "switch-sandbox":
    case "finalize":
    case "publish-keys":
    case "reject-outage":
    case "correct-clock":
    case "discard":
    case "schedule":
      return true;
    default:
      return unreachable(action);
  }
}
