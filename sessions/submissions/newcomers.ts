/**
 * A late joiner's submission keeps its time while her admission waits for the log (protocol.md §2, "Late joiners").
 *
 * Suppose that the sage admits Ann while no block can be committed, and she submits at once. No log has her yet, so she
 * shows her admission to the attestors too. They attest her submission like any other, and deliver both.
 */
import { decisionIn } from "../../protocol/result/reading.ts";
import { openAdmission } from "../../protocol/ledger/administration/late-admission.ts";
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import type { Admission, NodeId, SignedMessage, Submission } from "../../protocol/model/index.ts";
import { mayBeLogged } from "../joining/late-joiner.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { keepFact } from "../unlogged/set.ts";
import { validateSubmission, waitsForLog } from "./admissible.ts";
import { attest, mayAttest } from "./attesting.ts";

/** Call this with an admission whose signature has been checked. A guest can submit only once the log has hers. */
export function noteNewcomer(m: Machine, live: Live, admission: Admission, message: SignedMessage): void {
  if (admission.role === "participant") keepNewcomer(m, live, admission, message);
}

function keepNewcomer(m: Machine, live: Live, admission: Admission, message: SignedMessage): void {
  if (mayAttest(m, live) && mayBeLogged(m, live, message.signer, admission))
    live.newcomers.set(admission.node, message);
}

/**
 * A fork has dropped this admission, or this machine's decision that put teams on the roster. Even a guest may continue
 * to submit, because she was in the log.
 */
export function noteDroppedAdmission(m: Machine, live: Live, message: SignedMessage): void {
  const admission = openAdmission(message);
  if (admission?.role === "participant" || admission?.role === "guest") keepNewcomer(m, live, admission, message);
  const action = message.signer === m.self ? decisionIn(message)?.action : undefined;
  for (const { id, enrolled } of action?.type === "teams" ? action.teams : [])
    if (enrolled === true && !takesPart(live.ledger.maps, id)) live.newcomers.set(id, message);
}

/** Call this once the log has her admission. */
export function forgetNewcomer({ newcomers }: Live, node: NodeId): void {
  newcomers.delete(node);
}

export function isNewcomer({ newcomers, ledger }: Live, node: NodeId): boolean {
  return newcomers.has(node) && !takesPart(ledger.maps, node);
}

export function onNewcomerSubmission(m: Machine, live: Live, body: Submission, message: SignedMessage): Validity {
  const refusal = validateSubmission(m, live, body, message.signer, { isAdmitted: true });
  if (refusal !== undefined && !waitsForLog(m, refusal.code, message.signer)) return ignore(refusal.code);
  // She may leave, and the leader takes her submission only after her admission.
  keepFact(m, live.newcomers.get(message.signer) as SignedMessage);
  attest(m, live, message);
  return ACCEPT;
}
