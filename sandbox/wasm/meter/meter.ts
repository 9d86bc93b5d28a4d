/**
 * Rewrites a WebAssembly module so that it counts its own work, alike on every machine. That count replaces running
 * time.
 *
 * Each instruction has a *cost*, and *fuel* is the cost that a run may still spend. The *host* is the code that runs
 * the module. *Managed* code comes from our own translator of garbage-collected languages. A *profile* splits the cost
 * among *accounts*, for showing where a program spends it. The module's `shape` is its parsed types, imports and
 * sections.
 */
import { FunctionAnalyzer } from "./analysis.ts";
import { COST_TABLE, type CostTable, FREE_COST_TABLE } from "./cost-table.ts";
import { FunctionEmitter } from "./emission.ts";
import type { EmissionContext } from "./emission-context.ts";
import { beyondBound, malformed, unsupported } from "../binary/errors.ts";
import type { IdleLoopOptions } from "./idle-loop.ts";
import { inlineRecursion } from "./inlining.ts";
import { type Hints, importsWithModel, importsWithState, type ManagedOptions } from "./managed.ts";
import { type ModuleShape, readModuleShape } from "./module-shape.ts";
import { Origins } from "./origins.ts";
import { type FunctionPlan, PlanBuffer } from "./plan.ts";
import { type ProfileOptions, profilePages, RegionAccounts } from "./profile.ts";
import { EXTERNAL, SECTION, SECTION_ORDER } from "../binary/module.ts";
import { Reader } from "../binary/reader.ts";
import {
  type AddedExport,
  elementSection,
  exportSection,
  globalSection,
  memorySection,
  type Redirect,
  tableSection,
  TypeAdditions,
} from "./sections.ts";
import { Writer } from "../binary/writer.ts";
import { createSha256 } from "../host/index.ts";
import { emissionContext, profileMemory, writeCode } from "./code-section.ts";

export { BRANCH_HINTS } from "./code-section.ts";

/** What the host finds in a metered module's exports, beside the module's own. */
export const METER_EXPORT = {
  /** i64, mutable: cost units left. Negative means out of fuel; the host may charge by lowering it. */
  fuel: "dikast.fuel",
  /** i64, mutable: bytes of call stack left; negative after a trap means that the stack was exhausted. */
  stack: "dikast.stack",
  /** i32, mutable: how many pages memory may have. */
  pagesMax: "dikast.pages-max",
  /** i32, mutable: a `STOP` reason. */
  stop: "dikast.stop",
  /** i64, mutable, if branches are predicted: a host that uses an instance again sets it back to `FIRST_ALARM`. */
  alarm: "dikast.alarm",
  /** The memory, if the module has one, under a name that the module cannot choose. */
  memory: "dikast.memory",
  /** The start function, if any: to be called by the host once fuel is set. */
  start: "dikast.start",
  /** For managed code with a model of caches or branches: their memory. */
  cacheModel: "dikast.cache-model",
  /** With a profile: the memory of its accounts. */
  profile: "dikast.profile",
} as const;

/** Part of the judge profile. Raise it whenever the same module would be counted differently. */
export const METER_VERSION = 11;

/** The magic number and the version, with which every module begins. */
const HEADER_BYTES = 8;
const RESERVED_PREFIX = "dikast.";
/** Room for sixteen times Pyodide's module. It bounds the memory and time of metering. */
export const MODULE_BYTES_MAX = 192 * 1024 * 1024;

/**
 * V8 discards optimized code when a collection finds no instance of a class that it was specialized for. Between two
 * modules that would be the whole meter, making it four times slower. So the last module's analyzer and emitter are
 * kept alive, unless the module is large.
 */
const keptAlive: object[] = [];
const KEPT_MODULE_BYTES_MAX = 1024 * 1024;

/** A trusted function whose every call costs the same, whatever it executes. It must call nothing and always return. */
export interface FixedPrice {
  readonly name: string;
  /** The length and the SHA-256 of its body. */
  readonly bytes: number;
  readonly hash: string;
  readonly cost: number;
}

/** Other prices for the instructions of a trusted module's largest functions. Their callees keep the usual ones. */
export interface Discount {
  readonly bodyBytesMin: number;
  readonly instructions: CostTable["instructions"];
}

export interface MeterOptions {
  readonly fixedPrices?: readonly FixedPrice[];
  readonly discount?: Discount;
  readonly costs?: CostTable;
  /**
   * Charges for cache misses with a cache model (default), and for mispredictions if the table has a price for them.
   * The models start empty with each instance, so turn them off if instances are reused.
   */
  readonly caches?: boolean;
  /** Inlines small recursive functions into themselves (default). */
  readonly copies?: boolean;
  /** Custom sections to keep, by name; the others (names, debug data) are dropped. */
  readonly keepCustomSections?: readonly string[];
  readonly managed?: ManagedOptions;
  /** Reads each `nop` as in managed code, in a trusted module that is otherwise not managed. */
  readonly hints?: Hints;
  /** An access below this address traps (`null-guard.ts`). It applies only to a module whose memory is larger. */
  readonly nullBytes?: number;
  /** Marks the offsets of accesses that need no guard, in the module as it is metered. */
  readonly safeAccesses?: (shape: ModuleShape, nullBytes: number) => Uint8Array;
  /** The address of a map of filled pages (`fill-map.ts`), below `nullBytes`. */
  readonly fillMap?: number;
  /** An access below `nullBytes` also sets `STOP.nullAccess`, which takes more real time. */
  readonly testsNull?: boolean;
  /** Charge counted loops in advance (default). A run that completes costs the same either way. */
  readonly prepays?: boolean;
  /** End a run as soon as it repeats an idle loop (`idle-loop.ts`), unless it has a profile. It costs the same. */
  readonly idleLoops?: IdleLoopOptions;
  /** Adds `origins` to the result, for stack traces. */
  readonly traces?: boolean;
  readonly profile?: ProfileOptions;
}

export interface MeteredModule {
  readonly bytes: Uint8Array;
  /** The memory as the module declares it, in pages of 64 KiB. */
  readonly memory: { readonly minimum: number; readonly maximum: number | undefined } | undefined;
  readonly hasStart: boolean;
  /** With `traces`: maps an offset in `bytes` to that of the original instruction. The meter's functions have none. */
  readonly origins?: Pick<Origins, "starts" | "sourceOf">;
}

/**
 * Rewrites a module so that it counts its cost, its stack and its memory, and stops at the limits that the host sets.
 *
 * The host instantiates the result, sets the globals of `METER_EXPORT`, and calls what it likes; a run out of fuel or
 * stack ends in a trap (`WebAssembly.RuntimeError`), which no code inside of the module can catch.
 * @throws MeterError when the module is invalid or uses what is not allowed (threads, relaxed SIMD, 64-bit memory,
 *   several memories, garbage-collected types, names that start with `dikast.`).
 */
export function meterModule(original: Uint8Array, options: MeterOptions = {}): MeteredModule {
  const { costs = COST_TABLE, discount, managed, profile, testsNull = false, traces = false } = options;
  if (original.length > MODULE_BYTES_MAX) beyondBound("module size");
  const isValid = WebAssembly.validate(original as Uint8Array<ArrayBuffer>);

  const inlined = new Origins();
  const bytes = isValid && (options.copies ?? true) ? inlineRecursion(original, inlined) : original;
  const originalOffset = (offset: number): number => inlined.sourceOf(offset) ?? offset;
  const shape = readModuleShape(bytes);
  if (shape.exportNames.some((name) => name.startsWith(RESERVED_PREFIX))) unsupported("an export with a reserved name");

  const sections = new Map<number, Uint8Array>();
  for (const [id, { start, end }] of shape.sections) sections.set(id, bytes.subarray(start, end));
  const addressTaken = findAddressTaken(shape, sections);
  const exported = managed && findAddressTaken(shape, new Map([...sections].filter(([id]) => id === SECTION.export)));
  const caches = options.caches ?? true;
  // The models' memory must be the second one.
  const predicts = caches && costs.misprediction !== undefined && shape.memory !== undefined;
  const plans = new PlanBuffer();
  plans.looks = predicts;
  const guardsNull = (shape.memory?.minimum ?? 0) * 65_536 > (options.nullBytes ?? Infinity);
  const nullBytes = guardsNull ? options.nullBytes! : 0;
  const safe = nullBytes > 0 ? options.safeAccesses?.(shape, nullBytes) : undefined;
  const accounts = profile && new RegionAccounts((offset) => profile.accountAt(originalOffset(offset)));

  const common = {
    shape,
    plans,
    nullBytes,
    safe,
    fillMap: options.fillMap,
    testsNull,
    accounts,
    predicts,
    prepays: options.prepays ?? profile === undefined,
  };
  const analysis = {
    ...common,
    costs,
    addressTaken: exported ?? addressTaken,
    caches,
    managed,
    hints: options.hints,
    idleLoops: profile === undefined ? options.idleLoops : undefined,
  };

  // The first pass plans each function's charges and edits.
  const analyzer = new FunctionAnalyzer(analysis);
  let freeAnalyzer: FunctionAnalyzer | undefined;
  const functions = analyzeFunctions(shape, (index, start, end) => {
    const price = priceOf(shape.bytes, start, end, options.fixedPrices ?? []);
    if (discount !== undefined && end - start >= discount.bodyBytesMin) {
      const discounted = { ...costs, instructions: discount.instructions };
      return new FunctionAnalyzer({ ...analysis, costs: discounted }).analyze(index, start, end);
    }
    if (price === undefined) return analyzer.analyze(index, start, end);
    freeAnalyzer ??= new FunctionAnalyzer({
      ...common,
      costs: FREE_COST_TABLE,
      addressTaken,
      caches: false,
      predicts: false,
    });
    const plan = freeAnalyzer.analyze(index, start, end);
    plans.regionCosts[plan.entryRegion] = price;
    return plan;
  });

  // This comes after our own parsing, whose messages are clearer than the engine's.
  if (!isValid) malformed("it does not validate");

  // The second pass writes the code.
  const types = new TypeAdditions(shape);
  const marksLoads = managed !== undefined && managed.findsLoads !== true;
  const context = emissionContext({ ...common, costs, functions, types, addressTaken, exported, marksLoads, traces });
  const emitter = new FunctionEmitter(context);
  const code = writeCode(functions, types, context, emitter);
  if (bytes.length <= KEPT_MODULE_BYTES_MAX) keptAlive.splice(0, 2, analyzer, emitter);

  // The other sections get the meter's items. References to an import lead to its wrapper.
  const redirect = (index: number): number =>
    index < shape.importedFunctionCount ? context.indices.firstWrapper + index : index;
  const tables = sections.get(SECTION.table);
  if (tables !== undefined) sections.set(SECTION.table, tableSection(tables));
  // Two modules that work on one memory must also share its model.
  if (plans.looks && managed?.stateFrom !== undefined && !sections.has(SECTION.memory))
    sections.set(
      SECTION.import,
      importsWithModel(sections.get(SECTION.import), managed.stateFrom, METER_EXPORT.cacheModel),
    );
  else if (plans.looks) sections.set(SECTION.memory, memorySection(sections.get(SECTION.memory)));
  if (profile !== undefined)
    sections.set(SECTION.memory, memorySection(sections.get(SECTION.memory), profilePages(profile)));
  sections.set(SECTION.function, code.functionSection);

  const stateNames: string[] = [METER_EXPORT.fuel, METER_EXPORT.stack, METER_EXPORT.pagesMax, METER_EXPORT.stop];
  if (predicts) stateNames.push(METER_EXPORT.alarm);
  if (managed?.stateFrom === undefined)
    sections.set(SECTION.global, globalSection(sections.get(SECTION.global), redirect, predicts));
  else
    sections.set(SECTION.import, importsWithState(sections.get(SECTION.import), shape, managed.stateFrom, stateNames));

  sections.set(SECTION.export, exportSection(sections.get(SECTION.export), addedExports(context, redirect), redirect));
  const elements = sections.get(SECTION.element);
  if (elements !== undefined) sections.set(SECTION.element, elementSection(elements, redirect));
  sections.set(SECTION.code, code.codeSection);
  sections.set(SECTION.type, types.section(sections.get(SECTION.type)));
  sections.delete(SECTION.start);

  const out = new Writer(bytes.length * 2);
  out.raw(bytes.subarray(0, HEADER_BYTES));
  copyCustomSections(out, shape, options.keepCustomSections ?? []);
  const origins = new Origins();
  for (const id of SECTION_ORDER) {
    const content = sections.get(id);
    if (id === SECTION.code) out.section(SECTION.custom, code.hintSection);
    if (content !== undefined) out.section(id, content);
    if (id === SECTION.code) origins.append(code.origins, out.length - code.codeSection.length);
  }

  const sourceOf = (offset: number): number | undefined => {
    const source = origins.sourceOf(offset);
    return source === undefined ? undefined : originalOffset(source);
  };
  return {
    bytes: out.finish(),
    memory: shape.memory && { minimum: shape.memory.minimum, maximum: shape.memory.maximum },
    hasStart: shape.startFunction !== undefined,
    ...(traces ? { origins: { starts: origins.starts, sourceOf } } : {}),
  };
}

function copyCustomSections(out: Writer, shape: ModuleShape, names: readonly string[]): void {
  for (const custom of shape.customSections) {
    if (!names.includes(custom.name)) continue;
    const content = new Writer(custom.content.length + 64);
    content.name(custom.name);
    content.raw(custom.content);
    out.section(SECTION.custom, content.view());
  }
}

/** Marks with 1 the functions that are exported, referenced or started. Analysis adds the targets of tail calls. */
function findAddressTaken(shape: ModuleShape, sections: ReadonlyMap<number, Uint8Array>): Uint8Array {
  const taken = new Uint8Array(shape.functionTypes.length);
  const mark = (index: number): number => {
    if (index >= taken.length) malformed("function index");
    taken[index] = 1;
    return index;
  };
  globalSection(sections.get(SECTION.global), mark);
  exportSection(sections.get(SECTION.export), [], mark);
  const elements = sections.get(SECTION.element);
  if (elements !== undefined) elementSection(elements, mark);
  if (shape.startFunction !== undefined) mark(shape.startFunction);
  return taken;
}

/** The fixed price of the function body at `[start, end)`, if it has one. Only a body of the right length is hashed. */
function priceOf(module: Uint8Array, start: number, end: number, prices: readonly FixedPrice[]): number | undefined {
  if (!prices.some(({ bytes }) => bytes === end - start)) return undefined;
  const bodyHash = createSha256().update(module.subarray(start, end)).digest("hex");
  return prices.find(({ hash }) => hash === bodyHash)?.cost;
}

function analyzeFunctions(
  shape: ModuleShape,
  analyze: (functionIndex: number, start: number, end: number) => FunctionPlan,
): FunctionPlan[] {
  const section = shape.sections.get(SECTION.code);
  const defined = shape.functionTypes.length - shape.importedFunctionCount;
  if (section === undefined) {
    if (defined !== 0) malformed("functions without code");
    return [];
  }

  const reader = new Reader(shape.bytes, section.start, section.end);
  if (reader.count() !== defined) malformed("functions and bodies differ in number");
  const functions: FunctionPlan[] = [];
  for (let i = 0; i < defined; i++) {
    const size = reader.u32();
    const start = reader.offset;
    reader.skip(size);
    functions.push(analyze(shape.importedFunctionCount + i, start, reader.offset));
  }
  return functions;
}

function addedExports(context: EmissionContext, redirect: Redirect): readonly AddedExport[] {
  const { shape, indices, plans, managed, profile } = context;
  const added: AddedExport[] = [
    { name: METER_EXPORT.fuel, kind: EXTERNAL.global, index: indices.fuelGlobal },
    { name: METER_EXPORT.stack, kind: EXTERNAL.global, index: indices.stackGlobal },
    { name: METER_EXPORT.pagesMax, kind: EXTERNAL.global, index: indices.pagesMaxGlobal },
    { name: METER_EXPORT.stop, kind: EXTERNAL.global, index: indices.stopGlobal },
  ];
  if (context.predicts) added.push({ name: METER_EXPORT.alarm, kind: EXTERNAL.global, index: indices.alarmGlobal });
  if (shape.memory !== undefined) added.push({ name: METER_EXPORT.memory, kind: EXTERNAL.memory, index: 0 });
  if (managed && plans.looks) added.push({ name: METER_EXPORT.cacheModel, kind: EXTERNAL.memory, index: 1 });
  if (profile !== undefined)
    added.push({ name: METER_EXPORT.profile, kind: EXTERNAL.memory, index: profileMemory(plans) });
  if (shape.startFunction !== undefined)
    added.push({ name: METER_EXPORT.start, kind: EXTERNAL.function, index: redirect(shape.startFunction) });
  return added;
}
