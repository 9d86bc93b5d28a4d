/** Identifies a `submit` request that has an idempotency key. */
import { hashOfJoined } from "./hashing.ts";
import type { Hash } from "./ids.ts";

interface File {
  readonly filename: string;
  readonly source: Uint8Array | string;
}

interface Request extends File {
  readonly problem: string;
  readonly language: string;
  readonly companions?: readonly File[];
  readonly idempotencyKey?: string | undefined;
}

/** It covers the program too, so a key that is reused by mistake cannot swallow another solution. */
export function fingerprintOf(request: Request): Hash | undefined {
  const { idempotencyKey, problem, language, companions = [] } = request;
  if (idempotencyKey === undefined) return undefined;

  const files = [request, ...companions];
  const sizes = files.map(({ filename, source }) => [filename, source.length]);
  const sources = files.map(({ source }) => (typeof source === "string" ? new TextEncoder().encode(source) : source));
  return hashOfJoined(JSON.stringify([idempotencyKey, problem, language, sizes]), ...sources);
}
