import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

const moduleOf = (name) => JSON.stringify(import.meta.resolve(`../../../protocol/model/functions/${name}.ts`));

test("function tests: 31 MB of nested lists are checked within a heap of 128 MiB", () => {
  const script = `import { parseSignature } from ${moduleOf("signature")};
    import { mistakeInArguments } from ${moduleOf("test-mistakes")};
    const text = Buffer.from("[" + "[[[1]]],".repeat(3_875_000) + "]");
    console.log(mistakeInArguments(text, parseSignature("f(a: int[][][][]): int")) ?? "fits");`;
  const flags = ["--max-old-space-size=128", "--input-type=module", "--eval"];
  assert.equal(execFileSync(process.execPath, [...flags, script], { encoding: "utf8" }), "fits\n");
});
