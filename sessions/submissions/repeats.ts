/**
 * Recognizes a `submit` that is repeated because its reply was lost, also after a restart.
 *
 * A fingerprint is a hash that identifies the client's request. The outbox, which holds this node's submissions, maps
 * the latest fingerprints to the submissions that they made. `serial` rises with each, so the oldest can be dropped.
 */
import { codec, type Hash, STORED, type StoreWrite } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";

/** A client repeats a request as soon as it is connected again, long before this many others have been made. */
export const FINGERPRINTS_MAX = 256;

const storedEntry = codec.struct({ submission: codec.hash, serial: codec.integer(0, Number.MAX_SAFE_INTEGER) });
const STORED_BYTES_MAX = 128;

/** Remembers a new fingerprint. Returns the writes, which must be stored together with the submission. */
export function noteFingerprint({ outbox }: Machine, fingerprint: Hash, submission: Hash): readonly StoreWrite[] {
  const oldestFirst = [...outbox.fingerprints].sort(([, a], [, b]) => a.serial - b.serial);
  // The negative end keeps the newest entries, and leaves room for one more.
  const dropped = oldestFirst.slice(0, 1 - FINGERPRINTS_MAX).map(([oldFingerprint]) => oldFingerprint);
  for (const oldFingerprint of dropped) outbox.fingerprints.delete(oldFingerprint);

  const entry = { submission, serial: (oldestFirst.at(-1)?.[1].serial ?? 0) + 1 };
  outbox.fingerprints.set(fingerprint, entry);
  return [
    { key: STORED.fingerprint + fingerprint, value: codec.encode(storedEntry, entry) },
    ...dropped.map((oldFingerprint) => ({ key: STORED.fingerprint + oldFingerprint, value: undefined })),
  ];
}

export function restoreFingerprint({ outbox }: Machine, key: string, value: Uint8Array): void {
  const entry = key.startsWith(STORED.fingerprint) ? codec.decode(storedEntry, value, STORED_BYTES_MAX) : undefined;
  if (entry !== undefined) outbox.fingerprints.set(key.slice(STORED.fingerprint.length) as Hash, entry);
}
