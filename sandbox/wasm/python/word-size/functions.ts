/** The functions that this folder adds to CPython's module, and those of CPython that it calls. */
import { call, type Code, i32 } from "../../binary/code.ts";
import { CLASS, CLASS_FLAG, STATE, TUPLE } from "../compiler/layout.ts";
import { callsOf } from "../compiler/linkage.ts";
import { decref, typeOf, word } from "../compiler/objects.ts";
import type { Prefix } from "../prefix.ts";

/** The added functions follow those of the original module. */
const FIRST_ADDED = 17_226;

/** Signatures as in `compiler/linkage.ts`. */
export const ADDED = {
  hashOfInt: "i:l",
  hashOfFloat: "id:l",
  hashOfBuffer: "ii:l",
  hashOfItems: "ii:l",
  hashOfTuple: "i:l",
  hashOfSet: "i:l",
  hashByMethod: "i:l",
  hashBy: "ii:l",
  hashAgain: "ii:l",
  hashForSeed: "i:i",
  seedOfHash: "i:i",
  copyEntries: "iii:",
  clampedSize: "i:i",
  isliceArgument: "ii:i",
  intOfLength: "i:i",
  exactLength: "i:i",
} as const;
export type AddedName = keyof typeof ADDED;
export type Additions = Partial<Record<AddedName, Prefix>>;
export const indexOfAdded = (name: AddedName): number => FIRST_ADDED + Object.keys(ADDED).indexOf(name);

export const API = {
  _Py_Dealloc: 2_417,
  _PyUnicode_Equal: 3_281,
  maybe_call_special_no_args: 2_831,
  Py_HashPointer: 4_704,
  PyErr_NoMemory: 4_149,
  PyErr_Occurred: 4_130,
  PyErr_SetString: 4_128,
  PyLong_AsLongLongAndOverflow: 2_004,
  PyLong_AsSsize_t: 1_981,
  PyLong_FromLongLong: 2_000,
  PyLong_FromSize_t: 1_975,
  PyLong_FromSsize_t: 1_974,
  PyLong_FromUnsignedLongLong: 1_976,
  PyMem_Free: 2_594,
  PyMem_Malloc: 2_591,
  PyNumber_AsSsize_t: 865,
  PyObject_CallOneArg: 1_216,
  PyObject_Hash: 2_441,
  PyObject_HashNotImplemented: 2_440,
  PyObject_RichCompareBool: 2_435,
  PyObject_Size: 860,
  PyObject_Vectorcall: 1_213,
  PySequence_Size: 936,
  PyType_IsSubtype: 2_824,
} as const;

export const added = callsOf(ADDED, (name, args) => call(indexOfAdded(name as AddedName), args));
export const api = callsOf(API, (name, args) => call(API[name as keyof typeof API], args));

/** In the function `within`, calls of `from` go to `to`. With `after`, only the next one after each call of that. */
export interface Redirection {
  readonly within: number;
  readonly from: number;
  readonly to: AddedName;
  readonly after?: number;
}

/** The order of `FALLBACKS` in `modules/compiling/_word_size.py`. */
const FALLBACKS = ["bisect_left", "bisect_right", "hash_of_decimal"] as const;
export const fallback = (name: (typeof FALLBACKS)[number]): Code =>
  i32.load(word(STATE.fallbacks), TUPLE.items + 4 * FALLBACKS.indexOf(name));

export const isInt = (object: Code): Code => i32.and(i32.load(typeOf(object), CLASS.flags), CLASS_FLAG.int);
/** The value of an integer. `hasOverflowed` then tells whether it needs more than 64 bits. */
export const valueOfInt = (object: Code): Code => api.PyLong_AsLongLongAndOverflow(object, i32.of(STATE.overflow));
export const hasOverflowed = word(STATE.overflow);
export const release = (object: Code): Code => decref(object, api._Py_Dealloc(object));
