/** A roster file cannot be read. The message names the file, the cause and the fix. */
export class RosterError extends Error {
  override readonly name = "RosterError";
  readonly code = "DIKAST_ROSTER_FILE";
}
