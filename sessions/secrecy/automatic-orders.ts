/** Orders that a sage gives without being asked, such as the final tests, and keys that are no longer secret. */
import { endOf, isOver, withOvertime } from "../../protocol/contest/index.ts";
import { type Action, type Hash, ORDER_KIND } from "../../protocol/model/index.ts";
import { OPENED_VERDICTS_MAX } from "../../protocol/model/messages/secrecy.ts";
import { resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import { isSecretLevel, sourceKeysOf } from "../../protocol/model/secrecy.ts";
import { hiddenFrom, validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { scheduledSince } from "../../protocol/result/freeze.ts";
import { hasLateFacts } from "../../protocol/ledger/facts/finalizing.ts";
import {
  failedFinalTests,
  finalRunsOf,
  pretested,
  problemsWithPretests,
} from "../../protocol/ledger/secrecy/final-tests.ts";
import { problemOf, testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import { signAdminCommand, submitRequest } from "../administration/requests.ts";
import { certainNow } from "../clock/doubt.ts";
import type { Live, Machine } from "../state.ts";
import { channelFor, testsKeyFor } from "./keyring.ts";
import { unheardResume } from "../administration/unheard-resume.ts";
import { mayPublishKeys, mayStartFinalTests } from "../guard/waiting.ts";
import { stopWithholdingFinalTests } from "../guard/state.ts";
import { isSealed } from "../../protocol/ledger/submission.ts";
import { openRuling, sealRuling } from "../../protocol/model/sealed-ruling.ts";
import { resultKeyFor } from "./readable.ts";

/** Final tests rule out an extension, so the organizer gets this long after the end to order one. */
const FINAL_TESTS_DELAY_MS = 60_000;
/** Each sage waits this many `deadMs` longer than the one before it, so that they do not all give the same order. */
const STAGGER = 2;

export function sendAutomaticCommand(m: Machine, live: Live): void {
  const rank = live.ledger.administration.seats.holders().indexOf(m.self);
  if (rank < 0 || m.clock.check?.isWaiting === true || m.repair !== null) return;
  if ([...m.requests.values()].some(({ message }) => message.kind === ORDER_KIND)) return;
  if (mayLackCommands(m, live)) return;
  const action = dueActions(m, live).find((each) => validateAdminCommand(live.ledger, each, m.now) === undefined);
  m.secrets.orderDueSince = action === undefined ? null : (m.secrets.orderDueSince ?? m.now);
  if (action?.type !== "final-tests") stopWithholdingFinalTests(m.guard);
  const turnAt = (m.secrets.orderDueSince ?? m.now) + rank * STAGGER * m.timing.deadMs;
  if (action === undefined || m.now < turnAt) return;
  // The other commands only carry out what the log has decided, such as a finalization that publishes the keys.
  if (action.type === "final-tests") {
    if (!mayStartFinalTests(m, live, turnAt)) return;
    m.secrets.finalTestsOrderedAt.set(action.problem, m.now);
  }
  if (action.type === "publish-keys" && !mayPublishKeys(m, live, turnAt)) return;
  submitRequest(m, signAdminCommand(m, action));
}

/** A machine that this one has removed may have finalized or unfrozen the contest. */
function mayLackCommands({ joining }: Machine, { ledger }: Live): boolean {
  return joining.seats?.chain.some((each) => ledger.administration.seats.awaits(each)) === true;
}

export function allowFinalTests(m: Machine, forMs: number): void {
  m.secrets.finalTestsAllowedUntil = m.now + forMs;
}

function dueActions(m: Machine, live: Live): readonly Action[] {
  const freezes = dueFreezes(m, live);
  if (m.secrets.rootKeys.size === 0) return freezes;
  const { administration, secrecy } = live.ledger;
  const judged = [...secrecy.finalRuns].filter((id) => isAsFarAsItGets(m, live, id));
  const { finalized } = administration;
  return [
    ...freezes,
    ...misencryptedRulings(m, live),
    ...opening(m, live),
    ...judged.map((rejudging) => ({ type: "rejudge-apply", rejudging }) as const),
    ...finalTests(m, live),
    ...(finalized === null || finalized.withholdKeys === true ? [] : [publication(m, live)]),
  ];
}

/** Unfreezing after the end lifts the schedule for good, so a contest that is reopened needs the command. */
export function owesFreeze({ now }: Machine, { ledger, basis }: Live): boolean {
  const { freeze, timeline, finalized } = ledger.administration;
  if (basis.manifest.rules.freezeMs === null || freeze.type !== "off" || finalized !== null) return false;
  return !isOver(timeline, Math.max(now, freeze.at));
}

/** The command is given a moment early, so that the log has it in time. */
function dueFreezes(m: Machine, live: Live): readonly Action[] {
  const { timeline } = live.ledger.administration;
  const isDue = owesFreeze(m, live) && scheduledSince(live.basis.manifest, timeline, m.now + m.timing.deadMs) !== null;
  return isDue ? [{ type: "freeze" }] : [];
}

/** A team that shows its source to no one must not keep the others from getting their final verdicts. */
export function isAsFarAsItGets({ now }: Machine, { ledger, uncollected }: Live, run: Hash): boolean {
  const rejudging = ledger.administration.rejudgings.get(run);
  if (rejudging?.status !== "judging") return rejudging?.status === "judged";
  if (now < rejudging.at + FINAL_TESTS_DELAY_MS) return false;
  const { submissions, results } = rejudging;
  return submissions.every(({ id, phase }) => results.has(id) || (phase === "accepted" && uncollected.has(id)));
}

/**
 * A ruling on a frozen verdict is encrypted with that verdict's key, which depends on how often the problem's keys were
 * changed before the receipt. That can differ on the other side of a fork, so the ruling is given again for this one.
 */
function misencryptedRulings(m: Machine, { ledger }: Live): readonly Action[] {
  return [...ledger.facts.result.decided.inForce.values()].flatMap(({ action }): Action[] => {
    if (action.type !== "override" || action.ruling.type !== "sealed") return [];
    const { box } = action.ruling;
    const submission = ledger.submissions.get(action.submission);
    const key = submission && resultKeyFor(m, submission);
    if (submission === undefined || key === undefined || openRuling(box, key) !== undefined) return [];
    const [ruling] = sourceKeysOf(problemOf(ledger, submission.problem)).flatMap((_, keyIndex) => {
      const channel = channelFor(m, { ...submission, keyIndex });
      return (channel && openRuling(box, resultKeyOf(channel, submission.id))) ?? [];
    });
    if (ruling === undefined) return [];
    return [{ ...action, ruling: isSealed(submission) ? { type: "sealed", box: sealRuling(ruling, key) } : ruling }];
  });
}

function opening(m: Machine, { ledger }: Live): readonly Action[] {
  // By a clock that is behind, the freeze would not have begun.
  const from = hiddenFrom(ledger, Math.max(m.now, ledger.blockAt)) ?? Number.POSITIVE_INFINITY;
  const keys = [];
  for (const id of ledger.secrecy.sealed) {
    const submission = ledger.submissions.get(id);
    if (keys.length >= OPENED_VERDICTS_MAX) break;
    if (submission === undefined || submission.at >= from) continue;
    const channel = channelFor(m, submission);
    if (channel !== undefined) keys.push({ submission: id, key: resultKeyOf(channel, id) });
  }
  return keys.length === 0 ? [] : [{ type: "open-verdicts", keys }];
}

function finalTests(m: Machine, live: Live): readonly Action[] {
  const { ledger, basis } = live;
  const end = endOf(withOvertime(ledger.administration.timeline));
  const delayMs = Math.min(FINAL_TESTS_DELAY_MS, basis.manifest.sessionMs / 4);
  if (end === null || certainNow(m) < end + delayMs) return [];
  // Late facts, such as tests that were replaced in another room, need final tests before they can be finalized.
  if (ledger.administration.finalized !== null && !hasLateFacts(ledger)) return [];
  // After an outage, the organizer may still want to give the lost time back. Once the tests have begun, that is moot.
  if (ledger.secrecy.finalRuns.size === 0 && m.now >= (m.secrets.finalTestsAllowedUntil ?? Infinity)) return [];
  // The organizer has one session to decide whether the teams get their time back.
  const unheard = unheardResume(m, live);
  if (unheard !== undefined && m.now < unheard.heardAt + basis.manifest.sessionMs) return [];
  // Submissions that no machine could rejudge are tried again, less and less often.
  const waitMs = (problem: string): number => FINAL_TESTS_DELAY_MS * Math.max(1, finalRunsOf(ledger, problem).length);
  const isRecent = (problem: string): boolean =>
    m.now - (m.secrets.finalTestsOrderedAt.get(problem) ?? Number.NEGATIVE_INFINITY) < waitMs(problem);
  return problemsWithPretests(ledger)
    .filter((problem) => !isRecent(problem) && !lacksOnlyHiddenSources(live, problem))
    .map((problem) => finalTestsOrder(m, live, problem));
}

/** Another run would get no further, and would keep the organizer from finalizing. */
function lacksOnlyHiddenSources({ ledger, uncollected }: Live, problem: string): boolean {
  if (testsAt(ledger, problem).finalTests !== undefined) return false;
  const due = pretested(ledger, problem);
  // A ruling stands in for the final tests only once a run has tried them.
  const isTried = failedFinalTests(ledger, problem).length === due.length;
  return isTried && due.every(({ id }) => uncollected.has(id));
}

export function finalTestsOrder(
  m: Machine,
  { ledger, basis }: Live,
  problem: string,
): Extract<Action, { readonly type: "final-tests" }> {
  const locked = isSecretLevel(basis.manifest) ? undefined : testsAt(ledger, problem).finalTests;
  return { type: "final-tests", problem, key: (locked && testsKeyFor(m, problem, locked)) ?? null };
}

export function publication(m: Machine, { basis }: Live): Action {
  const keys = basis.manifest.problems.flatMap(({ id }) => {
    const key = m.secrets.rootKeys.get(id);
    return key === undefined ? [] : [{ problem: id, key }];
  });
  return { type: "publish-keys", keys };
}
