/**
 * A node whose owner has signed in as a team takes the team's mandate whenever the log shows that it is free
 * (guests.md, "Mandates"). The claim is never stored: after a restart or a fork, the node just looks again.
 */
import {
  NODES_PER_LOGIN_MAX,
  openMandateClaim,
  type MandateClaim,
  type MandateClaimError,
  mandateOf,
  mayGiveUpRow,
  validateMandateClaim,
} from "../../protocol/ledger/clusters/mandates.ts";
import type { Hash, LogEntry, NodeId, SignedMessage } from "../../protocol/model/index.ts";
import { isValidTeamProof, MANDATE_KIND, type TeamProof } from "../../protocol/model/messages/mandates.ts";
import { watchRequest } from "../council/ignored.ts";
import { enqueue } from "../council/leading.ts";
import { forward, send, signed } from "../effects.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";

/** After this many unanswered claims the node also tells the council, which watches the leader. */
const TRIES_ALONE = 2;

/**
 * - holder: this node judges and votes for the team.
 * - pending: it has asked for the mandate, or will when the contest starts.
 * - Otherwise, why it cannot take the mandate now.
 */
export type MandateStatus = "holder" | "pending" | Exclude<MandateClaimError, "stale" | "unknown-team">;

/** The proof that this node registers and claims with, or null if it does neither. */
export function teamProofOf(m: Machine): TeamProof | null {
  return m.manifest === null || keepsOwnRole(m) ? null : (m.joining.teamProof ?? null);
}

/** A participant whose owner signs in as a team, or is expected to, continues like an observer. */
export function currentRole(m: Machine): Machine["config"]["role"] {
  const { hasSignedIn, awaitsLogin } = m.joining;
  const isForTeam = m.config.role === "participant" && (hasSignedIn ?? awaitsLogin) === true && !keepsOwnRole(m);
  return isForTeam ? "observer" : m.config.role;
}

/** Whether this node is registered under its own name, and is not about to give that up for a team. */
function keepsOwnRole({ admission, joining, live, outbox, self }: Machine): boolean {
  const own = live?.ledger.maps.members.get(self) ?? admission;
  if (own === null || own.team !== undefined) return false;
  if (own.role !== "participant" || outbox.of(self).size > 0) return true;
  // A late admission that the log has not taken yet may never come.
  if (live !== null && !live.ledger.maps.members.has(self)) return joining.hasSignedIn !== true;
  if ((joining.teamProof?.team ?? self) === self) return true;
  return live !== null && !mayGiveUpRow(live.ledger, self);
}

/** Null unless the owner has signed in. */
export function mandateStatus(m: Machine): MandateStatus | null {
  const { teamProof: proof = null } = m.joining;
  if (proof === null) return null;
  if (keepsOwnRole(m) || (m.admission?.team ?? proof.team) !== proof.team) return "other-role";
  if (m.live === null) return "pending";
  const { holder, serial } = mandateOf(m.live.ledger, proof.team);
  if (holder === m.self) return m.live.ledger.excluded.has(holder) ? "excluded" : "holder";
  const fault = validateMandateClaim(m.live.ledger, m.self, { proof, serial });
  return fault === undefined || fault === "stale" || fault === "unknown-team" ? "pending" : fault;
}

export function claimMandate(m: Machine, { ledger, leader }: Live, proof: TeamProof): void {
  const { capabilities, region } = m.config;
  const { holder, serial } = mandateOf(ledger, proof.team);
  const claim = { proof, serial, capabilities, region };
  const fault = validateMandateClaim(ledger, m.self, claim);
  m.joining.attempt = fault === undefined ? m.joining.attempt + 1 : 0;
  if (fault === "taken" && holder !== null && holder !== m.self) send(m, holder, MANDATE_KIND, claim);
  if (fault !== undefined) return;
  const message = signed(m, MANDATE_KIND, claim);
  const recipients =
    m.joining.attempt > TRIES_ALONE ? [...ledger.council, ...ledger.administration.seats.holders()] : [];
  for (const node of new Set([...(leader === null ? [] : [leader.leader]), ...recipients])) forward(m, node, message);
}

/** The leader logs the claim, and the mandate's holder remembers its teammate. Other nodes reply with who leads. */
export function onMandateClaim(
  m: Machine,
  live: Live,
  claim: MandateClaim,
  message: SignedMessage,
  from: NodeId,
): Validity {
  const { leading, ledger } = live;
  const fault = validateMandateClaim(ledger, message.signer, claim);
  const isTeammate = fault === "taken" && mandateOf(ledger, claim.proof.team).holder === m.self;
  if (fault !== undefined && !isTeammate) return ignore(fault);
  if (!isValidTeamProof(m.config.verifier, m.contest, message.signer, claim.proof)) return reject("forged");
  if (isTeammate) {
    const others = (m.joining.teammates ?? []).filter(({ node }) => node !== message.signer);
    m.joining.teammates = [{ node: message.signer, proof: claim.proof }, ...others].slice(0, NODES_PER_LOGIN_MAX);
    return ACCEPT;
  }
  if (leading === null) {
    watchRequest(m, live, message);
    send(m, from, "bearings", { central: live.leader, cluster: null, head: live.chain.committed.head });
    return ACCEPT;
  }
  // One claim for each team is enough, however many keys the team signs for.
  const isQueued = leading.queue.some((each) => each.type === "entry" && claimsFor(each.entry, claim.proof.team));
  if (!isQueued) enqueue(m, live, { type: "entry", entry: { type: "team-seat", message } });
  return ACCEPT;
}

/** Evaluators send their reports to the node that has the team's mandate, which passes them on to the team's others. */
export function relayToTeammates(m: Machine, { ledger }: Live, id: Hash, from: NodeId, message: SignedMessage): void {
  if (from !== message.signer && from !== m.self) return;
  const team = ledger.submissions.get(id)?.submitter;
  for (const { node, proof } of m.joining.teammates ?? [])
    if (proof.team === team && proof.login?.key === ledger.administration.teams.get(proof.team)?.login)
      forward(m, node, message);
}

function claimsFor(entry: LogEntry, team: NodeId): boolean {
  return entry.type === "team-seat" && openMandateClaim(entry.message)?.proof.team === team;
}
