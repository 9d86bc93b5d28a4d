/**
 * Requests that a leader has a motive to ignore: a member's return, or an order such as its own ban (protocol.md §9).
 * Council members pass them on and give up a leader that does not log them. Sages watch the council in the same way.
 */
import { validateAdmission, openAdmission } from "../../src/ledger/administration/late-admission.ts";
import { mayOrder } from "../../src/ledger/administration/authority.ts";
import { REQUESTS_MAX } from "../../src/ledger/administration/state.ts";
import { endsAbsence } from "../../src/ledger/clusters/attendance.ts";
import { requestIdOf, type SignedMessage, termOfCertificate, versionOf } from "../../src/model/index.ts";
import { forward, setTimer } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { giveUpLeader } from "./distrust.ts";

export const IGNORED_TIMER = "ignored";

/** One ignored request is enough to replace a leader, so there is no need to watch them all. */
const WATCHED_MAX = 256;
const REMINDERS = 3;

export function watchRequest(m: Machine, live: Live, message: SignedMessage): void {
  const { ledger, watched } = live;
  if (versionOf(live.basis.manifest) < 3 || !(ledger.council.includes(m.self) || mayOrder(ledger, m.self))) return;
  const id = requestIdOf(message);
  if (watched.has(id) || watched.size >= WATCHED_MAX || !isOpen(m, live, message)) return;
  watched.set(id, { message, since: m.now, term: -1, reminders: 0 });
  if (watched.size === 1) setTimer(m, IGNORED_TIMER, m.timing.censorshipMs / REMINDERS);
}

/** Whether an honest leader would log it now. */
function isOpen(m: Machine, { ledger }: Live, message: SignedMessage): boolean {
  if (message.kind === "presence") return endsAbsence(ledger, message);
  const admission = openAdmission(message);
  if (admission !== undefined) return validateAdmission(ledger, message.signer, admission, m.now) === undefined;
  const { requests } = ledger.administration;
  return mayOrder(ledger, message.signer) && !requests.has(requestIdOf(message)) && requests.size < REQUESTS_MAX;
}

export function onIgnoredTimer(m: Machine, live: Live): void {
  const { leader, watched } = live;
  const isBehind = live.catchUp.target > live.chain.committed.head.index;
  let isIgnored = false;
  for (const [id, request] of watched) {
    if (!isOpen(m, live, request.message)) watched.delete(id);
    else if (leader !== null && !isBehind) {
      const term = termOfCertificate(leader);
      request.reminders = request.term === term ? request.reminders + 1 : 0;
      request.term = term;
      isIgnored ||= request.reminders > 0 && request.reminders % REMINDERS === 0;
      forward(m, leader.leader, request.message);
    }
  }
  if (isIgnored && live.ledger.council.includes(m.self)) giveUpLeader(m, live);
  if (watched.size > 0) setTimer(m, IGNORED_TIMER, m.timing.censorshipMs / REMINDERS);
}
