/**
 * What the judge and the generated graders agree on. Graders are stored in packed contests and archives, so none of it
 * may change.
 *
 * A grader reads the number of bytes that follow, and then the arguments. Numbers are little-endian: an int has 4
 * bytes, a long and a float 8, and a bool 1. A string is the length of its UTF-8 and those bytes, and a list is its
 * length and its elements. The length -1 stands for null.
 *
 * It writes `REPLY_MARK`, one of `REPLY`, and a value to standard output. Everything around that is the contestant's.
 */
import type { Language } from "../language.ts";
import type { Signature } from "./signature.ts";

/** It is not valid UTF-8, so printing an argument never produces it. */
export const REPLY_MARK: readonly number[] = [255, 0, 254, 100, 107, 253, 1];

/** `value` is followed by the result. Languages without static types use the others, each followed by a string. */
export const REPLY = { value: 1, json: 2, otherType: 3, nothing: 4, uncallable: 5 } as const;

/** The grader's file name without its extension. Messages that mention it are not shown to contestants. */
export const GRADER_NAME = "DikastGrader";
/** The judge replaces these with the expression that names the function, and with the quoted name of its file. */
export const CALLEE = "@CALLEE@";
export const SUBMITTED_FILE = "@FILE@";
/** A JavaScript submission passes its function to this global, so that it need not export it. */
export const OFFER = "dikastOffer";

export interface FunctionCode {
  /** The function's first line, for messages. */
  readonly declaration: string;
  readonly starter: string;
  readonly grader: string;
}

export interface FunctionTask {
  readonly signature: Signature;
  /** Generated when the package is read, so every judge and every later audit compiles the same graders. */
  readonly code: Readonly<Partial<Record<Language, FunctionCode>>>;
}
