/** Checks entry codes. The sages never accept a code, so it can be guessed only here, where guesses are limited. */
import { timingSafeEqual } from "node:crypto";
import * as v from "valibot";
import { ApiError } from "../../api/client/index.ts";
import { typedCode } from "../../api/operations/contest-list.ts";
import { parseRequest } from "../../api/operations/schemas.ts";
import { entryCodeOf } from "../../../protocol/model/entry-code.ts";
import { RateLimiter } from "../http/rate-limiter.ts";
import { tooManyRequests } from "../http/responses.ts";
import type { GuestLimits } from "./limits.ts";

const EVERYBODY = "";

function normalized(code: string): Buffer {
  return Buffer.from(
    code
      .normalize("NFKC")
      .toUpperCase()
      .replaceAll(/[\s\p{Pd}]/gu, ""),
  );
}

export class EntryCodes {
  readonly #token: string | null;
  readonly #ofAddress: RateLimiter;
  readonly #overall: RateLimiter;

  constructor(token: string | null, limits: Pick<GuestLimits, "wrongCodesOfAddress" | "wrongCodes">) {
    this.#token = token;
    this.#ofAddress = new RateLimiter(limits.wrongCodesOfAddress);
    this.#overall = new RateLimiter(limits.wrongCodes);
  }

  /** Only wrong codes count, but past a limit the right one is refused too. @throws ApiError */
  redeem(request: unknown, address: string, nowMs: number): { readonly type: "token"; readonly token: string } {
    const { code } = parseRequest(v.object({ code: typedCode }), request);
    const token = this.#token;
    if (token === null)
      throw new ApiError("DIKAST_GUEST_CODE", "this host has no entry code; open the organizer's address instead");
    if (this.accepts(code, address, nowMs)) return { type: "token", token };
    this.noteWrong(address, nowMs);
    throw new ApiError("DIKAST_GUEST_CODE", "this entry code is wrong; check it and try again");
  }

  /** @throws ApiError past a limit */
  accepts(typed: string, address: string, nowMs: number): boolean {
    if (this.#token === null) return false;
    const seconds = Math.max(this.#ofAddress.waitOf(address, nowMs), this.#overall.waitOf(EVERYBODY, nowMs));
    if (seconds > 0)
      throw tooManyRequests("too many wrong codes; scan the QR code, or wait a moment", seconds, "DIKAST_GUEST_PACE");
    const [given, right] = [normalized(typed), normalized(entryCodeOf(this.#token))];
    return given.length === right.length && timingSafeEqual(given, right);
  }

  noteWrong(address: string, nowMs: number): void {
    this.#ofAddress.take(address, nowMs);
    this.#overall.take(EVERYBODY, nowMs);
  }
}
