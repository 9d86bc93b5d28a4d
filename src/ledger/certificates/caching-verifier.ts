/**
 * Signatures inside certificates come again and again: in announcements, in blocks, in verdicts. Those that held are
 * remembered.
 */
import { type NodeId, type Verifier } from "../../model/index.ts";

/** Less than 1 MB. Emptied half by half: the older half goes. */
const REMEMBERED_MAX = 4096;
const DIGEST_BYTES = 32;
const ENTRY_BYTES = DIGEST_BYTES + 64;

/** Only what holds is remembered: junk cannot push it out. */
export function rememberingVerifier(verifier: Verifier): Verifier {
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

/** Their bytes lie side by side: an array of its own costs more than what is in it. */
class HeldSignatures {
  readonly #places = new Map<number, number>();
  readonly #signers: NodeId[] = [];
  readonly #bytes = new Uint8Array((REMEMBERED_MAX / 2) * ENTRY_BYTES);

  get size(): number {
    return this.#signers.length;
  }

  /** The whole question: only the very same one is answered from memory. */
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

/** 48 bits of it, which differ between any two that hold; a sender that makes them equal only makes us verify again. */
function keyOf(signature: Uint8Array): number {
  let key = 0;
  for (let index = 0; index < 6; index += 1) key = key * 256 + (signature[index] ?? 0);
  return key;
}
