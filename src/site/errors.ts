export class SiteError extends Error {
  override readonly name = "SiteError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string) {
    super(message);
    this.code = code;
  }
}
