/** Gets the source of a verdict that is run again: from this node's store, or else from the nodes that keep it. */
import { awaitsVote } from "../../protocol/ledger/confirmation/majority.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import {
  decodeBody,
  type Hash,
  type NodeId,
  type SignedMessage,
  STORED,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { sourcesOf } from "../administration/sources.ts";
import { sendAll } from "../effects.ts";
import { matchesReceipt } from "../evaluation/false-receipt.ts";
import { cachingVerifierOf } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { recordFailure } from "./backlog.ts";
import { crossCheckersOf } from "./cross-check.ts";
import { findingOnFalseReceipt } from "./false-receipts.ts";

export const SOURCE_READ_PREFIX = "rerun/";
export const NO_SOURCE = "no machine that is online has the source";
/** The first request goes to one node, and the others to all that should have the source. */
const REQUESTS_MAX = 3;

export function readOwnCopy(m: Machine, id: Hash): void {
  const from = STORED.body + id;
  const read = SOURCE_READ_PREFIX + id;
  m.effects.push({ type: "read", read, from, to: `${from}~`, countMax: 1, bytesMax: SUBMISSION_BYTES_MAX });
}

export function requestSource(m: Machine, live: Live, id: Hash): void {
  const rerun = live.confirming.reruns.get(id);
  const submission = live.ledger.submissions.get(id);
  if (rerun?.status !== "fetching" || submission === undefined) return;
  if (rerun.requests >= REQUESTS_MAX) return recordFailure(m, live, id, NO_SOURCE);
  const asked = rerun.requests === 0 ? firstToAsk(m, live, submission) : sourcesOf(m, live, submission);
  rerun.requests += 1;
  rerun.askedAt = m.now;
  sendAll(m, asked, "submission-request", { submissions: [id] });
}

/** Members spread their requests over the council. Trusted judges ask a sage, which stays after the end. */
function firstToAsk(m: Machine, { ledger, confirming }: Live, { council, index }: LedgerSubmission): readonly NodeId[] {
  const keepers = (confirming.isTrusted ? ledger.administration.seats.holders() : council).filter(
    (node) => node !== m.self,
  );
  const connected = keepers.filter((node) => m.peers.get(node)?.connected === true);
  const candidates = connected.length > 0 ? connected : keepers;
  return candidates.filter((_, place) => place === index % candidates.length);
}

/** The hash in the receipt identifies a source, but only the council has compared the two so far. */
export function acceptSource(m: Machine, live: Live, message: SignedMessage): void {
  const { confirming, ledger } = live;
  if (message.kind !== SUBMISSION_KIND) return;
  const id = submissionIdOf(message);
  const rerun = confirming.reruns.get(id);
  const logged = ledger.submissions.get(id);
  if (rerun?.status !== "fetching" || logged === undefined) return;
  // The hash does not cover the signature, so another node may still have a valid copy.
  if (!verifySubmission(cachingVerifierOf(m), m.contest, message)) return;
  const source = decodeBody(SUBMISSION_KIND, message.body);
  if (source !== undefined && matchesReceipt(m, logged, message.signer, source)) {
    confirming.reruns.set(id, { status: "ready", attempt: rerun.attempt, source });
    return;
  }
  const finding = findingOnFalseReceipt(m, live, logged, message.signer, source);
  if (typeof finding === "string") return recordFailure(m, live, id, finding);
  confirming.reruns.delete(id);
  confirming.findings.set(id, finding);
}

/** Whether the log gives this node a reason to run the submission again, and so to read its source. */
export function mayRerun({ ledger }: Live, node: NodeId, id: Hash): boolean {
  const submission = ledger.submissions.get(id);
  if (submission === undefined) return false;
  if (isTrustedJudge(ledger, node) || awaitsVote(ledger, submission, node)) return true;
  return !ledger.excluded.has(node) && crossCheckersOf(submission).includes(node);
}
