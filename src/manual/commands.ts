/** The command reference is generated, so the repository has only its introduction. The build adds the rest. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { whenRejected } from "../../system/errors/index.ts";

export const COMMANDS_PAGE = "docs/reference/cli.md";

let generated: Promise<string> | undefined;

/** What the page's file lacks, which is nothing in a built package. */
export async function missingCommands(): Promise<string> {
  const isClone = import.meta.url.endsWith(".ts");
  if (!isClone) return "";
  if (generated === undefined) {
    generated = generate();
    whenRejected(generated, () => (generated = undefined));
  }
  return await generated;
}

/** Loading every command takes seconds, so another process does it, and a running contest is not held up. */
async function generate(): Promise<string> {
  const script = fileURLToPath(new URL("../../scripts/cli-reference.ts", import.meta.url));
  return (await promisify(execFile)(process.execPath, [script], { windowsHide: true })).stdout;
}
