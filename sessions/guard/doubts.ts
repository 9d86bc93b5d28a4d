/**
 * The guard for steps that give away a secret: the final tests, the frozen verdicts and the keys (protocol.md §10, "The
 * guard").
 *
 * Suppose that the contest runs in a hall and a lab, and the link between them fails at 11:50. The organizer extends
 * the contest from 12:00 to 12:30 on the standby in the lab. At 12:00 the laptop in the hall takes the contest to be
 * over. If it published the tests now, someone could carry them to the lab, and no later decision could take that back.
 * So the laptop first asks the other machines, and leaves the step to a person if one does not answer.
 */
import { isSettled } from "../../protocol/ledger/administration/latest.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { ReasonToWait, GuardedStep } from "../../protocol/model/doubts.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { knownAuthority } from "../administration/deciding.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import type { Live, Machine } from "../state.ts";
import { openArrival } from "./gaps.ts";
import { isInOwnLog, isMerging, otherOrganizers } from "./reports.ts";
import { hasSignedOff } from "./signing-off.ts";
import { HEARD_WITHIN_MS, latelyMs, machineDoubt, needsAllSubmissions } from "./reach.ts";
import { doubtsAboutEnd, doubtsAboutReclaim } from "./unheard-council.ts";

/** Why this machine must not take the step on its own. Only answers to what it has asked since `since` count. */
export function doubtsAbout(m: Machine, live: Live, step: GuardedStep, since: number): readonly ReasonToWait[] {
  // Final results prevail over any extension, and finalizing has already settled any doubt about silent machines.
  if (step === "unfreeze" && isSettled(live.ledger)) return isMerging(m, live) ? [{ type: "merging" }] : [];
  return [...doubtsAboutOthers(m, live, step, since), ...localDoubts(m, live, step, since)];
}

function doubtsAboutOthers(m: Machine, live: Live, step: GuardedStep, since: number): readonly ReasonToWait[] {
  const doubts = otherOrganizers(m).flatMap((node) => doubtAboutMachine(m, live, node, step, since) ?? []);
  for (const node of predecessorsWithUnloggedFacts(m, live.ledger)) doubts.push(machineDoubt(live, "ahead", node));
  if (isMerging(m, live)) doubts.push({ type: "merging" });
  return doubts;
}

/**
 * A machine that has handed over is not asked any more, but it has named its last decisions, such as an extension.
 * Before the start it also names its planned approvals of judges, which are lost for good if it is then switched off.
 *
 * The hand-over itself may not be logged yet. And a last notice can reach the log before the extension that precedes
 * it, so the whole chain of decisions has to be there.
 */
function predecessorsWithUnloggedFacts(m: Machine, { facts, basis }: Ledger): readonly NodeId[] {
  const { departures, links } = knownAuthority(m, facts.result, []);
  const hasGap = (last: Hash): boolean => {
    let link = links.get(last);
    while (link?.type === "decision" && link.previous !== null) link = links.get(link.previous);
    return link === undefined;
  };
  return [...departures].flatMap(([node, { at, head, accepts = [] }]) =>
    head === undefined && at >= basis.startsAt && accepts.some(hasGap) ? [node] : [],
  );
}

/**
 * A later finalization can include any submission, so contestants who are out of reach hold back only the keys, unless
 * a machine may have taken its seat back among them.
 */
function localDoubts(m: Machine, live: Live, step: GuardedStep, since: number): readonly ReasonToWait[] {
  if (isSettled(live.ledger)) return [];
  const doubtsAboutCouncil = needsAllSubmissions(step) ? doubtsAboutEnd : doubtsAboutReclaim;
  return [...ownDoubts(m, live), ...doubtsAboutCouncil(m, live, m.now - since)];
}

/** What is known without asking, for a warning in advance. */
export function standingDoubts(m: Machine, live: Live): readonly ReasonToWait[] {
  const silent = silentOrganizers(m, live);
  // A new standby gets its confirmation from the main machine within seconds, which is no reason for a warning.
  const isJoining = silent.length === 0 && openArrival(m)?.type === "standby";
  const own = ownDoubts(m, live).filter(({ type }) => !(isJoining && type === "restored"));
  const unheard = isSettled(live.ledger) ? [] : doubtsAboutEnd(m, live, latelyMs(m));
  return [...silent.map((node) => machineDoubt(live, "silent", node)), ...own, ...unheard];
}

function silentOrganizers(m: Machine, live: Live): readonly NodeId[] {
  if (m.now <= live.basis.startsAt + HEARD_WITHIN_MS) return [];
  return otherOrganizers(m).filter((node) => !isHeardWithin(m, node, latelyMs(m)) && !hasSignedOff(m, live, node));
}

function doubtAboutMachine(
  m: Machine,
  live: Live,
  node: NodeId,
  step: GuardedStep,
  since: number,
): ReasonToWait | undefined {
  const report = m.guard.reports.get(node);
  // Only an answer to this request counts. One from a minute ago says nothing about an extension since then, and one
  // that seems to come from the future was asked for before the clock was set back.
  const hasAnswered = report !== undefined && since <= report.askedAt && report.askedAt <= m.now;
  if (!hasAnswered) return hasSignedOff(m, live, node) ? undefined : machineDoubt(live, "silent", node);
  // The link has just come back, and one of the two has yet to catch up or to switch branches.
  if (!isInOwnLog(live, report.head)) return machineDoubt(live, "ahead", node);
  // It has switched to this log, but what it accepted meanwhile is not merged yet.
  if (report.unlogged === "commands") return machineDoubt(live, "ahead", node);
  if (report.unlogged === "submissions" && needsAllSubmissions(step)) return machineDoubt(live, "ahead", node);
  // It runs from an old copy of its data, so this machine has not heard what the original did later.
  if (report.copiedAt !== undefined && !isSettled(live.ledger)) return { type: "copied", at: report.copiedAt };
  return undefined;
}

/**
 * Whether this machine's own log can be trusted to be complete. Suppose that the laptop dies at 11:55, after an
 * extension, and the organizer continues a backup from 11:30. No other holder exists that could object, and the backup
 * knows nothing of the extension. So it waits until witnesses have confirmed its log (`restored.ts`).
 */
function ownDoubts(m: Machine, { ledger }: Live): readonly ReasonToWait[] {
  if (isSettled(ledger)) return [];
  const doubts: ReasonToWait[] = [];
  const arrival = openArrival(m);
  if (arrival !== undefined)
    doubts.push({ type: "restored", at: arrival.at, ...(arrival.type === "standby" && { isNewStandby: true }) });
  if (m.guard.copiedAt !== null) doubts.push({ type: "copied", at: m.guard.copiedAt });
  return doubts;
}
