/**
 * Runs the test files that are named on standard input, one after another, so that the product's modules are loaded
 * and optimized only once. Each file becomes a suite, which keeps its top-level hooks away from the other files.
 */
import { syncBuiltinESMExports } from "node:module";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import { loadNodeTest } from "./node-test.ts";
import { FILE_SUITE, PLACEHOLDER } from "./reporter.ts";

const EXIT_MS = 2_000;
const FLUSH_MS = 500;

const { describe, test } = loadNodeTest();
const environment = { ...process.env };
const directory = process.cwd();

const input = createInterface({ input: process.stdin });
input.on("line", (file) => {
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
  process.chdir(directory);
  // Work that waited for a test's clock never ends, and the next file must not wait for it (system/clock/work.ts).
  Reflect.deleteProperty(globalThis, Symbol.for("dikast.work"));
  // A node that has restored a long log leaves V8 collecting often, and rejecting the compile cache (restoring.ts).
  setFlagsFromString("--heap-growing-percent=0");
  // When a mock of a built-in function ends, named imports keep it.
  syncBuiltinESMExports();
  void describe(FILE_SUITE, async () => {
    void test(PLACEHOLDER, { skip: true });
    await import(pathToFileURL(file).href);
  });
});

// A failed clean-up can leave a browser open, which would hold the run up. Node's --test-force-exit is no remedy,
// because it silently drops the tests that a file defines after a top-level await.
input.on("close", () => setTimeout(exit, EXIT_MS).unref());

function exit(): void {
  // This makes Node report the errors that were thrown outside any test.
  process.emit("beforeExit", 0);
  setTimeout(() => process.exit(), FLUSH_MS);
}
