/**
 * Admission to a running contest (protocol.md §2 "Late joiners"). This file folds a sage's admission; `late-joiner.ts`
 * gets it logged.
 */
import { setTeams } from "../../contest/index.ts";
import {
  type Admission,
  admission as admissionShape,
  ADMISSION_KIND,
  type Block,
  codec,
  type EntryOf,
  MEMBERS_MAX,
  type NodeId,
  REGISTER_BYTES_MAX,
  rule,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { admitGuest, admitMember, takesPart } from "../clusters/history.ts";
import { freeNameIn } from "../clusters/names.ts";
import { teamsOf } from "./orders.ts";
import { showTeam } from "./teams.ts";
import type { Ledger, LedgerChange } from "../state.ts";

export type AdmissionError = "closed" | "known" | "not-a-sage" | "over" | "full" | "malformed" | "forged";

export function openAdmission(message: SignedMessage): Admission | undefined {
  return message.kind === ADMISSION_KIND ? codec.decode(admissionShape, message.body, REGISTER_BYTES_MAX) : undefined;
}

/** Why the admission is invalid at this position of the log. The signature is checked elsewhere. */
export const validateAdmission = rule(
  (ledger: Ledger, signer: NodeId, { node, at, team }: Admission, _now: number): AdmissionError | undefined => {
    const { basis, administration, maps } = ledger;
    // During the contest, a team's node takes its mandate with a `team-seat` entry.
    if (team !== undefined) return "closed";
    if (takesPart(maps, node)) return "known";
    // The signer has applied the rules of registration by what it knew. That stands, however late the log hears of it.
    const { seats } = administration;
    if (at < basis.startsAt) return "closed";
    // A lost laptop may have admitted people before its successor took over.
    if (!seats.wasSage(signer) || seats.departureOf(signer)?.accepts !== undefined) return "not-a-sage";
    return maps.members.size + maps.guests.size >= MEMBERS_MAX ? "full" : undefined;
  },
);

export function applyAdmission(
  ledger: Ledger,
  { message }: EntryOf<"admission">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const found = openAdmission(message);
  const fault = found === undefined ? "malformed" : validateAdmission(ledger, message.signer, found, block.at);
  if (found === undefined || fault !== undefined)
    return { type: "void", entry: "admission", fault: fault ?? "malformed" };
  if (!verifyMessage(verifier, ledger.basis.contest, message))
    return { type: "void", entry: "admission", fault: "forged" };
  return admit(ledger, found);
}

export function admit(ledger: Ledger, found: Admission): LedgerChange {
  const { node: id, role, capabilities, region } = found;
  const displayName = freeNameIn(ledger.maps, found.displayName);
  if (role === "guest") admitGuest(ledger.maps, { id, displayName });
  else admitMember(ledger.maps, { id, displayName, role, capabilities, region }, found.at);

  // A node can be admitted after the finalization, so that its submissions are kept.
  if (ledger.administration.finalized === null) addRow(ledger, found);
  return { type: "admitted", member: { id, displayName } };
}

function addRow(ledger: Ledger, { node, role }: Admission): void {
  if (role === "guest") showTeam(ledger, node);
  // Members are listed before all guests, and a finalization signs that order.
  else if (role === "participant") setTeams(ledger.standings, teamsOf(ledger));
}
