/** What the languages' generators share. */
import { REPLY_MARK } from "../../../protocol/model/functions/grader-contract.ts";
import {
  childOf,
  type Kind,
  kindOf,
  nodesOf,
  type NodeType,
  type Signature,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";

/** As a list of numbers. */
export const MARK = REPLY_MARK.join(", ");
export const PLACEHOLDER = "Write your code here.";
/** What the starter code returns, in most languages' spelling. */
export const ZEROS: Readonly<Partial<Record<Kind, string>>> = {
  int: "0",
  long: "0",
  float: "0.0",
  bool: "false",
  string: '""',
  char: "' '",
};
/** A result that is nested deeper than any type is cut off there, since it may contain itself. */
export const DESCRIBED_DEPTH_MAX = 8;

/** How a language writes each kind of type, given the spellings of its parts. */
export type Spelling = Readonly<Record<Kind, string | ((...parts: string[]) => string)>>;

export function partsOf(type: ValueType): readonly ValueType[] {
  return type.depth > 0 ? [childOf(type)] : (type.parts ?? []);
}

export function spell(type: ValueType, spelling: Spelling): string {
  const entry = spelling[kindOf(type)];
  return typeof entry === "string" ? entry : entry(...partsOf(type).map((part) => spell(part, spelling)));
}

/** A type for graders that interpret it, as in `["list", ["int"]]`. */
export function shapeOf(type: ValueType): string {
  return `[${[`"${kindOf(type)}"`, ...partsOf(type).map(shapeOf)].join(", ")}]`;
}

/** The code for each kind of node that the signature has. */
export function forNodes(signature: Signature, code: Readonly<Record<NodeType, string>>): string {
  return nodesOf(signature)
    .map((node) => `${code[node]}\n`)
    .join("");
}
