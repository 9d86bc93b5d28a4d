/**
 * Atomic file writes: a crash, a kill or a full disk at any byte leaves either the old file or the new one.
 *
 * ```ts
 * await writeAtomic(file, text, { mode: 0o600 });
 * await replaceFile(partial, file); // after its bytes were synced
 * ```
 */
export { move, replaceFile, type WriteOptions, writeAll, writeAtomic } from "./atomic.ts";
export { BROKER_VARIABLE, expectFiles, type FilePart, readPart, serveFiles } from "./broker.ts";
export { allowWrites, writeIn } from "./folder-writes.ts";
export { KnownHashes } from "./known-hashes.ts";
export { attempt, exists, ifMissing, ifUnreadable, isFile, isFolder, statOf } from "./missing.ts";
export {
  decodeState,
  encodeState,
  FENCED_VERSION,
  readStateText,
  SPARE,
  type StateFile,
  stateFile,
} from "./state-file.ts";
export { replaceFileNow, replaceFileSync } from "./sync.ts";
