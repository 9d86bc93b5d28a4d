/** `npm run check`: types, lint, format, imports and wording. All steps run, even if one fails. */
import { spawnSync } from "node:child_process";
import path from "node:path";

const ROOT = path.resolve(import.meta.dirname, "..");
/** The packages' own JavaScript, because the files in `node_modules/.bin` are shell scripts on Windows. */
const tool = (name: string, ...args: string[]): readonly string[] => [path.join(ROOT, "node_modules", name), ...args];

const steps = [
  // Tests need no type annotations, so only the source is checked. The linter covers both.
  { name: "types", args: tool("typescript/bin/tsc", "--noEmit", "-p", "tsconfig.check.json") },
  { name: "page types", args: tool("typescript/bin/tsc", "--noEmit", "-p", "web") },
  { name: "lint", args: tool("oxlint/bin/oxlint", "--type-aware", "--deny-warnings") },
  { name: "format", args: tool("@biomejs/biome/bin/biome", "format", ".") },
  { name: "arrows", args: [path.join(ROOT, "scripts", "arrows.ts")] },
  { name: "tidy", args: [path.join(ROOT, "scripts", "tidy.ts")] },
] as const;

const wanted = process.argv.slice(2);
const chosen = steps.filter((step) => wanted.length === 0 || wanted.includes(step.name));
const failed = chosen.filter((step) => {
  const result = spawnSync(process.execPath, step.args, {
    cwd: ROOT,
    stdio: "inherit",
    // The tools' launchers call `node`: it has to be this one.
    env: { ...process.env, PATH: `${path.dirname(process.execPath)}${path.delimiter}${process.env["PATH"] ?? ""}` },
  });
  console.log(`${result.status === 0 ? "ok  " : "FAIL"} ${step.name}`);
  return result.status !== 0;
});
process.exit(failed.length === 0 ? 0 : 1);
