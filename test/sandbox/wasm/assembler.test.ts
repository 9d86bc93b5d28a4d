import assert from "node:assert/strict";
import { test } from "node:test";
import { Assembler, exportEntry, functionType, limits, withNames } from "../../../sandbox/wasm/binary/assembler.ts";
import { END, i32, I32, UNREACHABLE } from "../../../sandbox/wasm/binary/code.ts";

const hex = (bytes) => Buffer.from(bytes).toString("hex");
const exportsOf = (module) => new WebAssembly.Instance(new WebAssembly.Module(module)).exports;
const returning = (code) =>
  new Assembler()
    .set({ code: [[0, code, END]], export: [exportEntry("f", "function", 0)], memory: [limits(1, 200)] })
    .set({ function: [0], type: [functionType([], [I32])] })
    .finish();

test("assembler: sections given in any order: the bytes of the specification", () => {
  const sections = ["0105016000017f", "03020100", "0505010101c801", "07050101660000", "0a06010400412a0b"];
  assert.equal(hex(returning(i32.of(42))), `0061736d01000000${sections.join("")}`);
});

test("assembler: entries added to a module: they follow its own", () => {
  const assembler = new Assembler(returning(i32.of(42)));
  assembler.add("export", exportEntry("g", "function", assembler.add("function", 0)));
  assembler.add("code", [0, i32.of(7), END]);
  const { f, g } = exportsOf(assembler.set({ memory: null }).finish());
  assert.deepEqual([f(), g()], [42, 7]);
});

test("assembler: names: a stack trace shows them, and a rewritten module keeps them only on request", () => {
  const plain = returning(UNREACHABLE);
  const named = withNames(plain, "contest", ["solve"]);
  const [{ offset }] = new Assembler(named).bodies();
  assert.throws(exportsOf(named).f, { stack: new RegExp(`contest\\.solve .*:0x${(offset + 1).toString(16)}\\)`) });
  assert.equal(hex(new Assembler(named).finish()), hex(plain));
  assert.equal(hex(new Assembler(named).finish({ keepsCustom: true })), hex(named));
});
