/** The Rules page names the flags that the sandboxes really use. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { NATIVE_LANGUAGES } from "../../../sandbox/docker/languages.ts";
import { C_STANDARD, CPP_STANDARD } from "../../../sandbox/wasm/clang/flags.ts";
import { COMPILERS } from "../../../src/api/handlers/rules.ts";
import { LANGUAGES } from "../../../protocol/model/language.ts";

test("the listed compiler flags are those of the sandboxes", () => {
  assert.ok(COMPILERS["wasm"]?.cpp?.includes(`-std=${CPP_STANDARD} `));
  assert.ok(COMPILERS["wasm"]?.c?.includes(`-std=${C_STANDARD} `));
  for (const language of LANGUAGES) {
    const { compile, run } = NATIVE_LANGUAGES[language];
    const commands = [...compile(["main"]), ...run("main", 256)].join(" ");
    for (const word of (COMPILERS["docker"]?.[language] ?? "missing").split(/,? /))
      assert.ok(commands.includes(word), `${language}: ${word}`);
  }
});
