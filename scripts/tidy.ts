/**
 * `node scripts/tidy.ts [--words] [PATH …]` lists banned words and overlong comments in the given files and folders,
 * or in the whole tree. `--words` lists only the banned words.
 */
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { textProblems } from "./tidy/text-rules.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const CHECKED = ["*.md", "{bench,bin,docs,sage,sandbox,scripts,sessions,sim,src,test,web}/**/*.{ts,tsx,mjs,md}"];
/** Other people's programs and data, and the places whose job is to name the old words. */
const EXEMPT =
  /^(bench\/corpus|src\/compat|test\/fixtures|scripts\/tidy\/banned-words|test\/scripts\/tidy)|\/testdata\//;
/** These files are older than the lint and type checks, and get no rename or comment pass. */
const OLDER_THAN_CHECKS =
  /^(sandbox\/(engine|sandbox)|src\/model\/(bytes|codec|errors|hashing|ids|index|language|machine|problem|random|signing|time|verdict))\.ts$/;

const args = process.argv.slice(2);
const wanted = args.filter((arg) => !arg.startsWith("--"));
const problems = globSync(CHECKED, { cwd: ROOT })
  .map((file) => file.replaceAll(path.sep, "/"))
  .filter((file) => !EXEMPT.test(file) && !OLDER_THAN_CHECKS.test(file))
  .filter((file) => wanted.length === 0 || wanted.some((prefix) => file.startsWith(prefix)))
  .sort()
  .flatMap((file) => textProblems(file, readFileSync(path.join(ROOT, file), "utf8")))
  .filter((problem) => !args.includes("--words") || !problem.endsWith(" columns"));
for (const problem of problems) console.log(problem);
console.log(`tidy: ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;
