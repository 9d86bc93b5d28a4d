/** What a task's leader tells the central leader: the verdict, or why there is none. */
import { DISPUTE_PANEL, type VerdictCertificate } from "../../protocol/model/index.ts";
import { addToBatch } from "../batching/lists.ts";
import { forward, send } from "../effects.ts";
import type { CoordinatedTask, Live, Machine } from "../state.ts";
import { failureReason } from "./no-verdict-reason.ts";

export function sendVerdict(m: Machine, live: Live, certificate: VerdictCertificate): void {
  if (live.leader !== null) addToBatch(m, live.leader.leader, "verdict", certificate);
}

/**
 * A judge abstains only once, and a central leader counts abstentions only for its own term. Without them, the next one
 * would leave the task with a cluster that has declined it until the timeout, which can be eight minutes.
 */
export function reportAgain(m: Machine, live: Live, { certificate, abstained }: CoordinatedTask): void {
  if (certificate !== null) sendVerdict(m, live, certificate);
  else if (live.leader !== null) for (const { message } of abstained.values()) forward(m, live.leader.leader, message);
}

/** Asks the central leader to let the organizer's machines judge a cluster's task. */
export function reportStalled(m: Machine, { leader }: Live, { task }: CoordinatedTask): void {
  if (task.cluster !== DISPUTE_PANEL && leader !== null) send(m, leader.leader, "stalled", task);
}

/**
 * Reports to the central leader why there is no verdict, so that a dead letter carries the reason. Only changes are
 * sent.
 */
export function reportNoVerdictReason(m: Machine, live: Live, held: CoordinatedTask): void {
  const reason = failureReason(held);
  const isBusy = isStillJudged(live, held);
  const report = reason === "" ? "" : `${reason}/${isBusy}`;
  if (held.certificate !== null || held.task.cluster === DISPUTE_PANEL || report === held.noVerdictReason) return;
  held.noVerdictReason = report;
  if (live.leader !== null)
    send(m, live.leader.leader, "hindrance", { ...held.task, reason, ...(isBusy ? { busy: true } : {}) });
}

function isStillJudged({ suspects }: Live, { asked, commitments, abstained }: CoordinatedTask): boolean {
  return [...asked.keys()].some(
    (member) => !commitments.has(member) && !abstained.has(member) && !suspects.has(member),
  );
}
