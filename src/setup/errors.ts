/** An error that the organizer can fix. Its message is one sentence. */
export class SetupError extends Error {
  override readonly name = "SetupError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export function cannotFix(reason: string): SetupError {
  // tidy-allow: a released code.
  return new SetupError("DIKAST_MEND", reason);
}

/** The problem in the editor cannot be saved as it is. */
export function incomplete(reason: string): SetupError {
  return new SetupError("DIKAST_PROBLEM_INCOMPLETE", reason);
}
