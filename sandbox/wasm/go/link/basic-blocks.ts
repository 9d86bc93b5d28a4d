/**
 * Recovers the basic blocks of a function from the form in which Go's compiler writes it:
 *
 *     block $unwind  loop $dispatch  block … block  (br_table (local.get $pc))  end BLOCK0 end BLOCK1 … end
 *
 * A jump sets `$pc` and branches to `$dispatch`. After a call that returned 1, the function branches to `$unwind`. It
 * is called again later, with `$pc` at the block after that call.
 */
import type { Reader } from "../../binary/reader.ts";
import { OP } from "../../meter/opcodes.ts";
import { type Instruction, readInstruction } from "./instructions.ts";

export type Step =
  | { readonly type: "code"; readonly start: number; end: number }
  | { readonly type: "jump" | "jump if" | "jump unless"; target: number }
  | { readonly type: "unwind if" | "unreachable" };

export interface BasicBlocks {
  /** Each ends with a jump, or with code after which nothing follows. */
  readonly blocks: readonly Step[][];
  /** The block for each value of `$pc`. */
  readonly blockAt: readonly number[];
  /** The blocks that follow a call. */
  readonly resumable: ReadonlySet<number>;
  /** The blocks that end with a call that never returns. */
  readonly rare: ReadonlySet<readonly Step[]>;
}

/** @param reader after the function's first two instructions. Undefined if the function has any other form. */
export function readBasicBlocks(reader: Reader): BasicBlocks | undefined {
  let labels = 0;
  let hasLoop = false;
  for (let { opcode } = readInstruction(reader); opcode !== OP.localGet; { opcode } = readInstruction(reader)) {
    if (opcode !== OP.block && opcode !== OP.loop) return undefined;
    hasLoop ||= opcode === OP.loop;
    labels++;
  }
  if (labels === 0 || reader.byte() !== OP.brTable) return undefined;
  const blockAt = Array.from({ length: reader.count() + 1 }, () => reader.u32());
  const count = (blockAt.at(-1) ?? 0) + 1;
  reader.byte();

  const blocks: Step[][] = Array.from({ length: count }, () => []);
  const resumable = new Set<number>();
  const rare = new Set<readonly Step[]>();
  for (let block = 0; block < count; block++) {
    const code = readUntilEnd(reader);
    const dispatch = count - 1 - block;
    const context = { blocks, blockAt, rare, dispatch: hasLoop ? dispatch : -1, unwind: dispatch + Number(hasLoop) };
    const steps = blocks[block] ?? [];
    const end = translate(code, steps, context);
    if (end === "unknown") return undefined;
    if (end === "closed") continue;
    if (steps.at(-1)?.type === "unwind if" && block + 1 < count) resumable.add(block + 1);
    steps.push(block + 1 < count ? { type: "jump", target: block + 1 } : { type: "unreachable" });
  }
  return { blocks, blockAt, resumable, rare };
}

/** Reads up to the `end` of the enclosing block, which it skips. */
function readUntilEnd(reader: Reader): readonly Instruction[] {
  const code: Instruction[] = [];
  for (let depth = 0; ; ) {
    const instruction = readInstruction(reader);
    const { opcode } = instruction;
    if (opcode === OP.end && depth-- === 0) return code;
    if (opcode === OP.if || opcode === OP.block || opcode === OP.loop) depth++;
    code.push(instruction);
  }
}

interface Context {
  readonly blocks: Step[][];
  readonly blockAt: readonly number[];
  readonly rare: Set<readonly Step[]>;
  /** The labels of `$dispatch` and `$unwind` as this block sees them. */
  readonly dispatch: number;
  readonly unwind: number;
}

function translate(code: readonly Instruction[], steps: Step[], context: Context): "open" | "closed" | "unknown" {
  const copy = (first: Instruction, last = first): void => {
    const previous = steps.at(-1);
    if (previous?.type === "code" && previous.end === first.start) previous.end = last.end;
    else steps.push({ type: "code", start: first.start, end: last.end });
  };
  const jumpAt = (at: number, depth: number): number | undefined => {
    const [constant, set, branch] = [code[at], code[at + 1], code[at + 2]];
    const isJump = constant?.opcode === OP.i32Const && set?.opcode === OP.localSet && set.operand === 0;
    if (!isJump || branch?.opcode !== OP.br || branch.operand !== context.dispatch + depth) return undefined;
    return context.blockAt[Math.min(constant.operand, context.blockAt.length - 1)];
  };
  for (let at = 0; at < code.length; at++) {
    const instruction = code[at] as Instruction;
    const { opcode } = instruction;
    const target = opcode === OP.i32Const ? jumpAt(at, 0) : undefined;
    if (target !== undefined) {
      steps.push({ type: "jump", target });
      return "closed";
    }
    if (opcode === OP.if) {
      const inner = innerCode(code, at);
      const conditional = inner?.length === 3 ? jumpAt(at + 1, 1) : undefined;
      if (inner === undefined) return "unknown";
      if (conditional !== undefined) steps.push({ type: "jump if", target: conditional });
      else if (inner.some((each) => each.opcode === OP.return)) {
        // A nil check or a stack check. As a block of its own, its call goes to the end of the function.
        const aside: Step[] = [];
        if (translate(inner, aside, context) !== "closed") return "unknown";
        steps.push({ type: "jump if", target: context.blocks.push(aside) - 1 });
      } else if (inner.some(isBranch)) return "unknown";
      else copy(instruction, code[at + inner.length + 1]);
      at += inner.length + 1;
    } else if (opcode === OP.brIf && instruction.operand === context.unwind) steps.push({ type: "unwind if" });
    else if (isBranch(instruction) || opcode === OP.block || opcode === OP.loop) return "unknown";
    else copy(instruction);
    const before = code[at - 1]?.opcode;
    if (opcode === OP.return && (before === OP.call || before === OP.callIndirect)) context.rare.add(steps);
    if (opcode === OP.return || opcode === OP.unreachable) return "closed";
  }
  return "open";
}

/** The instructions between an `if` and its `end`; undefined if they open a block that is not a plain check. */
function innerCode(code: readonly Instruction[], at: number): readonly Instruction[] | undefined {
  for (let end = at + 1; end < code.length; end++) {
    const opcode = code[end]?.opcode;
    if (opcode === OP.end) return code.slice(at + 1, end);
    if (opcode === OP.if || opcode === OP.block || opcode === OP.loop) break;
  }
  return undefined;
}

function isBranch({ opcode }: Instruction): boolean {
  return opcode === OP.br || opcode === OP.brIf || opcode === OP.brTable;
}
