/** Caches the hash of a block's body, which several checkers need. */
import { type Hash, hashOf, memo } from "../../protocol/model/index.ts";

const hashes = memo<Uint8Array, Hash>();

export function bodyHash(body: Uint8Array): Hash {
  let known = hashes.get(body);
  if (known === undefined) hashes.set(body, (known = hashOf(body)));
  return known;
}
