/** Trades the short entry code for the contest's registration token. */
import { answerIn, reading } from "./transport.ts";
import { retrying } from "./retrying.ts";

/** A code has 8 characters, perhaps with separators. A token, as in the guests' link, has at least 24. */
export const TOKEN_LENGTH_MIN = 24;

/** `typed` is a code or already a token. `address` is the host's URL. @throws NodeError */
export async function tokenFor(address: string, typed: string, contest?: string): Promise<string> {
  if (typed.length >= TOKEN_LENGTH_MIN) return typed;
  return await retrying(async () => await requestToken(address, typed, contest));
}

async function requestToken(address: string, code: string, contest?: string): Promise<string> {
  const request = fetch(`${address}/guest/entry-code${contest === undefined ? "" : `?contest=${contest}`}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ code }),
  });
  const { token } = await answerIn<{ readonly token: string }>(await reading(request, undefined), () => {}, undefined);
  return token;
}
