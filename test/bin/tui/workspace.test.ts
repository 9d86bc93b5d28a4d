/** The problems' folders, as the screen prepares them. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { isTemplate } from "../../../bin/solution/choice.ts";
import { DISK } from "../../../bin/solution/files.ts";
import { markProblemFolder } from "../../../bin/support/problem-folder.ts";
import { Workspace } from "../../../bin/tui/workspace.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

const statement = { label: "A", name: "Sum", limits: { timeMs: 1_000, memoryMiB: 256 }, files: [] };
const api = {
  request: async () => ({ type: "statement", statement }),
  call: async () => ({ page: { samples: [], languages: ["python3"] } }),
};

test("screen: a folder that was downloaded earlier gets the template, and keeps an edited sample", async (t) => {
  const directory = await temporaryDirectory(t);
  const folder = await writeTree(path.join(directory, "A"), { "test/sample-1.in": "edited" });
  await markProblemFolder(folder, { dataDir: directory, contest: "c", problem: "sum" });
  const template = { language: "python3", name: "main.py", content: Buffer.from("import sys\n") };
  const opened = Promise.withResolvers();
  const workspace = new Workspace(
    { directory, dataDir: directory, contest: "c", template },
    { api: () => api, onChange: opened.resolve, onSave: () => undefined, onNote: () => undefined },
  );
  workspace.open([{ id: "sum", label: "A", state: "open" }], true);
  await opened.promise;
  workspace.close();
  assert.equal(workspace.works.get("sum").fault, undefined);
  assert.equal(await readFile(path.join(folder, "main.py"), "utf8"), "import sys\n");
  assert.ok(await isTemplate(path.join(folder, "main.py"), DISK));
  assert.equal(await readFile(path.join(folder, "test", "sample-1.in"), "utf8"), "edited");
});

test("screen: after a restart of the node, a test waits until the problem is open again", async (t) => {
  const directory = await temporaryDirectory(t);
  const folder = await writeTree(path.join(directory, "A"), { "main.py": "print(3)" });
  const states = ["wanted", "open"];
  const restarted = { call: async () => ({ problems: [{ id: "sum", state: states.shift() }] }) };
  const workspace = new Workspace({ directory }, { api: () => restarted, onChange: () => undefined });
  workspace.works.set("sum", { folder });
  await workspace.test("sum");
  assert.deepEqual(states, []);
});
