/** Turns an observed contradiction into a logged exclusion (protocol.md §9). */
import {
  codec,
  type Evidence,
  encodeMessage,
  EVIDENCE_BYTES_MAX,
  later,
  type LeaderCertificate,
  type NodeId,
  type Offence,
  type SignedMessage,
  VOTE_KIND,
  vote,
} from "../../protocol/model/index.ts";
import { emit, publish, signed } from "../effects.ts";
import { voteIn } from "../../protocol/ledger/certificates/leader.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { evidenceHolds } from "../../protocol/ledger/certificates/evidence.ts";
import { keepJustification } from "./justification.ts";
import { keepFact } from "../unlogged/set.ts";

/** Accused nodes whose evidence waits for the log. */
const ACCUSED_MAX = 64;

/** Publishes a contradiction that this node has seen. */
export function accuse(
  m: Machine,
  live: Live,
  offence: Offence,
  accused: NodeId,
  messages: readonly SignedMessage[],
): void {
  if (accused === m.self) return;
  const size = messages.reduce((sum, message) => sum + encodeMessage(message).length, 0);
  if (size > EVIDENCE_BYTES_MAX / 2) return;
  const found: Evidence = { offence, accused, messages };
  keepJustification(m, live, found);
  if (isDistrusted(live, accused) || !evidenceHolds(live.rules, live.basis.manifest.deterministic, found)) return;
  const message = signed(m, "evidence", found);
  publish(m, message);
  // Gossip is sent once, and its receivers forget it when they restart.
  keepFact(m, message, { retryAt: later(m.now, m.timing.deadMs) });
  hold(m, live, found);
}

/** Handles evidence that another node collected. */
export function onEvidence(m: Machine, live: Live, body: Evidence): Validity {
  keepJustification(m, live, body);
  if (live.accused.has(body.accused) || live.ledger.excluded.has(body.accused)) return ignore("known");
  if (!live.ledger.maps.members.has(body.accused)) return reject("not-in-roster");
  if (!evidenceHolds(live.rules, live.basis.manifest.deterministic, body)) return reject("no-proof");
  hold(m, live, body);
  return ACCEPT;
}

/** Kept until it is logged, whichever leader does that. */
function hold(m: Machine, live: Live, found: Evidence): void {
  if (live.accused.size >= ACCUSED_MAX) return;
  live.accused.set(found.accused, found);
  emit(m, { type: "accused", accused: found.accused });
}

/** True if the node is accused or excluded, so that no one follows it. */
export function isDistrusted(live: Live, node: NodeId): boolean {
  return live.accused.has(node) || live.ledger.excluded.has(node);
}

/** Two certificates of one round: a node that voted in both voted twice. */
export function accuseDoubleVoters(m: Machine, live: Live, one: LeaderCertificate, two: LeaderCertificate): void {
  for (const cast of one.votes) {
    const other = two.votes.find((each) => each.voter === cast.voter);
    if (other === undefined) continue;
    const messages = [voteMessage(one, cast), voteMessage(two, other)];
    accuse(m, live, "double-vote", cast.voter, messages);
  }
}

export function voteMessage(certificate: LeaderCertificate, cast: LeaderCertificate["votes"][number]): SignedMessage {
  const body = codec.encode(vote, voteIn(certificate, cast));
  return { kind: VOTE_KIND, signer: cast.voter, body, signature: cast.signature };
}

/** The log has excluded that node. */
export function dropAccusation(live: Live, node: NodeId): void {
  live.accused.delete(node);
}

/** Evidence is valid on every branch of a fork. */
export function carryEvidence(old: Live, fresh: Live): void {
  fresh.justification = old.justification;
  for (const [node, evidence] of old.accused) fresh.accused.set(node, evidence);
}
