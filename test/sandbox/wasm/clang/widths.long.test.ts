/** Compares the library's widths and limits with those that `scripts/record-widths.ts` has recorded from g++. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { differencesIn } from "../../../../sandbox/wasm/clang/differences.ts";
import { ClangWorker } from "./harness.ts";

const worker = new ClangWorker();
after(() => worker.close());

const HEADERS = "float inttypes limits math signal stddef stdint stdio stdlib string sys/types time uchar wchar wctype";
const INCLUDES = HEADERS.replaceAll(/(\S+) ?/g, "#include <$1.h>\n");

/** Variables are only declared, so that their classes need no code. */
function probe([type, written, , value], index) {
  const expression = written.replaceAll(/\bx\b/g, `x${index}`);
  const shown = value === "-" ? "0, 0" : `1, ${expression}`;
  const variable = type === "-" ? "" : `extern ${type} x${index};`;
  return `{ ${variable} typedef __typeof__(((void)0, ${expression})) T; show((T)-1 < 0, sizeof(T), ${shown}); }`;
}

/** `wint_t` has the same width, and no character reaches its sign bit. */
const isWideCharacter = (row) => /^- (?:\(wint_t|tow|\w+wc)\S* u32 - i32 -$/.test(row.join(" "));

function isReported([type, expression]) {
  return differencesIn([{ name: "a.cc", bytes: Buffer.from(`${type} x; y = ${expression} * n;`) }]) !== "";
}

for (const { language, tables, start } of [
  { language: "c", tables: ["c"], start: INCLUDES },
  { language: "cpp", tables: ["c", "cpp"], start: `#include <bits/stdc++.h>\n${INCLUDES}using namespace std;` },
])
  test(`clang: widths and limits in ${language}: each is that of g++, or its use is reported`, async (t) => {
    const rows = tables
      .flatMap((name) =>
        readFileSync(path.join(import.meta.dirname, "widths", `${name}.txt`), "utf8")
          .trim()
          .split(/\r?\n/),
      )
      .map((line) => line.split(" "));
    const source = `${start}
      __attribute__((noinline)) void show(int is_signed, int bytes, int has_value, long long value) {
        printf(!has_value ? "%c%d -\\n" : is_signed ? "%c%d %lld\\n" : "%c%d %llu\\n", is_signed ? 'i' : 'u', 8 * bytes, value);
      }
      int main() {\n${rows.map(probe).join("\n")}\n}`;
    const ran = await worker.run({ language, files: { [`a.${language}`]: source }, compileLimits: { timeMs: 60_000 } });
    assert.equal(ran.type, "ran", ran.log.match(/.*error.*/g)?.join("\n"));
    const found = ran.stdout.split("\n");
    const differing = rows.map((row, at) => [...row, found[at]]).filter((row) => `${row[2]} ${row[3]}` !== row[4]);
    t.diagnostic(`${differing.length} of ${rows.length} differ`);
    assert.deepEqual(
      differing.filter((row) => !isReported(row) && !isWideCharacter(row)).map((row) => row.join(" ")),
      [],
    );
  });

test("clang: a program that compiles only with narrow types, or has no defined order: is warned about", async () => {
  const source = `#include <string>
    int add(int a, int b) { return a + b; }
    void take(decltype(sizeof 0)& size) {}
    int main() { size_t n = 1; take(n); int i = 0; return add(i++, i); }`;
  const { log } = await worker.run({ files: { "a.cc": source }, run: false });
  assert.match(log, /^a\.cc: warning: some uses of long or size_t have 32 bits.*\[differs\]$/m);
  assert.match(log, /^a\.cc:4.* unsequenced .*\[differs\]$/m);
});
