/** Encrypts the calls of a page that was opened with a helper's link (`protocol/model/sealed-call.ts`). */
import { toHex } from "../protocol/model/bytes.ts";
import { openCall, sealCall } from "../protocol/model/sealed-call.ts";
import { NodeError, UNREACHABLE } from "../src/guest-client/transport.ts";
import type { ReplyOf, RequestOf } from "./transport.ts";

/** The first attempt may only learn the epoch, which may then end before the second. */
const ATTEMPTS_MAX = 3;

let epoch = "";

/** @throws NodeError */
export async function askSealed(
  secret: string,
  call: { readonly operation: string; readonly request: object },
  send: (request: RequestOf<"sealed-call">) => Promise<ReplyOf<"sealed-call">>,
): Promise<unknown> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const keys = { secret, epoch, nonce: toHex(crypto.getRandomValues(new Uint8Array(16))) };
    const reply = await send({ epoch, nonce: keys.nonce, box: sealCall(keys, "request", JSON.stringify(call)) });
    if (reply.type === "epoch") {
      epoch = reply.epoch;
      continue;
    }
    const json = openCall(keys, "reply", reply.box);
    if (json === undefined) break;
    const body = JSON.parse(json) as { readonly error?: NodeError };
    if (body.error !== undefined) throw new NodeError(body.error.code, body.error.message, body.error.details);
    return body;
  }
  throw new NodeError(UNREACHABLE, "the reply could not be decrypted");
}
