/**
 * Lets the compiler's module pause inside one call of its host, and continue from there any number of times.
 * WebAssembly cannot copy a call stack, so the functions that are open at that call keep theirs in globals: memory and
 * globals are then all there is to a run.
 *
 * The host pauses by setting `PAUSED_EXPORT` before it returns. Each of these functions then saves its locals and
 * returns at once. While the global is set, each of them takes its locals back and skips to its call; the innermost one
 * clears the global and calls the host again. This is the method of Binaryen's Asyncify, for one known stack instead of
 * a hundred thousand functions.
 */
import { EXTERNAL, HEADER_BYTES, leb, SECTION, sectionsOf } from "../binary/module.ts";
import { readBlockType, skipInstruction } from "../meter/immediates.ts";
import { type FunctionType, type ModuleShape, readModuleShape } from "../meter/module-shape.ts";
import { OP, PLAIN } from "../meter/opcodes.ts";
import { Reader } from "../binary/reader.ts";
import { EMPTY_BLOCK, TYPE } from "../meter/snippets.ts";
import { Writer } from "../binary/writer.ts";

export const PAUSED_EXPORT = "dikast:paused";
const SAVED_EXPORT = "dikast:saved";
const MUTABLE = 1;

/** A function that is waiting for a callee: its index, and the offset of the call. */
export type OpenCall = readonly [functionIndex: number, offset: number];

/** The calls that are open in the module that has called the host, the innermost first. */
export function openCalls(): readonly OpenCall[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Infinity;
  const { stack = "" } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  const frames = stack.matchAll(/wasm-function\[(\d+)\]:(0x[\da-f]+)/g);
  return Array.from(frames, ([, index, offset]) => [Number(index), Number(offset)]);
}

/**
 * Only for trusted modules that have globals and exports, and that leave only 32-bit integers on the stack below a
 * call's arguments: the engine refuses the result otherwise.
 * @param calls as `openCalls` tells them.
 * @throws RangeError when they are not calls of this module, or a function is open twice.
 */
export function resumable(module: Uint8Array, calls: readonly OpenCall[]): Uint8Array {
  const offsets = new Map(calls);
  if (offsets.size !== calls.length) throw new RangeError("a function is open twice");
  const shape = readModuleShape(module);
  const globals: Globals = { first: shape.globalCount, types: [TYPE.i32] };
  const code = codeParts(shape, (index, body) => {
    const offset = offsets.get(index);
    if (offset === undefined) return undefined;
    return rewritten({ shape, globals, index, offset, isInnermost: index === calls[0]?.[0] }, body);
  });
  const declared = new Writer();
  const exported = new Writer();
  globals.types.forEach((type, i) => {
    declared.ops(type, MUTABLE, ...zeroOf(type), OP.end);
    exported.name(i === 0 ? PAUSED_EXPORT : `${SAVED_EXPORT}${i}`);
    exported.byte(EXTERNAL.global);
    exported.u32(globals.first + i);
  });
  const parts: Uint8Array[] = [module.subarray(0, HEADER_BYTES)];
  for (const { id, reader, end, whole } of sectionsOf(module)) {
    if (id === SECTION.code) parts.push(...section(id, code));
    else if (id === SECTION.global || id === SECTION.export) {
      const count = Uint8Array.from(leb(reader.u32() + globals.types.length));
      const added = id === SECTION.global ? declared : exported;
      parts.push(...section(id, [count, module.subarray(reader.offset, end), added.view()]));
    } else parts.push(whole);
  }
  return Buffer.concat(parts);
}

/** The added globals: whether the module is paused, and one for each local of the active functions. */
interface Globals {
  readonly first: number;
  readonly types: number[];
}

function section(id: number, content: readonly Uint8Array[]): readonly Uint8Array[] {
  return [Uint8Array.of(id), Uint8Array.from(leb(content.reduce((sum, { length }) => sum + length, 0))), ...content];
}

function zeroOf(type: number): readonly number[] {
  if (type === TYPE.f32) return [OP.f32Const, 0, 0, 0, 0];
  if (type === TYPE.f64) return [OP.f64Const, 0, 0, 0, 0, 0, 0, 0, 0];
  return [type === TYPE.i64 ? OP.i64Const : OP.i32Const, 0];
}

/** The code section's content, with other bodies where `replace` has some. */
function codeParts(
  { bytes, sections, importedFunctionCount }: ModuleShape,
  replace: (index: number, body: Reader) => Uint8Array | undefined,
): readonly Uint8Array[] {
  const { start = 0, end = 0 } = sections.get(SECTION.code) ?? {};
  const reader = new Reader(bytes, start, end);
  const parts: Uint8Array[] = [];
  let from = start;
  for (let i = 0, count = reader.u32(); i < count; i++) {
    const at = reader.offset;
    const size = reader.u32();
    const body = replace(importedFunctionCount + i, new Reader(bytes, reader.offset, reader.offset + size));
    reader.skip(size);
    if (body === undefined) continue;
    parts.push(bytes.subarray(from, at), Uint8Array.from(leb(body.length)), body);
    from = reader.offset;
  }
  return [...parts, bytes.subarray(from, end)];
}

interface Rewriting {
  readonly shape: ModuleShape;
  readonly globals: Globals;
  readonly index: number;
  readonly offset: number;
  readonly isInnermost: boolean;
}

function rewritten({ shape, globals, index, offset, isInnermost }: Rewriting, body: Reader): Uint8Array {
  const { params, results } = typeOf(shape, shape.functionTypes[index]);
  const locals = params.map(codeOf);
  for (let groups = body.u32(); groups > 0; groups--) {
    const count = body.u32();
    locals.push(...Array<number>(count).fill(body.byte()));
  }
  const stretches = stretchesTo(shape, body, offset);
  const firstKept = stretches.map(({ leaves }) => locals.push(...leaves) - leaves.length);
  const firstSaved = globals.first + globals.types.push(...locals) - locals.length;

  const out = new Writer();
  const put = (opcode: number, operand: number): void => {
    out.byte(opcode);
    out.u32(operand);
  };
  out.u32(locals.length - params.length);
  for (const type of locals.slice(params.length)) out.ops(1, type);
  put(OP.globalGet, globals.first);
  out.ops(OP.if, EMPTY_BLOCK);
  for (const local of locals.keys()) {
    put(OP.globalGet, firstSaved + local);
    put(OP.localSet, local);
  }
  out.byte(OP.end);
  stretches.forEach(({ from, to, leaves }, i) => {
    const kept = leaves.map((_, k) => (firstKept[i] ?? 0) + k);
    if (from < to) {
      put(OP.globalGet, globals.first);
      out.ops(OP.i32Eqz, OP.if, EMPTY_BLOCK);
      copyOneDeeper(shape, new Reader(shape.bytes, from, to), out);
      for (const local of kept.toReversed()) put(OP.localSet, local);
      out.byte(OP.end);
      for (const local of kept) put(OP.localGet, local);
    }
    const next = stretches[i + 1];
    if (next === undefined && isInnermost) {
      out.ops(...zeroOf(TYPE.i32));
      put(OP.globalSet, globals.first);
    }
    out.range(shape.bytes, to, next?.from ?? body.offset);
  });
  put(OP.globalGet, globals.first);
  out.ops(OP.if, EMPTY_BLOCK);
  for (const local of locals.keys()) {
    put(OP.localGet, local);
    put(OP.globalSet, firstSaved + local);
  }
  out.ops(...results.flatMap((type) => zeroOf(codeOf(type))), OP.return, OP.end);
  out.range(shape.bytes, body.offset, body.end);
  return out.finish();
}

const codeOf = (type: Uint8Array): number => type[0] ?? TYPE.i32;

function typeOf({ types }: ModuleShape, index: number | undefined): FunctionType {
  const type = types[index ?? -1];
  if (type === undefined) throw new RangeError("no such function");
  return type;
}

/**
 * Code that a resumed function skips: from the start of a block that holds the call, up to the next such block or the
 * call.
 */
interface Stretch {
  readonly from: number;
  readonly to: number;
  /** Types of what it leaves on the stack, with the condition of an `if` and the arguments of the call. */
  readonly leaves: readonly number[];
}

interface OpenBlock {
  /** The stretch of the block around it that ends here. */
  readonly before: Stretch;
  /** Values on the stack of the block around it, once this one has ended. */
  readonly heightAfter: number;
}

/** Outermost first. Leaves `body` behind the call. */
function stretchesTo(shape: ModuleShape, body: Reader, offset: number): readonly Stretch[] {
  const blocks: OpenBlock[] = [];
  let from = body.offset;
  let height = 0;
  const stretch = (to: number, top: readonly number[]): Stretch => {
    // Code that is never reached takes more from the stack than it has.
    const below = Array<number>(Math.max(0, height - top.length)).fill(TYPE.i32);
    return { from, to, leaves: [...below, ...top] };
  };
  while (body.offset <= offset && !body.done) {
    const at = body.offset;
    const opcode = body.byte();
    if (opcode === OP.call || opcode === OP.callIndirect) {
      const { params, results } = typeOf(shape, opcode === OP.call ? shape.functionTypes[body.u32()] : body.u32());
      const taken = params.map(codeOf);
      if (opcode === OP.callIndirect) {
        body.skipLeb();
        taken.push(TYPE.i32);
      }
      if (at === offset) return [...blocks.map(({ before }) => before), stretch(at, taken)];
      height += results.length - taken.length;
    } else if (opcode === OP.block || opcode === OP.loop || opcode === OP.if) {
      const heightAfter = height - (opcode === OP.if ? 1 : 0) + readBlockType(body, shape).resultCount;
      blocks.push({ before: stretch(at, []), heightAfter });
      [from, height] = [body.offset, 0];
    } else if (opcode === OP.else) [from, height] = [body.offset, 0];
    else if (opcode === OP.end) {
      const block = blocks.pop();
      [from, height] = [block?.before.from ?? 0, block?.heightAfter ?? 0];
    } else {
      // After counting, the only prefixed instructions left are conversions, which leave the stack height unchanged.
      height += PLAIN.stack[opcode] ?? 0;
      skipInstruction(body, opcode, shape);
    }
  }
  throw new RangeError(`there is no call at ${offset}`);
}

/** Copies code that is put into a new block: branches that leave it have one more block to cross. */
function copyOneDeeper(shape: ModuleShape, code: Reader, out: Writer): void {
  let depth = 0;
  const copyLabel = (): void => {
    const label = code.u32();
    out.u32(label < depth ? label : label + 1);
  };
  while (!code.done) {
    const opcode = code.byte();
    out.byte(opcode);
    if (opcode === OP.br || opcode === OP.brIf) copyLabel();
    else if (opcode === OP.brTable) {
      const count = code.u32();
      out.u32(count);
      for (let i = 0; i <= count; i++) copyLabel();
    } else {
      if (opcode === OP.block || opcode === OP.loop || opcode === OP.if) depth += 1;
      else if (opcode === OP.end) depth -= 1;
      const operands = code.offset;
      skipInstruction(code, opcode, shape);
      out.range(shape.bytes, operands, code.offset);
    }
  }
}
