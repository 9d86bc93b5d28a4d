/** Trades a username and a password for the team's keys. The password is sealed for the organizers, not the host. */
import { toHex } from "../../protocol/model/bytes.ts";
import { decode, encode } from "../../protocol/model/codec.ts";
import {
  asGeneratedPassword,
  keyDeposit,
  LOGIN_BYTES_MAX,
  loginRequest,
  teamSecrets,
  vaultKeysOf,
} from "../../protocol/model/login.ts";
import { decryptDeterministic } from "../../protocol/model/secrecy.ts";
import { NodeError } from "./transport.ts";
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import type { HostConnection } from "./host.ts";
import { type GuestKey, knownKey, secretBytes } from "./key.ts";

/** `name` is null if the keys came from the log, where the team is registered already. @throws NodeError */
export async function unlockKey(
  host: HostConnection,
  { box: ownBox }: GuestKey,
  username: string,
  password: string,
): Promise<{ readonly key: GuestKey; readonly name: string | null }> {
  const generated = asGeneratedPassword(password);
  const vault = generated === undefined ? undefined : vaultKeysOf(host.contest.id, username, generated);
  const replyKey = secretBytes(32);
  const box = toBase64(ownBox.seal(host.readers(), encode(loginRequest, { username, password, replyKey })));
  const sealed = host.sealed(new TextEncoder().encode(JSON.stringify({ locator: vault?.locator ?? null, box })));
  const reply = await host.ask("login", { sealed });
  const plain = decryptDeterministic(reply.from === "vault" && vault ? vault.key : replyKey, fromBase64(reply.box));
  const secrets: { name: string | null; key: Uint8Array; loginKey: Uint8Array | null; pass?: Uint8Array } | undefined =
    plain && reply.from === "vault"
      ? { name: null, key: plain.subarray(0, 32), loginKey: plain.length > 32 ? plain.subarray(32) : null }
      : plain && decode(teamSecrets, plain, LOGIN_BYTES_MAX);
  if (secrets === undefined) throw new NodeError("DIKAST_GUEST_KEY", "the host's reply could not be decrypted");
  const { name, key, loginKey, pass } = secrets;
  const second = loginKey ?? pass;
  return { key: knownKey(toHex(key) + (second ? (loginKey ? "." : "~") + toHex(second) : "")), name };
}

/** Leaves the key with the organizers, so that its name and password work as a login. @throws NodeError */
export async function depositKey(host: HostConnection, key: GuestKey): Promise<void> {
  const replyKey = secretBytes(32);
  const box = toBase64(
    key.box.seal(host.readers(), encode(keyDeposit, { type: "deposit", key: key.secret, replyKey })),
  );
  const sealed = host.sealed(new TextEncoder().encode(JSON.stringify({ locator: null, box })));
  const reply = await host.ask("login", { sealed });
  if (decryptDeterministic(replyKey, fromBase64(reply.box)) === undefined)
    throw new NodeError("DIKAST_GUEST_KEY", "the host's reply could not be decrypted");
}
