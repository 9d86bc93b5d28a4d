/** Statically typed graders have one function for each type that they read or write. */
import { REPLY, REPLY_MARK } from "../../model/functions/grader-contract.ts";
import type { Signature, ValueType } from "../../model/functions/signature.ts";

/** The bytes before a result, as a list of numbers. */
export const VALUE_HEADER = [...REPLY_MARK, REPLY.value].join(", ");

export const readerOf = ({ scalar, depth }: ValueType): string => `dikast_read_${scalar}${depth}`;
export const writerOf = ({ scalar, depth }: ValueType): string => `dikast_write_${scalar}${depth}`;

/** The list types among these and inside them, each after its element type. */
export function listsIn(types: readonly ValueType[]): readonly ValueType[] {
  const lists = types.flatMap(({ scalar, depth }) =>
    Array.from({ length: depth }, (_, i) => ({ scalar, depth: i + 1 })),
  );
  return [...new Map(lists.map((type) => [readerOf(type), type])).values()];
}

export function listsRead({ parameters }: Signature): readonly ValueType[] {
  return listsIn(parameters.map(({ type }) => type));
}

/** For languages that evaluate arguments from left to right. */
export function readArguments({ parameters }: Signature): string {
  return parameters.map(({ type }) => `${readerOf(type)}()`).join(", ");
}

/** What the starter code returns, in most languages' spelling. */
export const ZEROS = { int: "0", long: "0", float: "0.0", bool: "false", string: '""' } as const;
export const PLACEHOLDER = "Write your code here.";
