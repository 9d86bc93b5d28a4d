/** Functions that the meter adds to a module: wrappers of imports, and `memory.grow` with its price and limit. */
import { encode, local as localOf } from "../binary/code.ts";
import type { EmissionContext } from "./emission-context.ts";
import { chargeSmallGrowth } from "./fill-map.ts";
import type { FunctionType } from "./module-shape.ts";
import { OP } from "./opcodes.ts";
import type { CanonicalHelper } from "./plan.ts";
import { EMPTY_BLOCK, STOP, TYPE, writeCanonical, writeStopIfOut } from "./snippets.ts";
import { Writer } from "../binary/writer.ts";

/**
 * The only way to an imported function: charges the call, makes NaNs among its arguments canonical, and stops when the
 * host has taken the fuel away (exit, output limit, sleep beyond the limit). A trap is the one thing no handler
 * catches.
 */
export function importWrapper(type: FunctionType, importIndex: number, context: EmissionContext): Uint8Array {
  const out = new Writer(64);
  const { fuelGlobal } = context.indices;
  const { hostCall, writeCall = 0 } = context.costs;
  const writes = context.shape.importedFunctionNames[importIndex] === "fd_write";
  out.u32(0);
  out.byte(OP.globalGet);
  out.u32(fuelGlobal);
  out.byte(OP.i64Const);
  out.signed(writes ? hostCall + writeCall : hostCall);
  out.byte(OP.i64Sub);
  out.byte(OP.globalSet);
  out.u32(fuelGlobal);
  type.params.forEach((param, index) => {
    out.byte(OP.localGet);
    out.u32(index);
    if (param[0] === TYPE.f32 || param[0] === TYPE.f64) writeCanonical(out, param[0] === TYPE.f32, index);
  });
  out.byte(OP.call);
  out.u32(importIndex);
  writeStopIfOut(out, fuelGlobal);
  out.byte(OP.end);
  return out.finish();
}

/** See `CanonicalHelper`; type (i32 × (stores + others)) → (). */
export function canonicalFunction({ single, stores, others }: CanonicalHelper): Uint8Array {
  const out = new Writer(64);
  const count = stores + others;
  const value = count;
  const local = (opcode: number, index: number): void => {
    out.byte(opcode);
    out.u32(index);
  };
  const unaligned = [0, 0];
  out.ops(1, 1, single ? TYPE.f32 : TYPE.f64);
  for (let i = 1; i < count; i++) {
    local(OP.localGet, 0);
    local(OP.localGet, i);
    out.byte(OP.i32Xor);
    if (i > 1) out.byte(OP.i32Or);
  }
  out.ops(OP.i32Const, single ? 3 : 7, OP.i32And, OP.if, EMPTY_BLOCK, OP.unreachable, OP.end);
  for (let i = 0; i < stores; i++) {
    local(OP.localGet, i);
    local(OP.localGet, i);
    out.ops(single ? OP.f32Load : OP.f64Load, ...unaligned);
    writeCanonical(out, single, value);
    out.ops(single ? OP.f32Store : OP.f64Store, ...unaligned);
  }
  out.byte(OP.end);
  return out.finish();
}

/** `memory.grow` with its price and its limit; type (i32) → i32. */
export function growFunction(context: EmissionContext): Uint8Array {
  const out = new Writer(96);
  const { fuelGlobal, pagesMaxGlobal, stopGlobal } = context.indices;
  const { fillMap } = context;
  const { freshPage } = context.costs;
  const chargesPages = context.nullBytes > 0 && fillMap !== undefined && freshPage !== undefined;
  const [delta, wanted, old, scratch] = [0, 1, 2, 3];
  const get = (local: number): void => {
    out.byte(OP.localGet);
    out.u32(local);
  };
  const stop = (reason: number): void => {
    out.ops(OP.i32Const, reason, OP.globalSet);
    out.u32(stopGlobal);
    out.byte(OP.unreachable);
  };
  out.u32(2);
  out.ops(1, TYPE.i64, chargesPages ? 2 : 1, TYPE.i32);
  // wanted = memory.size + delta
  out.ops(OP.memorySize, 0, OP.i64ExtendI32U);
  get(delta);
  out.ops(OP.i64ExtendI32U, OP.i64Add, OP.localTee);
  out.u32(wanted);
  out.byte(OP.globalGet);
  out.u32(pagesMaxGlobal);
  out.ops(OP.i64ExtendI32U, OP.i64GtU, OP.if, EMPTY_BLOCK);
  stop(STOP.memoryExceeded);
  out.byte(OP.end);
  // fuel -= delta × price
  out.byte(OP.globalGet);
  out.u32(fuelGlobal);
  get(delta);
  out.ops(OP.i64ExtendI32U, OP.i64Const);
  out.signed(context.costs.growPage);
  out.ops(OP.i64Mul, OP.i64Sub, OP.globalSet);
  out.u32(fuelGlobal);
  writeStopIfOut(out, fuelGlobal);
  // Growing by no pages is almost free, yet the engine would replace the memory's buffer, which takes a thousand times
  // as long. Only C and C++ let a program ask for that. Older contests keep their metered modules byte for byte.
  if (chargesPages) {
    get(delta);
    out.ops(OP.i32Eqz, OP.if, EMPTY_BLOCK, OP.memorySize, 0, OP.return, OP.end);
  }
  get(delta);
  out.ops(OP.memoryGrow, 0, OP.localTee);
  out.u32(old);
  // It failed although the module's limits allow it, so it is not the program's fault.
  out.ops(OP.i32Const, 0x7f, OP.i32Eq, OP.if, EMPTY_BLOCK);
  out.byte(OP.i64Const);
  out.signed(context.shape.memory?.maximum ?? 65_536);
  get(wanted);
  out.ops(OP.i64LtS, OP.if, EMPTY_BLOCK, OP.else);
  stop(STOP.hostMemory);
  out.ops(OP.end, OP.end);
  if (chargesPages)
    encode(chargeSmallGrowth([localOf(delta), localOf(old), localOf(scratch)], fillMap, freshPage, fuelGlobal), out);
  get(old);
  out.byte(OP.end);
  return out.finish();
}
