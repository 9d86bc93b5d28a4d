/** Reads the steps of a guide, so that a test fails when the guide and the page disagree. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";

/**
 * `name` is the beginning of a chapter's heading in the teachers' guide. `names` are the controls that its numbered
 * sections name in bold, in order. `next` takes the first of them.
 */
export async function readGuide(name: string) {
  const text = await readFile(new URL("../../../docs/guides/classroom.md", import.meta.url), "utf8");
  const chapter = text.split(/^## /m).find((each) => each.startsWith(name)) ?? assert.fail(`no chapter "${name}"`);
  const steps = chapter
    .split(/^(?=### )/m)
    .filter((section) => /^### \d/.test(section))
    .join("");
  const commands = [...steps.matchAll(/```sh\n([^`]*)```/g)].flatMap(([, block]) => block.trim().split("\n"));
  const names = [...steps.matchAll(/\*\*([^*]+)\*\*/g)].map(([, bold]) => bold.replaceAll(/\s+/g, " "));
  return { commands, names, next: () => names.shift() ?? assert.fail(`"${name}" has fewer steps than the test`) };
}
