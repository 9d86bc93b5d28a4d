/**
 * The unsubscribe links, with which a recipient declines the organizer's announcements. A link's token is her language
 * and her email address, encrypted so that no web server's log shows them.
 */
import { decryptDeterministic, encryptDeterministic } from "../../../protocol/model/secrecy.ts";

export interface Subscriber {
  readonly address: string;
  readonly language: string;
}

const TOKEN_CHARACTERS_MAX = 1_000;

export function declineLinkOf(contestLink: string, secret: Uint8Array, { address, language }: Subscriber): string {
  const box = encryptDeterministic(secret, Buffer.from(`${language} ${address}`));
  return `${contestLink}unsubscribe/${Buffer.from(box).toString("base64url")}`;
}

/** Undefined unless this contest has made the token. */
export function subscriberIn(token: string, secret: Uint8Array): Subscriber | undefined {
  if (token.length > TOKEN_CHARACTERS_MAX) return undefined;
  const plain = decryptDeterministic(secret, Buffer.from(token, "base64url"));
  if (plain === undefined) return undefined;
  const [language = "", address = ""] = Buffer.from(plain).toString().split(" ");
  return { address, language };
}
