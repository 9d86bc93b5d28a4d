/** A problem cannot be read or tried. */
export class StatementError extends Error {
  override readonly name = "StatementError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string) {
    super(message);
    this.code = code;
  }
}
