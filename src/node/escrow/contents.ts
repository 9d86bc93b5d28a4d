/** What the escrow holds, and its encryption. */
import { AUTHORITIES_MAX, codec, type Hash, PROBLEMS_MAX, SHORT_NAME, toHex } from "../../../protocol/model/index.ts";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic } from "../../../protocol/model/secrecy.ts";
import { ENTRY_BYTES_MAX, entryShape, LWW_BYTES_MAX, type LwwEntry, lwwEntriesShape } from "../desk/entry.ts";
import type { EscrowRecord } from "./records.ts";

const LOOKS_CHARACTERS_MAX = 4 * 1024 * 1024;
export const ESCROW_BYTES_MAX = LWW_BYTES_MAX + 2 * LOOKS_CHARACTERS_MAX;
/** Padding to a multiple of these hides the length of a password that has just been changed. */
const BLOCK_BYTES = 4096;
const NOTE_BLOCK_BYTES = 256;
const END_BYTE = 0x80;
const HEAD_SLOT = "0".repeat(32);

const contents = codec.struct({
  /** It proves which manifest the key belongs to, because anyone can name a public key in a manifest of their own. */
  contest: codec.hash,
  keys: codec.list(codec.struct({ problem: codec.text(60, SHORT_NAME), key: codec.bytes(32, 32) }), PROBLEMS_MAX),
  beaconSecret: codec.bytes(32, 32),
  token: codec.nullable(codec.text(200)),
  hasGuests: codec.boolean,
  /** The medals, `pointsPerTest` and the appearance from contest.yaml, as JSON. */
  looks: codec.text(LOOKS_CHARACTERS_MAX),
  /** The roster with its logins, and the organizers' other shared notes. */
  notes: lwwEntriesShape,
  formerRecoveryKeys: codec.optional(codec.list(codec.bytes(32, 32), AUTHORITIES_MAX)),
});
export type EscrowContents = codec.ShapeOf<typeof contents>;
export type EscrowHead = Omit<EscrowContents, "notes">;

function seal(key: Uint8Array, encoded: Uint8Array, blockBytes: number): Uint8Array {
  const padded = new Uint8Array(Math.ceil((encoded.length + 1) / blockBytes) * blockBytes);
  padded.set(encoded);
  padded[encoded.length] = END_BYTE;
  return encryptDeterministic(key, padded);
}

function open<T>(key: Uint8Array, box: Uint8Array, shape: codec.Shape<T>, bytesMax: number): T | undefined {
  const padded = decryptDeterministic(key, box);
  return padded && codec.decode(shape, padded.subarray(0, padded.lastIndexOf(END_BYTE)), bytesMax);
}

/** The escrow in one piece, as releases up to 0.10.0 hold it. Equal contents give equal bytes. */
export function sealEscrow(secret: Uint8Array, value: EscrowContents): Uint8Array {
  return seal(recoveryKeyFor(secret, "escrow"), codec.encode(contents, value), BLOCK_BYTES);
}

/** Undefined if the key is another contest's, or the bytes were changed. */
export function openEscrow(secret: Uint8Array, box: Uint8Array): EscrowContents | undefined {
  return open(recoveryKeyFor(secret, "escrow"), box, contents, ESCROW_BYTES_MAX);
}

/** Encrypts single records. Equal notes give equal records, so machines can compare their copies by hash. */
export class RecordKey {
  readonly id: Hash;
  readonly #key: Uint8Array;

  /** A contest that replaces another has the same recovery key, and their records must not mix. */
  constructor(secret: Uint8Array, contest: string) {
    this.#key = deriveKey(recoveryKeyFor(secret, "escrow"), "escrow-records", contest);
    this.id = toHex(deriveKey(this.#key, "escrow-id")) as Hash;
  }

  sealHead(head: EscrowHead): EscrowRecord {
    const box = seal(this.#key, codec.encode(contents, { ...head, notes: [] }), BLOCK_BYTES);
    return { slot: HEAD_SLOT, version: 0, box };
  }

  sealNote(note: LwwEntry): EscrowRecord {
    const slot = toHex(deriveKey(this.#key, "escrow-slot", JSON.stringify(note.key))).slice(0, HEAD_SLOT.length);
    return { slot, version: note.at, box: seal(this.#key, codec.encode(entryShape, note), NOTE_BLOCK_BYTES) };
  }

  /** Undefined if any of them has another key, or was changed. */
  open(
    records: readonly EscrowRecord[],
  ): { readonly head: EscrowHead | undefined; readonly notes: readonly LwwEntry[] } | undefined {
    const notes: LwwEntry[] = [];
    let head: EscrowHead | undefined;
    for (const { slot, box } of records) {
      if (slot === HEAD_SLOT) {
        head = open(this.#key, box, contents, ESCROW_BYTES_MAX);
        if (head === undefined) return undefined;
      } else {
        const note = open(this.#key, box, entryShape, ENTRY_BYTES_MAX);
        if (note === undefined) return undefined;
        notes.push(note);
      }
    }
    return { head, notes };
  }
}
