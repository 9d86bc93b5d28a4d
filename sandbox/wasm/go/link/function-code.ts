/** Turns the code of a Go function into the body of a WebAssembly function. */
import { Writer } from "../../binary/writer.ts";
import { OP } from "../../meter/opcodes.ts";
import { TYPE } from "../../meter/snippets.ts";
import { restructure } from "./control-flow.ts";
import { DIVIDE_INDEX, expand } from "./expansions.ts";
import { AUXILIARY, LinkError, RELOCATION } from "./object-file.ts";
import { addressOf, dataOf, type Definition, type GoSymbol, slotOf, type SymbolTable } from "./symbols.ts";
import { type HostFunction, signatureOf } from "./wasm-module.ts";

/** These never return normally, so no code continues after a call to them. */
const NEVER_RETURNS =
  /^runtime\.(morestack(_noctxt)?|gopanic|sigpanic|throw|goPanic\w+|panic(Bounds|divide|shift|dottype[EI]|nildottype))$/;
const DIVIDE = "runtime.wasmDiv";
/** By `obj.WasmFieldType`. */
const FIELD_TYPES = [TYPE.i32, TYPE.i64, TYPE.f32, TYPE.f64, TYPE.i32, TYPE.i32];

export interface CodeContext {
  readonly symbols: SymbolTable;
  /** The slots of the module's own functions. */
  readonly firstSlot: number;
  readonly endSlot: number;
  /** The functions that wrap an import, in the order of the imports. */
  readonly importers: readonly Definition[];
  /** Called for each reference to a symbol that does not exist. */
  readonly onUndefined: (from: Definition, to: GoSymbol) => void;
}

export function functionBody(definition: Definition, deferReturn: number, context: CodeContext): Uint8Array {
  const { unit, index } = definition;
  const isCompiled = !unit.object.isAssembly;
  const code = dataOf(definition);
  const out = new Writer(2 * code.length);
  let copied = 0;
  for (const relocation of unit.object.relocations(index)) {
    if (relocation.size === 0) continue;
    // The operand is missing from the code. For a call, the opcode is written again as well.
    out.range(code, copied, relocation.offset - (relocation.type === RELOCATION.call ? 1 : 0));
    copied = relocation.offset;
    const target = context.symbols.resolve(unit, relocation);
    if (target.type === "undefined") context.onUndefined(definition, target);
    if (relocation.type === RELOCATION.address) out.signed(addressOf(target) + relocation.addend);
    else if (relocation.type === RELOCATION.import) out.u32(context.importers.indexOf(definition));
    else if (relocation.type !== RELOCATION.call) throw new LinkError(`${definition.name} has an unknown relocation`);
    else if (isCompiled && target.name === DIVIDE) {
      out.byte(OP.call);
      out.u32(DIVIDE_INDEX);
    } else {
      writeCall(out, target, context);
      if (isCompiled && NEVER_RETURNS.test(target.name)) out.byte(OP.return);
    }
  }
  out.range(code, copied, code.length);
  return isCompiled ? restructure(expand(out.view()), deferReturn) : out.view();
}

/** A function of the other module is reached through the table that both share. */
function writeCall(out: Writer, target: GoSymbol, { firstSlot, endSlot, importers }: CodeContext): void {
  const slot = slotOf(target) ?? 0;
  if (slot >= firstSlot && slot < endSlot) {
    out.byte(OP.call);
    out.u32(importers.length + slot - firstSlot);
    return;
  }
  out.byte(OP.i32Const);
  out.signed(slot);
  out.ops(OP.callIndirect, target.type === "function" ? target.signature : signatureOf(target.name), 0);
}

/** The host function that a `go:wasmimport` function calls, or undefined for an ordinary function. */
export function hostFunctionOf(definition: Definition, symbols: SymbolTable): HostFunction | undefined {
  const [description] = symbols.auxiliaries(definition, AUXILIARY.import);
  if (description?.type !== "defined") return undefined;
  const bytes = dataOf(description);
  let at = 0;
  const list = (itemBytes: number): Buffer => {
    const start = at + 4;
    at = start + itemBytes * bytes.readUInt32LE(at);
    return bytes.subarray(start, at);
  };
  // A field is a type and an offset of eight bytes.
  const types = (): number[] => [...list(9)].filter((_, byte) => byte % 9 === 0).map((type) => FIELD_TYPES[type] ?? 0);
  return { module: list(1).toString(), name: list(1).toString(), signature: [types(), types()] };
}
