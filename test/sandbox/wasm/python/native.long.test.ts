/** Each `native/NAME.ans` is the output of `PYTHONHASHSEED=0 python3 NAME.py` with CPython 3.14 on x86-64 Linux. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, test } from "node:test";
import { InterpreterWorker } from "../interpreter/harness.ts";

const python = new InterpreterWorker();
after(() => python.close());

const folder = new URL("native/", import.meta.url);
const read = (name) => readFileSync(new URL(name, folder), "utf8");

for (const name of readdirSync(folder).filter((each) => each.endsWith(".py"))) {
  test(`python: ${name} prints what it prints in a 64-bit CPython`, async () => {
    const { stdout, stderr } = await python.run({ source: read(name) });
    assert.equal(stderr, "");
    assert.equal(stdout, read(name.replace(/py$/, "ans")));
  });
}

const packed = (shift) => ({
  source: `keys = [x << ${shift} | y for x in range(300) for y in range(300)]\nset(keys), dict.fromkeys(keys)`,
});

test("python: keys that differ only in their upper bits do not slow a set or a dictionary down", async () => {
  const usual = await python.run(packed(20));
  for (const shift of [31, 32, 40]) assert.ok((await python.run(packed(shift))).cost < 2.5 * usual.cost, `${shift}`);
});

test("python: a program that names a remaining difference compiles with a warning", async () => {
  const { status, stderr } = await python.run({ source: "import sys\nf = lambda: sys.getsizeof(1)", command: "check" });
  assert.deepEqual(status, { type: "exited", code: 0 });
  assert.match(stderr, /^main\.py: warning: getsizeof: .* \[differs\]\n$/);
});

test("python: an overflow gets a note only if it may come from the word size", async () => {
  assert.match((await python.run({ source: "import io\nio.BytesIO().seek(2**40)" })).stderr, /note: .* 32 bits/);
  assert.doesNotMatch((await python.run({ source: "2.0 ** 9999" })).stderr, /note/);
});

const AT_EXIT = {
  "the original stdout": `sys.stdout = io.StringIO()\natexit.register(lambda: sys.__stdout__.write("42\\n"))`,
  "a file that was opened on it": `write = open(1, "w").write\nwrite("42\\n")`,
  "a wrapper of its buffer": `files = [io.TextIOWrapper(sys.stdout.buffer)]\nprint(42, file=files[0])`,
  "a file of the program's own class": `class Out(io.IOBase):\n  def flush(self): os.write(1, b"42\\n")\nout = Out()`,
  "a finalizer": "class Last:\n  def __del__(self): print(42)\nkept = [Last()]",
};

for (const [name, source] of Object.entries(AT_EXIT)) {
  test(`python: the exit loses no output of ${name}`, async () => {
    const { stdout, stderr } = await python.run({ source: `import atexit, io, os, sys\n${source}` });
    assert.deepEqual([stdout, stderr], ["42\n", ""]);
  });
}
