/**
 * Checks whether evidence proves its claim. Every offence needs the accused's own signatures, and an honest machine
 * never signs such a pair, even after losses or restarts: votes and blocks are stored before they are sent, and a
 * restarted leader does not lead its old term. Honest nodes therefore cannot be framed (protocol.md §9).
 */
import {
  ack,
  ACK_KIND,
  block,
  type Block,
  BLOCK_BYTES_MAX,
  BLOCK_KIND,
  codec,
  ELECTION_BYTES_MAX,
  equalBytes,
  type Evidence,
  leaderCertificate,
  type NodeId,
  RESULT_KIND,
  type SignedMessage,
  statement,
  termOf,
  verifyMessage,
  vote,
  VOTE_KIND,
} from "../../model/index.ts";
import { type CertificateCheck, votesHold } from "./leader.ts";
import { RESULT_BYTES_MAX } from "../../model/messages/evaluation.ts";

/** If `deterministic` is true, two different results for one task prove a lie (§7). */
export function evidenceHolds(check: CertificateCheck, deterministic: boolean, evidence: Evidence): boolean {
  const { accused, messages } = evidence;
  if (!offends(check, deterministic, evidence)) return false;
  return messages.every((message) => isSignedBy(check, accused, message));
}

function isSignedBy(check: CertificateCheck, accused: NodeId, message: SignedMessage): boolean {
  return message.signer === accused && verifyMessage(check.verifier, check.contest, message);
}

function offends(check: CertificateCheck, deterministic: boolean, evidence: Evidence): boolean {
  const [one, two] = evidence.messages;
  if (one === undefined) return false;
  if (evidence.offence === "false-announcement") return two === undefined && isFalseAnnouncement(check, one);
  if (two === undefined || equalBytes(one.body, two.body)) return false;
  switch (evidence.offence) {
    case "double-vote":
      return isDoubleVote(one, two);
    case "fork":
      return isFork(one, two);
    case "hidden-block":
      return hidesBlock(one, two);
    case "double-ack":
      return isDoubleAck(one, two);
    // Only the fold can check these, because they need a panel's certificate or the preceding log.
    case "wrong-result":
    case "wrong-assignment":
      return false;
    case "double-result":
      return deterministic && isDoubleResult(one, two);
  }
}

function isDoubleVote(one: SignedMessage, two: SignedMessage): boolean {
  const [a, b] = [one, two].map((message) => opened(VOTE_KIND, vote, message, ELECTION_BYTES_MAX));
  if (a === undefined || b === undefined) return false;
  const sameElection = a.cluster === b.cluster && a.session === b.session && a.round === b.round;
  return sameElection && a.candidate !== b.candidate;
}

/**
 * Only a forged or repeated vote is an offence, and a missing majority is not. Who may vote depends on the log, so an
 * honest leader's certificate can look short to a node that has missed a change of the council.
 */
function isFalseAnnouncement(check: CertificateCheck, message: SignedMessage): boolean {
  const certificate = opened("leader", leaderCertificate, message, ELECTION_BYTES_MAX);
  if (certificate?.leader !== message.signer) return false;
  const voters = new Set(certificate.votes.map((cast) => cast.voter));
  return voters.size !== certificate.votes.length || !votesHold(check, certificate);
}

function isFork(one: SignedMessage, two: SignedMessage): boolean {
  const [a, b] = [one, two].map((message) => opened<Block>(BLOCK_KIND, block, message, 2 * BLOCK_BYTES_MAX));
  return a !== undefined && b !== undefined && a.index === b.index && a.term === b.term;
}

/**
 * A new leader continues from the highest head that its voters report, so a voter could undo a commit by lying. Suppose
 * that Ann and Bob commit block 12 of term 4. Ann then votes in term 5 together with Cid, who never got that block, and
 * says that her log ends at 11. The new leader writes another block 12. Her acknowledgement and her vote prove the lie.
 */
function hidesBlock(one: SignedMessage, two: SignedMessage): boolean {
  const held = opened(ACK_KIND, ack, one, ELECTION_BYTES_MAX);
  const cast = opened(VOTE_KIND, vote, two, ELECTION_BYTES_MAX);
  if (held === undefined || cast === undefined) return false;
  // Only a vote for the central leader reports the voter's log.
  if (cast.cluster !== null || cast.head === null) return false;
  // The voter says openly that it has dropped a block, and the new leader has to justify that.
  if (cast.dropped === true) return false;
  const isBelow = (cast.head.term - held.term || cast.head.index - held.index) < 0;
  // A vote in the block's own term or an earlier one may have been cast before the block arrived.
  return isBelow && termOf(cast.session, cast.round) > held.term;
}

function isDoubleAck(one: SignedMessage, two: SignedMessage): boolean {
  const [a, b] = [one, two].map((message) => opened(ACK_KIND, ack, message, ELECTION_BYTES_MAX));
  return a !== undefined && b !== undefined && a.index === b.index && a.term === b.term;
}

function isDoubleResult(one: SignedMessage, two: SignedMessage): boolean {
  const [a, b] = [one, two].map((message) => opened(RESULT_KIND, statement, message, RESULT_BYTES_MAX));
  if (a === undefined || b === undefined) return false;
  if (a.block !== b.block) return false;
  // A trusted judge that was upgraded may have judged the task again.
  if (a.profile !== undefined && b.profile !== undefined && a.profile !== b.profile) return false;
  // A merged freeze can require encryption for a task that is assigned already.
  if (a.block !== undefined && (a.sealed === undefined) !== (b.sealed === undefined)) return false;
  return a.submission === b.submission && a.attempt === b.attempt && a.session === b.session && a.cluster === b.cluster;
}

function opened<T>(kind: string, shape: codec.Shape<T>, message: SignedMessage, bytesMax: number): T | undefined {
  return message.kind === kind ? codec.decode(shape, message.body, bytesMax) : undefined;
}
