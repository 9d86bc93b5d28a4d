/**
 * Asks the organizers for a link by mail, and uses one. The host cannot read the request or the reply.
 *
 * A link lets someone register with a confirmed address, or reset a password. The host is the node that serves this
 * browser. The request is sealed (encrypted) for the `readers`, which are the organizers' nodes, and has a fresh key
 * with which they encrypt the reply.
 */
import {
  ACCOUNT_REPLY_BYTES_MAX,
  type AccountAction,
  type AccountReply,
  accountReply,
  accountRequest,
} from "../../protocol/model/account.ts";
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import { decode, encode } from "../../protocol/model/codec.ts";
import { decryptDeterministic } from "../../protocol/model/secrecy.ts";
import type { HostConnection } from "./host.ts";
import { newKey, secretBytes } from "./key.ts";
import { NodeError } from "./transport.ts";

/** @throws NodeError with the organizers' reason */
export async function askAboutAccount(
  host: Pick<HostConnection, "ask" | "readers">,
  action: AccountAction,
): Promise<Exclude<AccountReply, { type: "refused" }>> {
  const replyKey = secretBytes(32);
  const box = newKey().box.seal(host.readers(), encode(accountRequest, { action, replyKey }));
  const answer = await host.ask("account", { box: toBase64(box) });

  const plain = decryptDeterministic(replyKey, fromBase64(answer.box));
  const reply = plain && decode(accountReply, plain, ACCOUNT_REPLY_BYTES_MAX);
  if (reply === undefined) throw new NodeError("DIKAST_GUEST_KEY", "the host's reply could not be decrypted");
  if (reply.type === "refused") throw new NodeError(reply.code, reply.reason);
  return reply;
}
