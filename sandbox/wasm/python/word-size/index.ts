/** Makes the 32-bit build of CPython give the results of a 64-bit one. `patches.ts` applies these changes. */
import { type Assembler, functionType } from "../../binary/assembler.ts";
import { call, encode } from "../../binary/code.ts";
import { leb } from "../../binary/module.ts";
import { Reader } from "../../binary/reader.ts";
import { Writer } from "../../binary/writer.ts";
import { skipInstruction } from "../../meter/immediates.ts";
import type { ModuleShape } from "../../meter/module-shape.ts";
import { OP } from "../../meter/opcodes.ts";
import { valueTypes } from "../compiler/linkage.ts";
import { type Prefixes, skipLocals, withPrefix } from "../prefix.ts";
import { ADDED, type AddedName, indexOfAdded } from "./functions.ts";
import { HASH_ADDITIONS, HASH_REDIRECTIONS, HASHES } from "./hashes.ts";
import { SET_ADDITIONS, SETS } from "./sets.ts";
import { SIZE_ADDITIONS, SIZE_REDIRECTIONS, SIZES } from "./sizes.ts";

export { RECENT_HASHES_BYTES } from "./hashes.ts";
export { enlargeSets } from "./sets.ts";

export const WORD_SIZE: Prefixes = { ...HASHES, ...SETS, ...SIZES };
const REDIRECTIONS = [...HASH_REDIRECTIONS, ...SIZE_REDIRECTIONS];

export function addFunctions(assembler: Assembler): void {
  const additions = { ...HASH_ADDITIONS, ...SET_ADDITIONS, ...SIZE_ADDITIONS };
  for (const [name, signature] of Object.entries(ADDED)) {
    assembler.add("function", leb(assembler.add("type", functionType(...signature.split(":").map(valueTypes)))));
    assembler.add("code", withPrefix(Uint8Array.of(0, OP.end), signature.indexOf(":"), additions[name as AddedName]));
  }
}

/** The body of the function with this index, after its redirections. */
export function redirectCalls(body: Uint8Array, index: number, shape: ModuleShape): Uint8Array {
  const redirections = REDIRECTIONS.filter(({ within }) => within === index);
  if (redirections.length === 0) return body;
  const [reader, out] = [new Reader(body), new Writer(body.length)];
  skipLocals(reader);
  out.range(body, 0, reader.offset);
  let previous: number | undefined;
  while (!reader.done) {
    const [start, opcode] = [reader.offset, reader.byte()];
    const callee = opcode === OP.call ? reader.u32() : undefined;
    if (callee === undefined) skipInstruction(reader, opcode, shape);
    const found = redirections.find(({ from, after = previous }) => from === callee && after === previous);
    if (found === undefined) out.range(body, start, reader.offset);
    else encode(call(indexOfAdded(found.to)), out);
    previous = callee ?? previous;
  }
  return out.finish();
}
