/** Why a guest's request is not answered. */
import { HttpError } from "../http/responses.ts";

export class TooMuch extends HttpError {
  readonly seconds: number;

  constructor(reason: string, seconds: number) {
    super({ status: 429, code: "DIKAST_GUEST_PACE", reason });
    this.seconds = Math.ceil(seconds);
  }
}

/** `seconds`: when to come again. */
export function tooMuch(reason: string, seconds: number): TooMuch {
  return new TooMuch(reason, seconds);
}
