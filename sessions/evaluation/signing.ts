/**
 * An evaluator commits to each result with a hash, and signs all results that it reveals together with one signature
 * (protocol.md §6.5).
 */
import {
  type BodyOf,
  concat,
  decodeBody,
  encodeBody,
  hashBytesOf,
  type NodeId,
  RESULT_KIND,
  signingDigest,
  type Statement,
  type VerdictCertificate,
} from "../../protocol/model/index.ts";
import { type ResultTree, treeOf } from "../../protocol/model/batch-signature.ts";
import { COMMITMENT_NONCE_BYTES, commitmentTo } from "../../protocol/model/messages/evaluation.ts";
import { cachingVerifierOf } from "../routing.ts";
import type { Live, Machine, SignedStatement } from "../state.ts";
import type { OwnResult } from "./state.ts";

/**
 * The nonce follows from this node's key and the statement. Suppose that the node restarts after the leader has frozen
 * its commitment. It judges again, and with a random nonce it could never reveal a result that matches.
 */
export function commitTo(m: Machine, { evaluator }: Live, statement: Statement): OwnResult {
  evaluator.nonceKey ??= m.config.signer.sign(signingDigest("nonce-key", m.contest, new Uint8Array()));
  const body = encodeBody(RESULT_KIND, statement);
  const nonce = hashBytesOf(concat(evaluator.nonceKey, hashBytesOf(body))).subarray(0, COMMITMENT_NONCE_BYTES);
  return { statement, body, nonce, commitment: commitmentTo(m.self, body, nonce) };
}

function treeOver(m: Machine, results: readonly { readonly body: Uint8Array }[]): ResultTree {
  return treeOf(results.map(({ body }) => signingDigest(RESULT_KIND, m.contest, body)));
}

/** The signature is remembered as valid, because it comes back in the log. */
export function signRoot(m: Machine, { root }: ResultTree): Uint8Array {
  const signature = m.config.signer.sign(root);
  cachingVerifierOf(m).remember?.(root, signature, m.self);
  return signature;
}

export function revealOf(m: Machine, own: readonly OwnResult[]): BodyOf<"results"> {
  return { results: own.map(({ body, nonce }) => ({ body, nonce })), signature: signRoot(m, treeOver(m, own)) };
}

/** A trusted judge's signature is the whole certificate. */
export function certificatesOf(m: Machine, own: readonly OwnResult[]): readonly VerdictCertificate[] {
  const tree = treeOver(m, own);
  const signature = signRoot(m, tree);
  return own.map(({ statement }, leaf) => ({
    statement,
    votes: [{ evaluator: m.self, signature: tree.signatureOf(leaf, signature) }],
  }));
}

/** A result as it was received. Its signature can be verified without the others. */
export interface RevealedResult extends SignedStatement {
  readonly body: Uint8Array;
  readonly nonce: Uint8Array;
}

/** Verifies the one signature of a reveal, and returns its results or an error code. */
export function openReveal(
  m: Machine,
  { results, signature }: BodyOf<"results">,
  signer: NodeId,
): readonly RevealedResult[] | "forged" | "malformed" {
  const tree = treeOver(m, results);
  if (!cachingVerifierOf(m).verify(tree.root, signature, signer)) return "forged";
  const opened: RevealedResult[] = [];
  for (const [leaf, { body, nonce }] of results.entries()) {
    const statement = decodeBody(RESULT_KIND, body);
    if (statement === undefined) return "malformed";
    opened.push({ statement, body, nonce, signature: tree.signatureOf(leaf, signature) });
  }
  return opened;
}
