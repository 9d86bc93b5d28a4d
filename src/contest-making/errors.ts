/** An error that the organizer can fix. Its message is one sentence. */
export class MakingError extends Error {
  override readonly name = "MakingError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export function cannotFix(reason: string): MakingError {
  // tidy-allow: a released code.
  return new MakingError("DIKAST_MEND", reason);
}
