/** An evaluator signs its results with as few signatures as possible (load.md, "Batches"). */
import {
  encodeBody,
  rememberOwn,
  RESULT_KIND,
  type SignedMessage,
  signingDigest,
  type Statement,
} from "../../protocol/model/index.ts";
import { LEAVES_MAX, signTogether } from "../../protocol/model/batch-signature.ts";
import { signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

export function signResults(m: Machine, live: Live, statements: readonly Statement[]): readonly SignedMessage[] {
  const messages: SignedMessage[] = [];
  for (let from = 0; from < statements.length; from += LEAVES_MAX)
    messages.push(...signOnce(m, live, statements.slice(from, from + LEAVES_MAX)));
  return messages;
}

/** The signature is remembered as valid, because it comes back in the verdicts. */
function signOnce(m: Machine, { rules }: Live, statements: readonly Statement[]): readonly SignedMessage[] {
  if (statements.length === 1) {
    const message = signed(m, RESULT_KIND, statements[0] as Statement);
    rememberOwn(rules.verifier, m.contest, message);
    return [message];
  }
  const bodies = statements.map((statement) => encodeBody(RESULT_KIND, statement));
  const digests = bodies.map((body) => signingDigest(RESULT_KIND, m.contest, body));
  const signRoot = (root: Uint8Array): Uint8Array => {
    const signature = m.config.signer.sign(root);
    rules.verifier.remember?.(root, signature, m.self);
    return signature;
  };
  return signTogether(digests, signRoot, m.config.secretBytes).map((signature, index) => ({
    kind: RESULT_KIND,
    signer: m.self,
    body: bodies[index] as Uint8Array,
    signature,
  }));
}
