/** Reads the steps of a guide, so that a test fails when the guide and the page disagree. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";

/** `names` are the controls that the numbered sections name in bold, in order. `next` takes the first of them. */
export async function readGuide(name: string) {
  const text = await readFile(new URL(`../../../docs/guides/${name}.md`, import.meta.url), "utf8");
  const steps = text
    .split(/^(?=## )/m)
    .filter((section) => /^## \d/.test(section))
    .join("");
  const commands = [...steps.matchAll(/```sh\n([^`]*)```/g)].flatMap(([, block]) => block.trim().split("\n"));
  const names = [...steps.matchAll(/\*\*([^*]+)\*\*/g)].map(([, bold]) => bold.replaceAll(/\s+/g, " "));
  return { commands, names, next: () => names.shift() ?? assert.fail(`${name}.md has fewer steps than the test`) };
}
