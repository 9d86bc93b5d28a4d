/**
 * Metered and compiled modules by content, so that the tests of one task (and the next task's) share one compilation.
 */
import { fixedPrices, NULL_BYTES } from "../clang/index.ts";
import { meterModule, type MeterOptions } from "../meter/index.ts";
import { PreparedModule } from "./prepared-module.ts";
import { safeAccesses } from "./safe-accesses.ts";
import { createSha256 } from "../host/index.ts";

/** Compiled code takes several times the module's size; these bound it to some hundred MiB. */
const MODULES_MAX = 32;
const MODULE_BYTES_MAX = 48 * 1024 * 1024;

/** After this many modules V8 has optimized the meter. The first ones take six times as long. */
const WARMING_ROUNDS = 10;

export function programMeterOptions(): MeterOptions {
  return { fixedPrices: fixedPrices(), nullBytes: NULL_BYTES, safeAccesses };
}

/** Warms up the meter with an ordinary module before a user waits for it. */
export function warmMeter(bytes: Uint8Array): void {
  for (let round = 0; round < WARMING_ROUNDS; round++) meterModule(bytes, programMeterOptions());
}

export class ModuleCache {
  /** An LRU cache. */
  readonly #byHash = new Map<string, { readonly prepared: PreparedModule; readonly sizeBytes: number }>();
  readonly #hashes = new WeakMap<Uint8Array, string>();
  #sizeBytes = 0;

  /** @param prepays as in `MeterOptions`. @throws MeterError for a module that must not run. */
  get(bytes: Uint8Array, prepays = true): PreparedModule {
    let hash = this.#hashes.get(bytes);
    if (hash === undefined) {
      hash = createSha256().update(bytes).digest("hex");
      this.#hashes.set(bytes, hash);
    }
    if (!prepays) hash += " by iteration";
    const known = this.#byHash.get(hash);
    if (known !== undefined) {
      this.#byHash.delete(hash);
      this.#byHash.set(hash, known);
      return known.prepared;
    }
    const metered = meterModule(bytes, { ...programMeterOptions(), prepays });
    const prepared = new PreparedModule(metered);
    this.#byHash.set(hash, { prepared, sizeBytes: metered.bytes.length });
    this.#sizeBytes += metered.bytes.length;
    for (const [oldest, entry] of this.#byHash) {
      if (this.#byHash.size <= MODULES_MAX && this.#sizeBytes <= MODULE_BYTES_MAX) break;
      if (oldest === hash) break;
      this.#byHash.delete(oldest);
      this.#sizeBytes -= entry.sizeBytes;
    }
    return prepared;
  }
}
