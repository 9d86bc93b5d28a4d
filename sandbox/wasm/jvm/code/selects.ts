/** Turns a branch between two cheap values into `select`, which cannot be mispredicted and needs no charge of fuel. */
import { KIND } from "../classes/descriptors.ts";
import {
  type Block,
  type Graph,
  select,
  type Statement,
  statement,
  TO_LONG,
  type Value,
  variable,
  WASM,
} from "./ir.ts";

const NODES_MAX = 3;
const DIVISIONS: ReadonlySet<number> = new Set([WASM.divS, WASM.remS, WASM.divS + TO_LONG, WASM.remS + TO_LONG]);

interface Arm {
  readonly assignment: Statement | undefined;
  readonly next: Block;
}

/** @returns whether a branch was replaced. */
export function useSelects({ kinds }: Graph, blocks: readonly Block[]): boolean {
  let changed = false;
  for (const block of blocks.toReversed()) {
    if (block.exit !== "branch") continue;
    const [yes, no] = block.targets.map(armOf) as [Arm, Arm];
    const result = (yes.assignment ?? no.assignment)?.result;
    if (result === undefined || yes.next !== no.next || (no.assignment?.result ?? result) !== result) continue;
    const kind = kinds[result]!;
    // The engine makes a branch of a choice between floats.
    if (kind === KIND.float || kind === KIND.double) continue;
    const valueOf = ({ assignment }: Arm): Value => assignment?.operands[0] ?? variable(kind, result);
    // A reference that is not assigned on one way may be left over from a dead variable, and must not become a root.
    if (kind === KIND.reference && (yes.assignment === undefined || no.assignment === undefined)) continue;
    block.statements.push(statement("set", [select(valueOf(yes), valueOf(no), block.value!)], { result }));
    block.end("goto", undefined, yes.next);
    changed = true;
  }
  return changed;
}

/** Follows the blocks that only this way leads to, as long as they do no more than one cheap assignment. */
function armOf(start: Block): Arm {
  let [next, assignment] = [start, undefined as Statement | undefined];
  while (next.exit === "goto" && next.predecessors.length === 1 && !next.cold) {
    const [first, second] = next.statements;
    if (first !== undefined) {
      if (assignment !== undefined || second !== undefined || first.type !== "set") break;
      if (first.operands[0]!.size > NODES_MAX || !isCheap(first.operands[0]!)) break;
      assignment = first;
    }
    next = next.targets[0]!;
  }
  return { assignment, next };
}

function isCheap({ type, op, operands }: Value): boolean {
  return type !== "load" && !DIVISIONS.has(op) && operands.every(isCheap);
}
