/** What contestants see of an interactive problem: the sample interactions, never the interactor's input. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readProblemText } from "../../../../src/node/runtime/problem-text.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { packageFiles, writeFolder } from "../../../support/folders.ts";

const FILES = {
  "data/sample/1.interaction": "<5\n>3\n",
  "data/sample/1.in": "the secret is 3\n",
  "data/sample/1.ans": "3\n",
  "output_validators/talk/talk.py": "",
};

for (const [what, yaml, shown] of [
  ["an interactive problem", "name: Guess\nvalidation: custom interactive\n", ["1.interaction"]],
  ["any other problem", "name: Sum\n", ["1.ans", "1.in", "1.interaction"]],
] as const) {
  test(`statement: samples of ${what}: ${shown.join(", ")}`, async () => {
    await using folder = await writeFolder(packageFiles(yaml, FILES));
    const { problem, directory } = await readPackage(folder.directory);
    const library = { use: async () => await Promise.resolve({ problem, directory, release: () => undefined }) };
    const view = { id: "p", label: "A", name: "P", state: "open", chunksDone: 1, chunksTotal: 1, fault: null } as const;
    const text = await readProblemText(library as unknown as Parameters<typeof readProblemText>[0], [view], "p");
    const samples = text.files.map(({ path }) => path).filter((path) => path.startsWith("data/sample/"));
    assert.deepEqual(
      samples,
      shown.map((name) => `data/sample/${name}`),
    );
    assert.equal(text.interactive, what !== "any other problem");
  });
}
