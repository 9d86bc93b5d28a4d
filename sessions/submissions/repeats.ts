/** Recognizes a `submit` that is repeated because its reply was lost, also after a restart. */
import { codec, type Hash, STORED, type StoreWrite } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";

/** A client repeats a request as soon as it is connected again, long before this many others have been made. */
export const FINGERPRINTS_MAX = 256;

const stored = codec.struct({ submission: codec.hash, serial: codec.integer(0, Number.MAX_SAFE_INTEGER) });
const STORED_BYTES_MAX = 128;

/** Returns the writes, which must be stored together with the submission. */
export function noteFingerprint({ outbox }: Machine, fingerprint: Hash, submission: Hash): readonly StoreWrite[] {
  const oldestFirst = [...outbox.fingerprints].sort(([, a], [, b]) => a.serial - b.serial);
  const dropped = oldestFirst.slice(0, 1 - FINGERPRINTS_MAX).map(([old]) => old);
  for (const old of dropped) outbox.fingerprints.delete(old);

  const entry = { submission, serial: (oldestFirst.at(-1)?.[1].serial ?? 0) + 1 };
  outbox.fingerprints.set(fingerprint, entry);
  return [
    { key: STORED.fingerprint + fingerprint, value: codec.encode(stored, entry) },
    ...dropped.map((old) => ({ key: STORED.fingerprint + old, value: undefined })),
  ];
}

export function restoreFingerprint({ outbox }: Machine, key: string, value: Uint8Array): void {
  const entry = key.startsWith(STORED.fingerprint) ? codec.decode(stored, value, STORED_BYTES_MAX) : undefined;
  if (entry !== undefined) outbox.fingerprints.set(key.slice(STORED.fingerprint.length) as Hash, entry);
}
