/** The sandbox's host, as `host.ts` describes it. A bundle for browsers has `sandbox/browser/host.ts` in its place. */
export { openPack } from "../../packs/format.ts";
export type { PackedFile } from "./host.ts";
export { readCached, writeCached } from "./node/cache.ts";
export { compilerFile } from "./node/compiler-files.ts";
export {
  callEngineInternal,
  createSha256,
  engineFlags,
  engineIdentity,
  exposeCollector,
  isZero,
  later,
  residentBytes,
  setEngineFlag,
} from "./node/engine.ts";
export { installedArchive, installedFile, installedFolder, installedScript } from "./node/installation.ts";
export { derived } from "./node/recording.ts";
export { readTaskFile } from "./node/task-files.ts";
