/** The `dikast` command as a bundle. Loading its modules one by one would take most of a process test's time. */
import path from "node:path";
import { bundled } from "../../bin/demo/bundle.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const SOURCE = path.join(ROOT, "bin", "main.ts");

export const [MAIN = SOURCE] = await bundled(ROOT, [SOURCE], (error) => {
  throw error;
});
