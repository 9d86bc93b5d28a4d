/**
 * What the judge and the generated graders agree on. Graders are stored in packed contests and archives, so none of it
 * may change.
 *
 * A grader reads the number of bytes that follow, and then the arguments. Numbers are little-endian: an int has 4
 * bytes, a long and a float 8, and a bool 1. A string is the length of its UTF-8 and those bytes, and a list is its
 * length and its elements. A char is a string. A tuple and a linked list are lists, an optional value is a list of at
 * most one, and a tree is a list of optional ints, level by level. A map is its size, and each key with its value.
 * A linked list or tree may have the complement of its length, and is then followed by the index of a node of the first
 * argument. The list continues at that node, and the tree is that node.
 *
 * It writes `REPLY_MARK`, one of `REPLY`, and a value to standard output. Everything around that is the contestant's.
 */
import type { Language } from "../language.ts";
import type { NodeType, Signature } from "./signature.ts";

/** It is not valid UTF-8, so printing an argument never produces it. */
export const REPLY_MARK: readonly number[] = [255, 0, 254, 100, 107, 253, 1];

/** Each but `value` is followed by a string. */
export const REPLY = {
  /** From the graders of 0.5.0: the result, encoded like an argument. The length -1 stands for null. */
  value: 1,
  /** The result as a test would write it. */
  json: 2,
  otherType: 3,
  nothing: 4,
  uncallable: 5,
  /**
   * Whatever the function returned, without any conversion, so that the judge alone decides whether it fits. It is JSON
   * with keys of any type, and with `ListNode[…]`, `TreeNode[…]`, `Set[…]` and JavaScript's `Object{…}`. A linked
   * list with a cycle is followed by `, pos = ` and the index of the node that comes after the last one written.
   */
  described: 6,
  cycle: 7,
  missing: 8,
} as const;

/** The grader's file name without its extension. Messages that mention it are not shown to contestants. */
export const GRADER_NAME = "DikastGrader";
/** The judge replaces these with the expression that names the function, and with the quoted name of its file. */
export const CALLEE = "@CALLEE@";
export const SUBMITTED_FILE = "@FILE@";
/** The judge replaces this with the code that depends on how the function is declared. */
export const BINDING = "@BINDING@";
/** In Go, the judge replaces this with `...` if the last argument fills a variadic parameter. */
export const SPREAD = "@SPREAD@";
/** In C and C++, the judge makes a `bool` function store a string that it returns in this variable of the grader. */
export const RETURNED_STRING = "dikast_returned_string";
/** The same for a number such as -1. Since version 3. */
export const RETURNED_NUMBER = "dikast_returned_number";
/** A JavaScript submission passes its function to this global, so that it need not export it. */
export const OFFER = "dikastOffer";

export interface FunctionCode {
  /** The function's first line, for messages. */
  readonly declaration: string;
  readonly starter: string;
  readonly grader: string;
  /** Further files of the grader, by name. */
  readonly modules?: Readonly<Record<string, string>>;
  /** Definitions for a submission that lacks them. */
  readonly nodes?: Readonly<Record<NodeType, string>>;
}

export interface FunctionTask {
  /**
   * Absent in problems that 0.5.0 packed. It decides how a submission is joined to its grader. Since version 3, a
   * method of the same name is not taken for the function, and `return -1` is not taken for `true`.
   */
  readonly version?: 2 | 3;
  readonly signature: Signature;
  /** Why some of the languages that the package allows have no code. */
  readonly obstacles?: readonly string[];
  /** Generated when the package is read, so every judge and every later audit compiles the same graders. */
  readonly code: Readonly<Partial<Record<Language, FunctionCode>>>;
}
