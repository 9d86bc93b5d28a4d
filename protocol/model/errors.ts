/** Errors and assertions of all folders (docs/ARCHITECTURE.md "Invariants of the code"). */

/** Our own bug: state that must not occur. It is never caught and mended; the process stops. */
export class InvariantError extends Error {
  override readonly name = "InvariantError";
  readonly code = "DIKAST_INVARIANT";
}

/** @throws InvariantError unless `condition` holds. */
export function invariant(condition: boolean, what: string): asserts condition {
  if (!condition) throw new InvariantError(what);
}

/** The end of an exhaustive switch. */
export function unreachable(value: never): never {
  throw new InvariantError(`unreachable: ${JSON.stringify(value)}`);
}

/**
 * If a `using` block fails and its cleanup fails too, JavaScript throws a wrapper that only says "An error was
 * suppressed during disposal". This returns the first failure. Call it before an error is shown or classified.
 */
export function realCause(error: unknown): unknown {
  return error instanceof Error && error.name === "SuppressedError" && "suppressed" in error
    ? realCause(error.suppressed)
    : error;
}
