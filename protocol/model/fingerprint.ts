/**
 * Identifies a `submit` request that has an idempotency key: a text that the client chooses, so that it can repeat the
 * request without submitting twice.
 */
import { hashOfJoined } from "./hashing.ts";
import type { Hash } from "./ids.ts";

interface File {
  readonly filename: string;
  readonly source: Uint8Array | string;
}

interface Request extends File {
  readonly problem: string;
  readonly language: string;
  /** The program's files besides the main one. */
  readonly companions?: readonly File[];
  readonly idempotencyKey?: string | undefined;
}

/**
 * The request's hash, or undefined if it has no key. It covers the program too, so a key that is reused by mistake
 * cannot swallow another solution.
 */
export function fingerprintOf(request: Request): Hash | undefined {
  const { idempotencyKey, problem, language, companions = [] } = request;
  if (idempotencyKey === undefined) return undefined;

  const files = [request, ...companions];
  // The sources are joined without separators, so their lengths say where each one ends.
  const sizes = files.map(({ filename, source }) => [filename, source.length]);
  const sources = files.map(({ source }) => (typeof source === "string" ? new TextEncoder().encode(source) : source));
  return hashOfJoined(JSON.stringify([idempotencyKey, problem, language, sizes]), ...sources);
}
