/** Runs the real linter, with the project's rules, on a tree of small faults. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import config from "../../oxlint.config.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");

const CASES = [
  ["sage/package.ts", `export { x } from "level";`, "no-restricted-imports"],
  ["protocol/model/builtin.ts", `export { x } from "node:fs";`, "no-restricted-imports"],
  ["protocol/contest/dynamic.ts", `export const x = import("pino");`, "no-restricted-imports"],
  ["protocol/model/random.ts", `export { randomBytes } from "@noble/hashes/utils.js";`, "no-restricted-imports"],
  ["protocol/model/scope.ts", `export { sha256 } from "@noble/hashes/sha2.js";`],
  ["protocol/model/relative.ts", `export { x } from "../../a/b.ts";\nexport { y } from "./c.ts";`],
  ["src/node/stream.ts", `export { lpStream } from "@libp2p/utils";`, "no-restricted-imports"],
  ["sessions/clock.ts", `export const now = Date.now();`, "no-restricted-properties"],
  ["sessions/date.ts", `export const now = new Date();`, "no-current-date"],
  ["sessions/given-instant.ts", `export const given = new Date(5);`],
  ["sage/timer.ts", `setTimeout(run, 5);`, "no-restricted-globals"],
  ["sage/async.ts", `export async function run() {}`, "no-async-await"],
  ["src/api/views/clock.ts", `export const now = Date.now();`, "no-restricted-properties"],
  ["sandbox/clock.ts", `export const now = Date.now();`],
  ["src/guest-client/clock.ts", `export const now = Date.now();`, "no-system-clock"],
  ["src/guest-client/date.ts", `export const now = new Date();`, "no-system-clock"],
  ["bin/tui/timer.ts", `setInterval(run, 5);`, "no-system-clock"],
  [
    "bin/tui/delay.ts",
    `import { setTimeout as delay } from "node:timers/promises";\nawait delay(5);`,
    "no-system-clock",
  ],
  ["bin/tui/module.ts", `import timers from "node:timers/promises";\nawait timers.setTimeout(5);`, "no-system-clock"],
  ["src/guest-client/global-timer.ts", `globalThis.setTimeout(run, 5);`, "no-system-clock"],
  ["src/guest-client/global-clock.ts", `export const now = window.performance.now();`, "no-system-clock"],
  ["bin/tui/own-timer.ts", `import { setInterval } from "../../system/clock/index.ts";\nsetInterval(run, 5);`],
  ["sim/cycle-a.ts", `import type { B } from "./cycle-b.ts";\nexport type A = B[];`, "no-cycle"],
  ["sim/cycle-b.ts", `import type { A } from "./cycle-a.ts";\nexport type B = A[];`, "no-cycle"],
  ["bin/blind.ts", `save().catch(() => undefined);`, "no-swallowed-error"],
  ["bin/unused.ts", `save().catch((_error) => undefined);`, "no-swallowed-error"],
  ["web/blind-then.ts", `save().then(show, () => false);`, "no-swallowed-error"],
  ["bin/blind-try.ts", `export async function f() { try { await save(); } catch { show(); } }`, "no-swallowed-error"],
  ["bin/blind-sync.ts", `try { save(); } catch { show(); }`, "no-swallowed-error"],
  ["bin/expected.ts", `try { save(); } catch (error) { expectError(error, "ENOENT"); }`],
  ["bin/logged.ts", `save().catch(logFailure("save"));`],
  ["bin/replaced.ts", `save().catch(() => { throw refusal(); });`],
];

const tree = mkdtempSync(path.join(tmpdir(), "dikast-lint-"));
after(() => rmSync(tree, { recursive: true, force: true }));
const jsPlugins = config.jsPlugins.map((file) => path.join(ROOT, file));
for (const [file, text] of [...CASES, [".oxlintrc.json", JSON.stringify({ ...config, jsPlugins })]]) {
  mkdirSync(path.dirname(path.join(tree, file)), { recursive: true });
  writeFileSync(path.join(tree, file), text);
}
const linter = [path.join(ROOT, "node_modules/oxlint/bin/oxlint"), "--format=json"];
const { diagnostics } = JSON.parse(spawnSync(process.execPath, linter, { cwd: tree, encoding: "utf8" }).stdout);

for (const [file, , rule] of CASES)
  test(`lint: ${file}: ${rule ?? "allowed"}`, () => {
    const found = diagnostics.filter(({ filename }) => filename === file).map(({ code }) => /\((.*)\)/.exec(code)[1]);
    assert.deepEqual(found, rule === undefined ? [] : [rule]);
  });
