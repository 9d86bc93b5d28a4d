/**
 * Reuses an interpreter's instance, because fresh memory causes a page fault for every page. Between programs, all
 * mutable state is restored, so a program sees the same instance as a new one. If that is not possible, the instance is
 * dropped.
 */
import { EXTERNAL, HEADER_BYTES, leb, SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";
import { resetToSnapshot, type Snapshot } from "./snapshot.ts";

const PREFIX = "state.";
const MUTABLE = 1;

/**
 * Exports the state that a program can change and the host could not otherwise reach: mutable globals, and all tables
 * and memories after the first. The module must be trusted, have at least one export, and never write to its first
 * table; the others must begin empty.
 */
export function exposeState(module: Uint8Array): Uint8Array {
  const exported: Uint8Array[] = [];
  const counts: Record<number, number> = { [EXTERNAL.table]: 0, [EXTERNAL.memory]: 0, [EXTERNAL.global]: 0 };
  const found = (kind: number, isState: boolean): void => {
    const index = counts[kind] ?? 0;
    counts[kind] = index + 1;
    if (!isState) return;
    const name = new TextEncoder().encode(`${PREFIX}${kind}.${index}`);
    exported.push(Uint8Array.from(leb(name.length)), name, Uint8Array.of(kind), Uint8Array.from(leb(index)));
  };
  const parts: Uint8Array[] = [module.subarray(0, HEADER_BYTES)];
  for (const { id, reader, end, whole } of sectionsOf(module)) {
    if (id === SECTION.import) for (let left = reader.u32(); left > 0; left -= 1) found(skipImport(reader), false);
    if (id === SECTION.table)
      for (let left = reader.u32(); left > 0; left -= 1) {
        reader.byte();
        skipLimits(reader);
        found(EXTERNAL.table, counts[EXTERNAL.table] !== 0);
      }
    if (id === SECTION.memory)
      for (let left = reader.u32(); left > 0; left -= 1) {
        skipLimits(reader);
        found(EXTERNAL.memory, counts[EXTERNAL.memory] !== 0);
      }
    if (id === SECTION.global)
      for (let left = reader.u32(); left > 0; left -= 1) {
        reader.byte();
        found(EXTERNAL.global, reader.byte() === MUTABLE);
        skipConstant(reader);
      }
    if (id === SECTION.export) {
      const kept = reader.u32();
      const body = Buffer.concat([
        Uint8Array.from(leb(kept + exported.length / 4)),
        module.subarray(reader.offset, end),
        ...exported,
      ]);
      parts.push(Uint8Array.of(id), Uint8Array.from(leb(body.length)), body);
    } else parts.push(whole);
  }
  return Buffer.concat(parts);
}

/** @returns its kind. */
function skipImport(reader: Reader): number {
  reader.name();
  reader.name();
  const kind = reader.byte();
  if (kind === EXTERNAL.function) reader.u32();
  else if (kind === EXTERNAL.memory) skipLimits(reader);
  else {
    // A tag's attribute and its type, a global's type and whether it is mutable, a table's type.
    reader.byte();
    if (kind === EXTERNAL.table) skipLimits(reader);
    else reader.u32();
  }
  return kind;
}

function skipLimits(reader: Reader): void {
  const hasMaximum = (reader.byte() & 1) !== 0;
  reader.u32();
  if (hasMaximum) reader.u32();
}

const CONSTANT = { i32: 0x41, i64: 0x42, f32: 0x43, f64: 0x44, global: 0x23, nothing: 0xd0, end: 0x0b } as const;

/** Skips one constant and `end`, which is how all interpreters' globals are initialized. */
function skipConstant(reader: Reader): void {
  const opcode = reader.byte();
  if (opcode === CONSTANT.f32) reader.offset += 4;
  else if (opcode === CONSTANT.f64) reader.offset += 8;
  else while (reader.byte() > 127);
  if (reader.byte() !== CONSTANT.end) throw new RangeError("a global begins with more than a constant");
}

/** An instance's state before its first program, apart from its memory. */
export class FreshState {
  readonly #snapshot: Snapshot;
  readonly #globals: readonly { readonly global: WebAssembly.Global; readonly value: unknown }[];
  readonly #tables: readonly WebAssembly.Table[];
  readonly #memories: readonly { readonly memory: WebAssembly.Memory; readonly bytes: Uint8Array }[];

  /**
   * To be made before the first program, of a module with `exposeState`; `imported` are the globals that it was given.
   */
  constructor(instance: WebAssembly.Instance, imported: readonly WebAssembly.Global[], snapshot: Snapshot) {
    const state = Object.entries(instance.exports).flatMap(([name, value]) => (name.startsWith(PREFIX) ? [value] : []));
    const globals = [...imported, ...state.filter((each) => each instanceof WebAssembly.Global)];
    this.#snapshot = snapshot;
    this.#globals = globals.map((global) => ({ global, value: global.value as unknown }));
    this.#tables = state.filter((each) => each instanceof WebAssembly.Table);
    this.#memories = state
      .filter((each) => each instanceof WebAssembly.Memory)
      .map((memory) => ({ memory, bytes: new Uint8Array(memory.buffer).slice() }));
  }

  /** @returns false if a program has grown the memory or a table, which cannot be undone. */
  restore(memory: Uint8Array): boolean {
    if (memory.length !== this.#snapshot.memoryBytes) return false;
    if (this.#tables.some(({ length }) => length > 0)) return false;
    if (this.#memories.some((each) => each.memory.buffer.byteLength !== each.bytes.length)) return false;
    for (const { global, value } of this.#globals) global.value = value;
    for (const each of this.#memories) new Uint8Array(each.memory.buffer).set(each.bytes);
    resetToSnapshot(memory, this.#snapshot);
    return true;
  }
}
