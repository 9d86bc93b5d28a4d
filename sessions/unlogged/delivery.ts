/** Offers the unlogged facts until the log has settled them (protocol.md §5, "Unlogged facts"). */
import { openAdmission } from "../../protocol/ledger/administration/late-admission.ts";
import { validateAccusation } from "../../protocol/ledger/fold.ts";
import { decodeBody, type Hash, later, type SignedMessage } from "../../protocol/model/index.ts";
import { mayBeLogged } from "../joining/late-joiner.ts";
import { watchRequest } from "../council/ignored.ts";
import { backOff, forward } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { sweepWithin } from "../submissions/rush.ts";
import { BRANCH_RULE } from "./branches.ts";
import { concludeLogged, concludeWith } from "./outcomes.ts";
import { VOUCHER_RULE } from "./vouchers.ts";
import { REQUEST_RULE } from "./requests.ts";
import type { DeliveryRule, FactStatus } from "./rule.ts";
import { typeOf, UNLOGGED_TIMER } from "./set.ts";
import type { FactType, UnloggedFact } from "./state.ts";
import { recountUnlogged } from "../stamps/signing.ts";
import { factStatus } from "./stamps.ts";
import { DROPPED_RECEIPT_RULE } from "./dropped-receipts.ts";

const RULES: Readonly<Record<FactType, DeliveryRule>> = {
  request: REQUEST_RULE,
  branch: BRANCH_RULE,
  receipt: VOUCHER_RULE,
  header: DROPPED_RECEIPT_RULE,
  stamp: { ...REQUEST_RULE, statusOf: stampStatus },
  admission: { statusOf: admissionStatus },
  transfers: { statusOf: transfersStatus, offer: offerTransfers },
  evidence: { statusOf: evidenceStatus },
};

/** Handles the facts whose time has come. A timer repeats this. */
export function deliverFacts(m: Machine): void {
  const { live, requests } = m;
  if (live === null) return;
  let nextAt = Number.POSITIVE_INFINITY;
  const { size } = requests;
  for (const [id, fact] of requests) {
    if (fact.retryAt <= m.now) deliver(m, live, id, fact);
    if (requests.has(id)) nextAt = Math.min(nextAt, fact.retryAt);
  }
  if (requests.size !== size && m.stamping.unlogged.size > 0) recountUnlogged(m);
  requests.timerAt = Number.POSITIVE_INFINITY;
  sweepWithin(m, requests, UNLOGGED_TIMER, Math.max(1, nextAt - m.now));
}

/** There is a new leader, or a merge has made way. Branches and their headers keep their own schedule. */
export function deliverFactsAtOnce(m: Machine): void {
  for (const fact of m.requests.values())
    if (!["branch", "header"].includes(typeOf(fact.message))) fact.retryAt = m.now;
  deliverFacts(m);
}

function deliver(m: Machine, live: Live, id: Hash, fact: UnloggedFact): void {
  const { statusOf, offer = offerToLeader, waitMs } = RULES[typeOf(fact.message)];
  const status = statusOf(m, live, fact);
  switch (status) {
    case "due":
      offer(m, live, fact);
      fact.attempts += 1;
      fact.retryAt = later(m.now, waitMs?.(m, fact) ?? backOff(m, fact.attempts));
      return;
    case "held":
      fact.retryAt = later(m.now, m.timing.retryMinMs);
      return;
    case "settled":
      return concludeLogged(m, live, id);
    default:
      return concludeWith(m, id, status);
  }
}

function offerToLeader(m: Machine, { leader }: Live, { message }: UnloggedFact): void {
  if (leader !== null) forward(m, leader.leader, message);
}

function offerTransfers(m: Machine, live: Live, fact: UnloggedFact): void {
  offerToLeader(m, live, fact);
  watchRemoval(m, live, fact.message);
}

/** A leader that is the thief's friend would ignore a removal, and so would its council. */
function watchRemoval(m: Machine, live: Live, transfers: SignedMessage): void {
  watchRequest(m, live, transfers);
}

function admissionStatus(m: Machine, live: Live, { message }: UnloggedFact): FactStatus {
  const admission = openAdmission(message);
  if (admission === undefined) return "settled";
  if (admission.node === m.self && m.joining.withdrawal !== null) return "settled";
  return mayBeLogged(m, live, message.signer, admission) ? "due" : "settled";
}

function stampStatus(m: Machine, live: Live, { message }: UnloggedFact): FactStatus {
  return factStatus(m, live, live.ledger.facts, message);
}

function transfersStatus(_m: Machine, { ledger }: Live, { message }: UnloggedFact): FactStatus {
  const transfers = decodeBody("authorities", message.body)?.messages ?? [];
  return transfers.some((each) => ledger.administration.seats.awaits(each)) ? "due" : "settled";
}

function evidenceStatus(m: Machine, { ledger }: Live, { message }: UnloggedFact): FactStatus {
  // No leader listens to a node that was never admitted.
  if (!ledger.maps.members.has(m.self) && !ledger.administration.seats.wasSage(m.self)) return "settled";
  const evidence = decodeBody("evidence", message.body);
  return evidence !== undefined && validateAccusation(ledger, evidence) === undefined ? "due" : "settled";
}
