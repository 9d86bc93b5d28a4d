/**
 * What compiled code can call, and the modules that hold it. CPython's functions and the host's are imported. The
 * runtime's helpers and all compiled code are entries of a table of their own, where calls pass the fuel in registers.
 */
import {
  Assembler,
  exportEntry,
  FUNCREF,
  functionType,
  importEntry,
  limits,
  tableSegment,
  vector,
} from "../../binary/assembler.ts";
import { call, callIndirect, type Code, END, F64, i32, I32, I64, type ValueType } from "../../binary/code.ts";
import { TABLE_ENTRIES } from "./layout.ts";

/** A signature is the parameters, a colon and the result: `i` for i32, `l` for i64 and `d` for f64. */
const IMPORTS = {
  _Py_Dealloc: "i:",
  _Py_HandlePending: "i:i",
  _PyEval_EvalFrameDefault: "iii:i",
  _PyEval_FrameClearAndPop: "ii:",
  _PyEval_UnpackIterableStackRef: "iiiii:i",
  _PyEvalFramePushAndInit: "iiiiiii:i",
  _PyFunction_SetVersion: "ii:",
  _PyGen_SetStopIterationValue: "i:i",
  _PyList_AppendTakeRefListResize: "ii:i",
  _PyList_Extend: "ii:i",
  _PyTuple_FromStackRefStealOnSuccess: "ii:i",
  _PyUnicode_Equal: "ii:i",
  _PyUnicode_JoinArray: "iii:i",
  PyCell_New: "i:i",
  PyDict_New: ":i",
  PyDict_SetItem: "iii:i",
  PyErr_Clear: ":",
  PyFunction_New: "ii:i",
  PyIter_NextItem: "ii:i",
  PyList_AsTuple: "i:i",
  PyList_New: "i:i",
  PyMem_Realloc: "ii:i",
  PyNumber_Invert: "i:i",
  PyNumber_Negative: "i:i",
  PyObject_Call: "iii:i",
  PyObject_DelItem: "ii:i",
  PyObject_Format: "ii:i",
  PyObject_Free: "i:",
  PyObject_GetAttr: "ii:i",
  PyObject_GetItem: "ii:i",
  PyObject_GetIter: "i:i",
  PyObject_IsTrue: "i:i",
  PyObject_Malloc: "i:i",
  PyObject_RichCompare: "iii:i",
  PyObject_SetAttr: "iii:i",
  PyObject_SetItem: "iii:i",
  PyObject_Vectorcall: "iiii:i",
  PySequence_Contains: "ii:i",
  PySet_Add: "ii:i",
  PySet_New: "i:i",
  PySlice_New: "iii:i",
  PyType_GenericAlloc: "ii:i",
  PyUnicode_Append: "ii:",
  PyUnicode_Compare: "ii:i",
  /** Calls the C function at a pointer with up to three arguments (`patches.ts`). */
  callPointer: "iiii:i",
} as const;
export const CPYTHON_FUNCTIONS: readonly string[] = Object.keys(IMPORTS);

/** See `Session`. */
const HOST_CALLS = {
  hot: "ii:",
  record: "iii:",
  exited: "ii:",
  relink: "i:i",
  sawIdentity: ":",
  sawLocals: "i:",
} as const;
export type HostCalls = Readonly<Record<keyof typeof HOST_CALLS, (a: number, b: number, c: number) => unknown>>;

/** The files of `runtime/` describe them. */
const HELPERS = {
  newInt: "l:i",
  sharedInt: "l:i",
  newFloat: "d:i",
  intValue: "i:l",
  storeInt: "il:i",
  storeIntVariable: "ili:",
  storeFloat: "idi:i",
  newTuple: "ii:i",
  destroy: "i:i",
  destroyNow: "i:",
  addInfinite: "ll:l",
  compare: "ii:i",
  powerModulo: "lll:l",
  multiplyModulo: "lll:l",
  longValue: "i:l",
  newLong: "ll:i",
  multiplyHigh: "ll:l",
  longQuotient: "lll:l",
  longRemainder: "lll:l",
  gcd: "ll:l",
  findInDict: "il:i",
  findInSet: "il:i",
  findInSequence: "ii:i",
  popLast: "i:i",
  heapPush: "ii:i",
  heapPop: "i:i",
  rangeIterator: "iii:i",
  sequenceIterator: "i:i",
  dropIterator: "i:i",
  appendText: "iii:",
  leave: "iii:",
  popFrame: "i:",
  interpret: "ii:l",
  relink: "i:i",
  finishFrame: "i:i",
  watchIdentity: "ii:",
  parseInts: "ii:i",
} as const;
export type HelperName = keyof typeof HELPERS;
export const HELPER_NAMES = Object.keys(HELPERS) as readonly HelperName[];
export const signatureOfHelper = (name: HelperName): string => HELPERS[name];

/** Compiled code takes its frame and the stack that it may use. `runtime/frames.ts` describes the result. */
export const UNIT_SIGNATURE = "ii:l";
const IMPORTED: Readonly<Record<string, string>> = { ...IMPORTS, ...HOST_CALLS };
const IMPORTED_NAMES = Object.keys(IMPORTED);
const SIGNATURES = [...new Set([UNIT_SIGNATURE, ":", ...Object.values(IMPORTED), ...Object.values(HELPERS)])];
const VALUE_TYPES: Readonly<Record<string, ValueType>> = { i: I32, l: I64, d: F64 };

type Calls<Table> = Readonly<Record<keyof Table, (...args: readonly Code[]) => Code>>;

export function callsOf<Table extends object>(
  table: Table,
  make: (name: string, args: readonly Code[]) => Code,
): Calls<Table> {
  const entries = Object.keys(table).map((name) => [name, (...args: readonly Code[]) => make(name, args)]);
  return Object.fromEntries(entries) as Calls<Table>;
}

const imported = (name: string, args: readonly Code[]): Code => call(IMPORTED_NAMES.indexOf(name), args);
export const cpython = callsOf(IMPORTS, imported);
export const session = callsOf(HOST_CALLS, imported);
/** Calls of helpers from compiled code. */
export const helper = callsOf(HELPERS, (name, args) =>
  callIndirect(SIGNATURES.indexOf(HELPERS[name as HelperName]), i32.of(HELPER_NAMES.indexOf(name as HelperName)), args),
);
/** Calls of a module's own functions, which in the runtime are the helpers. */
export const callOwn = (index: number, ...args: readonly Code[]): Code => call(IMPORTED_NAMES.length + index, args);
export const own = callsOf(HELPERS, (name, args) => callOwn(HELPER_NAMES.indexOf(name as HelperName), args));
export const callUnit = (entry: Code, frame: Code, depth: Code): Code => callIndirect(0, entry, frame, depth);

export interface FunctionCode {
  readonly signature: string;
  readonly locals: readonly ValueType[];
  readonly body: Code;
  /** A function without this name goes into the table. Those come first. */
  readonly exportedAs?: string;
}

/** All imports come from a module of this name. */
export const IMPORT_MODULE = "python";

export const valueTypes = (letters: string): number[] => Array.from(letters, (letter) => VALUE_TYPES[letter]!);

/** @param firstEntry where the functions go in the table. */
export function writeModule(functions: readonly FunctionCode[], firstEntry: number): Uint8Array {
  const indexed = functions.map((each, i) => ({ ...each, index: IMPORTED_NAMES.length + i }));
  const entries = indexed.filter(({ exportedAs }) => exportedAs === undefined).map(({ index }) => index);
  const assembler = new Assembler().set({
    type: SIGNATURES.map((signature) => functionType(...signature.split(":").map(valueTypes))),
    import: [
      ...IMPORTED_NAMES.map((name) =>
        importEntry(IMPORT_MODULE, name, "function", SIGNATURES.indexOf(IMPORTED[name]!)),
      ),
      importEntry(IMPORT_MODULE, "memory", "memory", limits(1)),
      importEntry(IMPORT_MODULE, "table", "table", [FUNCREF, limits(TABLE_ENTRIES, TABLE_ENTRIES)]),
    ],
    function: functions.map(({ signature }) => SIGNATURES.indexOf(signature)),
    export: indexed.flatMap(({ exportedAs: name, index }) => (name ? [exportEntry(name, "function", index)] : [])),
    element: [tableSegment(firstEntry, entries)],
    code: functions.map(({ locals, body }) => [vector(locals.map((type) => [1, type])), body, END]),
  });
  return assembler.finish();
}
