/**
 * The meter: rewrites a WebAssembly module so that it counts what it costs and stops at its limits.
 *
 * @example
 * const { bytes } = meterModule(original);
 * const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes), imports);
 * exports[METER_EXPORT.fuel].value = 1_000_000n;
 * exports[METER_EXPORT.stack].value = 1_048_576n;
 * exports[METER_EXPORT.pagesMax].value = 4096;
 * exports._start(); // traps when the fuel is gone
 * const cost = 1_000_000n - exports[METER_EXPORT.fuel].value;
 */
export {
  C_COST_TABLE,
  COST_CLASSES,
  COST_PER_VIRTUAL_MS,
  COST_TABLE,
  COST_TABLE_VERSION,
  type CostClass,
  type CostTable,
  FREE_COST_TABLE,
  INTERPRETER_COST_TABLE,
  PYTHON_COST_TABLE,
} from "./cost-table.ts";
export { FIRST_ALARM } from "./branch-model.ts";
export { STOP } from "./snippets.ts";
export { MeterError } from "../binary/errors.ts";
export {
  BRANCH_HINTS,
  type Discount,
  type FixedPrice,
  METER_EXPORT,
  METER_VERSION,
  meterModule,
  type MeteredModule,
  type MeterOptions,
  MODULE_BYTES_MAX,
} from "./meter.ts";
export { lastAtMost } from "./origins.ts";
export { beginProfile, type ProfileOptions, readProfile } from "./profile.ts";
export { FILL_MAP_BYTES, FILLED_PAGE_BYTES } from "./fill-map.ts";
