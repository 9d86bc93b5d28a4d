/** Turns the logs that tests make into archives, and reads archives and exports back. */
import { Readable } from "node:stream";
import { readArchive, recordsOf, writeArchive } from "../../../src/archive/index.ts";
import { MemoryStore } from "../../support/memory-store.ts";

/** `changes` replace records, or remove them if their value is undefined. */
export function storeOf({ writes }, changes = {}) {
  const store = new MemoryStore();
  void store.write([...writes, ...Object.entries(changes).map(([key, value]) => ({ key, value }))]);
  return store;
}

export async function recordsIn(store, source = {}, parts = {}) {
  return await Array.fromAsync(recordsOf({ store, ...source }, { sources: true, bundles: false, ...parts }));
}

export async function archiveOf(records) {
  return Buffer.concat(await Array.fromAsync(writeArchive(records)));
}

export async function readRecords(...parts) {
  return await Array.fromAsync(readArchive(Readable.from(parts)));
}
