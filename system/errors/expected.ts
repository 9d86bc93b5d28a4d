/** Handlers for `catch` that take one kind of error, and pass every other on. */

export type Handler<T> = (error: unknown) => T;

/** An error's `code`, such as "ENOENT", or its `name`, such as "TimeoutError". */
export function isError(error: unknown, ...kinds: readonly string[]): boolean {
  const { code, name } = (error ?? {}) as { readonly code?: unknown; readonly name?: unknown };
  return kinds.some((kind) => kind === code || kind === name);
}

/** `await rmdir(folder).catch(ifError(["ENOTEMPTY"]))`. The kinds are codes or names. */
export function ifError(kinds: readonly string[]): Handler<undefined>;
export function ifError<T>(kinds: readonly string[], fallback: T): Handler<T>;
export function ifError(kinds: readonly string[], fallback?: unknown): Handler<unknown> {
  return (error) => {
    if (isError(error, ...kinds)) return fallback;
    throw error;
  };
}

/** For a `catch` block: throws the error again unless it is of one of these kinds. */
export function expectError(error: unknown, ...kinds: readonly string[]): void {
  if (!isError(error, ...kinds)) throw error;
}

/** Like `expectError`, but also takes any refusal by the operating system or by Node's permission model. */
export function expectSystemError(error: unknown, ...kinds: readonly string[]): void {
  const { code, syscall } = (error ?? {}) as { readonly code?: unknown; readonly syscall?: unknown };
  if (syscall !== undefined || /^E[A-Z]+$/.test(String(code))) return;
  expectError(error, "ERR_ACCESS_DENIED", ...kinds);
}

/** For a wait that a signal may cut short. */
export const ifAborted: Handler<undefined> = ifError(["AbortError"]);

/** Only for a promise that other code awaits too, and whose error that code receives. */
export const handledElsewhere: Handler<undefined> = () => undefined;

/** Cleans up after a promise that other code awaits, for example by removing it from a cache. */
export function whenRejected(promise: Promise<unknown>, cleanUp: () => unknown): void {
  promise.catch(cleanUp);
}
