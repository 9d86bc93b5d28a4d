/** Translates a library or a tool, runs its boot method, and keeps the memory that results. */
import type { RunInput } from "../../engine.ts";
import { type CostTable, meterModule } from "../meter/index.ts";
import { ACCESS } from "./classes/class-file.ts";
import { OBJECT, PRIMITIVES, STRING } from "./classes/descriptors.ts";
import { Patterns } from "./classes/patterns.ts";
import { intrinsicOf } from "./code/intrinsics.ts";
import { ModuleWriter } from "./code/module-writer.ts";

import type { Unit } from "./code/unit.ts";
import { DEFAULT_COST_TABLE, JVM_METER_OPTIONS } from "./costs.ts";
import { ifAvailable } from "./errors.ts";
import { encodeImage, IMAGE_VERSION, type Links, linksOf } from "./image.ts";
import { bootImage, HOST_CLASSES, type HostFunctions } from "./instance.ts";
import { DATA_START } from "./layout.ts";
import { Bootstraps } from "./link/bootstraps.ts";
import { Dispatch } from "./link/dispatch.ts";
import { Functions } from "./link/functions.ts";
import { type ClassSource, Library } from "./link/library.ts";
import { CLASS, HEAP, Loader, SUPPORT, VM } from "./link/loader.ts";
import type { Method } from "./link/model.ts";
import { Reachability } from "./link/reachability.ts";
import { exportClass, reflectClass } from "./link/roots.ts";
import { StaticData } from "./link/static-data.ts";

/** The lists are patterns, as `classes/patterns.ts` describes them. */
export interface ImageRecipe {
  readonly classPath: ClassSource;
  /** A static method without parameters that runs once, now: `dikast/rt/Launcher#boot`. */
  readonly boot: string;
  /** The same kind of method, which each run starts with. */
  readonly entry: string;
  /** These methods throw an error which says that they are not available. */
  readonly cut?: readonly string[];
  /** These methods do nothing and return zero or null. */
  readonly empty?: readonly string[];
  /** These methods are kept, and their classes list their members. */
  readonly reflected?: readonly string[];
  /** What submissions may use. An image without this list is a tool, which runs on its own. */
  readonly exported?: readonly string[];
  /** These methods are made fast rather than small. */
  readonly hot?: readonly string[];
  /** The classes that the prefixes of `exported` and `reflected` are matched against. */
  readonly classNames?: readonly string[];
  /** The prices of a library, and of the submissions that are linked to it. */
  readonly costs?: CostTable;
  readonly host?: HostFunctions;
  readonly bootInput?: RunInput;
  /** For debugging: functions have names, and the host sees where each exception was thrown. */
  readonly names?: boolean;
}

export interface BuiltImage {
  readonly image: Uint8Array;
  /** The class files that translating a submission may read. */
  readonly classes: readonly string[];
  readonly report: {
    readonly methods: number;
    /** What reachable code would need, with the first method that needs it. */
    readonly unavailable: readonly string[];
    /** The chain of methods that made `java/util/Timer.cancel` reachable. A prefix is enough. */
    why(method: string): string[];
  };
}

const DATA_BYTES_MAX = 256 * 1024 * 1024;
// prettier-ignore
const HOT_BY_DEFAULT = [
  "dikast/vm/*",
  "java/math/*",
  "java/lang/String",
  "java/lang/StringLatin1",
  "java/lang/AbstractStringBuilder",
  "java/lang/StringBuilder",
  "java/lang/Integer",
  "java/lang/Long",
  "java/lang/Math",
  "java/lang/Character",
  "java/util/HashMap",
  "java/util/ArrayList",
  "java/util/LinkedHashMap",
  "java/util/HashSet",
];
// prettier-ignore
const HOT_IN_LIBRARIES = [
  "java/util/*",
  "!java/util/concurrent/*",
  "!java/util/Formatter",
  "!java/util/Collections",
  "!java/util/Calendar",
  "java/lang/Double",
  "java/lang/FdLibm",
  "java/io/BufferedReader",
  "java/io/BufferedInputStream",
  "java/io/StreamTokenizer",
  "java/io/BufferedWriter",
  "java/io/PrintWriter",
  "java/io/PrintStream",
  "dikast/*",
];

export function buildImage(recipe: ImageRecipe): BuiltImage {
  const library = new Library(recipe.classPath);
  const loader = new Loader({
    find: (name) => library.file(name),
    cut: new Patterns(recipe.cut),
    empty: new Patterns(recipe.empty),
  });
  const bootstraps = new Bootstraps(loader);
  const reachability = new Reachability({
    loader,
    bootstraps,
    isIntrinsic: (method) => intrinsicOf(method) !== undefined,
  });
  const [boot, entry] = [recipe.boot, recipe.entry].map((name) => {
    const [className = "", methodName = ""] = name.split("#");
    return loader.helper(methodName, className);
  }) as [Method, Method];
  const helpers = [SUPPORT, HEAP]
    .flatMap((name) => [...loader.load(name).methods.values()])
    .filter((each) => each.is(ACCESS.static));
  const onThrow = recipe.names === true ? loader.helper("thrown", VM) : undefined;
  for (const method of [...helpers, boot, entry, onThrow]) reachability.reach(method);
  for (const { owner } of [boot, entry]) reachability.initialize(owner);
  findReachable(recipe, loader, reachability);

  const unit = unitOf(recipe, { loader, bootstraps, onThrow }, reachability);
  const { functions, data } = unit;
  for (const key of Object.keys(PRIMITIVES)) data.recordOf(loader.load(key === "V" ? "#V" : `[${key}`));
  data.recordOf(loader.load(`[L${OBJECT};`));
  for (const type of loader.classes.values()) if (type.reflection !== undefined) data.recordOf(type);
  functions.indexOf(loader.helper("start"));
  const starts = [boot, entry].map((method) => ({
    record: data.recordOf(method.owner),
    entry: functions.tableIndexOf(method),
  }));
  if (unit.role === "library") keepForSubmissions(unit, reachability, helpers);
  const writer = new ModuleWriter(unit, Infinity);
  const lists = data.finish();

  const names = recipe.names === true;
  const snapshot = bootImage({ ...recipe, module: writer.module(() => false, names), data: data.bytes, lists, starts });
  const words = new DataView(snapshot.data.buffer, snapshot.data.byteOffset);
  const module = writer.module((flag) => words.getInt32(flag - DATA_START, true) !== 0, names);
  const metered = meterModule(module, {
    ...JVM_METER_OPTIONS,
    costs: recipe.costs ?? DEFAULT_COST_TABLE,
    caches: unit.role === "library",
    copies: false,
  });
  const header = {
    version: IMAGE_VERSION,
    costs: recipe.costs,
    entry: entry.tableIndex,
    tableEnd: functions.tableStart + functions.table.length,
  };
  return {
    image: encodeImage(
      header,
      { ...snapshot, module: metered.bytes },
      unit.role === "library" ? linksFor(recipe, unit) : undefined,
    ),
    classes: library.used.toSorted(),
    report: reportOf(reachability, functions),
  };
}

function findReachable(recipe: ImageRecipe, loader: Loader, reachability: Reachability): void {
  // Constants are instances of these, and one array class stands for all of them.
  for (const name of [STRING, CLASS, `[L${OBJECT};`]) reachability.instantiate(loader.load(name));
  for (const [list, keep] of [
    [recipe.exported, exportClass],
    [recipe.reflected, reflectClass],
  ] as const) {
    const patterns = new Patterns(list);
    for (const name of patterns.classesAmong(recipe.classNames ?? [])) {
      const type = ifAvailable(() => loader.load(name));
      if (type !== undefined) keep(type, patterns, reachability);
    }
  }
  reachability.complete();
}

function unitOf(
  recipe: ImageRecipe,
  parts: Pick<Unit, "loader" | "bootstraps" | "onThrow">,
  reachability: Reachability,
): Unit {
  const { loader } = parts;
  const role = recipe.exported === undefined ? "tool" : "library";
  const dispatch = new Dispatch();
  dispatch.assign(loader.classes.values(), role === "library");
  const imports = reachability.methods.filter(
    (method) => method.is(ACCESS.native) && HOST_CLASSES.includes(method.owner.name),
  );
  // Entry 0 stays empty, so that a call through a zero traps.
  const functions = new Functions(imports, 1);
  const data = new StaticData({
    start: DATA_START,
    bytesMax: DATA_BYTES_MAX,
    loader,
    dispatch,
    functions,
    image: undefined,
  });
  const hot = new Patterns([...HOT_BY_DEFAULT, ...(role === "library" ? HOT_IN_LIBRARIES : []), ...(recipe.hot ?? [])]);
  const isHot = ({ owner, name }: Method): boolean => name !== "<clinit>" && hot.hasMethod(owner.name, name);
  return { ...parts, role, dispatch, functions, data, image: undefined, mainClass: undefined, frameBytesMin: 0, isHot };
}

/** Gives an address or a table entry to all that a submission can name, itself or through code that it inlines. */
function keepForSubmissions(
  { loader, functions, data }: Unit,
  reachability: Reachability,
  helpers: readonly Method[],
): void {
  for (const method of helpers) functions.tableIndexOf(method);
  for (const method of reachability.methods)
    if (method.exported || reachability.calledByShort.has(method)) functions.tableIndexOf(method);
  for (const type of loader.classes.values()) {
    if (type.exported || type.instantiated) data.recordOf(type);
    if (!type.exported) continue;
    for (const field of type.fields.values()) if (field.isStatic && field.constant === undefined) data.addressOf(field);
  }
}

function linksFor({ cut = [], empty = [] }: ImageRecipe, { loader, data, dispatch }: Unit): Links {
  const named = [...loader.classes.values()].filter((type) => !type.name.includes("$$Lambda."));
  return {
    classes: named.map((type) => [type.name, linksOf(type)]),
    strings: [...data.strings],
    columns: [...dispatch.columns.methods],
    columnCount: dispatch.columns.count,
    cut,
    empty,
  };
}

function reportOf({ methods, unavailable }: Reachability, functions: Functions): BuiltImage["report"] {
  const withoutCode = functions.methods.slice(functions.importCount).filter((method) => method.code === undefined);
  return {
    methods: functions.methods.length,
    unavailable: [
      ...[...unavailable].map(([message, method]) => `${message} (${method.fullName})`),
      ...withoutCode.map(
        (each) => `${each.fullName} is ${each.is(ACCESS.native) ? "native" : "cut"} (${each.reachedFrom?.fullName})`,
      ),
    ].toSorted(),
    why: (name) => {
      const chain: string[] = [];
      for (let at = methods.find((each) => each.fullName.startsWith(name)); at !== undefined; at = at.reachedFrom)
        chain.push(at.fullName);
      return chain;
    },
  };
}
