/**
 * Verifies one verdict without the log. The evaluators' signatures prove the result, and the sages' checkpoint proves
 * that those evaluators were the right ones and that the verdict was committed.
 */
import { validateVerdict } from "../../protocol/ledger/certificates/verdict.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import { toHex } from "../../protocol/model/bytes.ts";
import { decode } from "../../protocol/model/codec.ts";
import type { Hash, NodeId, Statement } from "../../protocol/model/index.ts";
import { rootFrom } from "../../protocol/model/merkle-log.ts";
import {
  checkpoint,
  CHECKPOINT_BYTES_MAX,
  VERDICT_PROOF_BYTES_MAX,
  verdictLeaf,
  verdictProof,
} from "../../protocol/model/messages/checkpoint.ts";
import { nobleVerifier, verifyMessage } from "../../protocol/model/signing.ts";
import { type Contest, seatsOf } from "./host.ts";
import type { Checked } from "./log-checker.ts";

export interface Proven extends Checked {
  /** What the evaluators signed. Undefined if verification failed. */
  readonly statement: Statement | undefined;
}

/** `encoded` is in base64. Returns undefined unless it proves a verdict of this submission. */
export function checkProof(contest: Contest, guest: NodeId, submission: Hash, encoded: string): Proven | undefined {
  if (encoded.length > 2 * VERDICT_PROOF_BYTES_MAX) return undefined;
  const proof = decode(verdictProof, fromBase64(encoded), VERDICT_PROOF_BYTES_MAX);
  if (proof?.certificate.statement.submission !== submission) return undefined;
  const { certificate, judges, checkpoints } = proof;
  const voters = certificate.votes.map(({ evaluator }) => evaluator);
  const leaf = verdictLeaf(certificate.statement, voters, judges);
  const seats = seatsOf(contest.manifest, contest.authorities, contest.id);
  const valid = checkpoints.filter(({ message, path }) => {
    if (message.kind !== "checkpoint" || !seats.isHolder(message.signer)) return false;
    const root = decode(checkpoint, message.body, CHECKPOINT_BYTES_MAX)?.root;
    const isIncluded = root !== undefined && toHex(root) === toHex(rootFrom(leaf, path));
    return isIncluded && verifyMessage(nobleVerifier, contest.id, message);
  });
  if (!seats.areMajority(valid.map(({ message }) => message.signer))) return undefined;
  const fault = validateVerdict({ verifier: nobleVerifier, contest: contest.id }, certificate, voters, guest);
  if (fault !== undefined) return undefined;
  return { signed: voters.length, of: judges, fault: null, statement: certificate.statement };
}
