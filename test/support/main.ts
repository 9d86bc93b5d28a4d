/** The `dikast` command as a bundle. Loading its modules one by one would take most of a process test's time. */
import path from "node:path";
import { bundled } from "../../bin/demo/bundle.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const SOURCE = path.join(ROOT, "bin", "main.ts");

// Coverage is counted for the sources only.
export const [MAIN = SOURCE] = process.env["NODE_V8_COVERAGE"]
  ? []
  : await bundled(ROOT, [SOURCE], (error) => {
      throw error;
    });
