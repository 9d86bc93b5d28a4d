/** What is in the Go pack, and how the recipe makes it from Go's archives. */
import { METER_VERSION, meterModule } from "../meter/index.ts";
import { CHECK_COST, GO_COST_TABLE } from "./costs.ts";
import { linkLibrary, linkProgram, type Release } from "./link/linker.ts";
import { encodeSegments } from "./link/memory.ts";
import { exportDataOf } from "./link/object-file.ts";
import { asLibrary } from "./link/wasm-module.ts";

/** A pack of another format lacks the files. Its library is metered already, so the meter's version counts too. */
const FORMAT = `format-1.${METER_VERSION}`;

/** The meter must not copy a function into itself: the copy could not be resumed. */
const METERING = { costs: GO_COST_TABLE, managed: { unlikelyBranchCost: CHECK_COST, findsLoads: true }, copies: false };

export const PACK_FILE = {
  compiler: `${FORMAT}/compiler.wasm`,
  compilerMemory: `${FORMAT}/compiler.memory`,
  library: `${FORMAT}/library.wasm`,
  libraryMemory: `${FORMAT}/library.memory`,
  libraryIndex: `${FORMAT}/library.json`,
  /** The folder with the export data of each package that a program may import. */
  packages: `${FORMAT}/packages/`,
} as const;

export function compilerFiles(archives: ReadonlyMap<string, Uint8Array>, release: Release): [string, Uint8Array][] {
  const { module, segments } = linkProgram(archives, release);
  return [
    [PACK_FILE.compiler, meterModule(module, { ...METERING, caches: false }).bytes],
    [PACK_FILE.compilerMemory, encodeSegments(segments)],
  ];
}

export function libraryFiles(archives: ReadonlyMap<string, Uint8Array>, release: Release): [string, Uint8Array][] {
  const { module, segments, index } = linkLibrary(archives, release);
  const importable = [...archives].filter(([name]) => !/(^|\/)(internal|vendor)(\/|$)/.test(name));
  return [
    [PACK_FILE.library, asLibrary(meterGo(module))],
    [PACK_FILE.libraryMemory, encodeSegments(segments)],
    [PACK_FILE.libraryIndex, Buffer.from(JSON.stringify(index))],
    ...importable.map(([name, archive]): [string, Uint8Array] => [PACK_FILE.packages + name, exportDataOf(archive)]),
  ];
}

export function meterGo(module: Uint8Array): Uint8Array {
  return meterModule(module, METERING).bytes;
}
