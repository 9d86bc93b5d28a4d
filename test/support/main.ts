/** The `dikast` command, which tests start as users do: through the launcher, and from its bundles. */
import path from "node:path";
import { PROGRAM } from "../../bin/launch/bundles.cjs";
import { currentBuild } from "../../system/files/build-cache/current.cjs";

const ROOT = path.resolve(import.meta.dirname, "../..");
/** Coverage is counted for the sources only. */
const IS_BUNDLED = !process.env["NODE_V8_COVERAGE"];

export const MAIN = path.join(ROOT, "bin", IS_BUNDLED ? "dikast.cjs" : "main.ts");

// Nodes that start together would each bundle the program. Quick tests start theirs in a world, which needs no bundle.
if (IS_BUNDLED && process.env["DIKAST_TEST_QUICK"] === undefined && currentBuild(ROOT, PROGRAM) === undefined)
  await (await import("../../bin/launch/checkout/make-bundle.ts")).cachedProgram(ROOT);
