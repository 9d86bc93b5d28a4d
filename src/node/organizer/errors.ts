/** An error that prevents hosting a contest. Its message says how to fix it. */
export class OrganizerError extends Error {
  override readonly name = "OrganizerError";
  readonly code: `DIKAST_${string}`;
  constructor(code: `DIKAST_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
