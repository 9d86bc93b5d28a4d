/** Caches valid signatures, because the same ones recur in announcements, blocks and verdicts. */
import { type NodeId, type Verifier } from "../../model/index.ts";

/** Takes less than 1 MB. When the cache is full, the older half is dropped. */
const REMEMBERED_MAX = 4096;
const DIGEST_BYTES = 32;
const ENTRY_BYTES = DIGEST_BYTES + 64;

/** Caches only valid signatures, so that junk cannot evict them. */
export function cachingVerifier(verifier: Verifier): Verifier {
  if (verifier.isCheap === true) return verifier;
  let recent = new HeldSignatures();
  let older = new HeldSignatures();
  const remember = (digest: Uint8Array, signature: Uint8Array, signer: NodeId): void => {
    if (recent.size >= REMEMBERED_MAX / 2) {
      older = recent;
      recent = new HeldSignatures();
    }
    recent.add(digest, signature, signer);
  };
  return {
    verify(digest, signature, signer) {
      if (digest.length !== DIGEST_BYTES || digest.length + signature.length !== ENTRY_BYTES)
        return verifier.verify(digest, signature, signer);
      if (recent.has(digest, signature, signer) || older.has(digest, signature, signer)) return true;
      if (!verifier.verify(digest, signature, signer)) return false;
      remember(digest, signature, signer);
      return true;
    },
    remember,
  };
}

/** Stores all signatures in one buffer, because an array for each would cost more than its contents. */
class HeldSignatures {
  readonly #places = new Map<number, number>();
  readonly #signers: NodeId[] = [];
  readonly #bytes = new Uint8Array((REMEMBERED_MAX / 2) * ENTRY_BYTES);

  get size(): number {
    return this.#signers.length;
  }

  /** Compares all arguments, so only an identical query is a hit. */
  has(digest: Uint8Array, signature: Uint8Array, signer: NodeId): boolean {
    const place = this.#places.get(keyOf(signature));
    if (place === undefined || this.#signers[place] !== signer) return false;
    const at = place * ENTRY_BYTES;
    return this.#isAt(at, digest) && this.#isAt(at + DIGEST_BYTES, signature);
  }

  #isAt(at: number, wanted: Uint8Array): boolean {
    for (let index = 0; index < wanted.length; index += 1) if (this.#bytes[at + index] !== wanted[index]) return false;
    return true;
  }

  add(digest: Uint8Array, signature: Uint8Array, signer: NodeId): void {
    const key = keyOf(signature);
    const place = this.#places.get(key) ?? this.#signers.length;
    this.#places.set(key, place);
    this.#signers[place] = signer;
    this.#bytes.set(digest, place * ENTRY_BYTES);
    this.#bytes.set(signature, place * ENTRY_BYTES + DIGEST_BYTES);
  }
}

/** Uses 48 bits of the signature. A sender that causes a collision only makes us verify again. */
function keyOf(signature: Uint8Array): number {
  let key = 0;
  for (let index = 0; index < 6; index += 1) key = key * 256 + (signature[index] ?? 0);
  return key;
}
