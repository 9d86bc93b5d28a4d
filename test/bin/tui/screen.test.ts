/** What the keys do, with a terminal and a node that the test plays. */
import assert from "node:assert/strict";
import { once } from "node:events";
import path from "node:path";
import { test } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { markProblemFolder } from "../../../bin/support/problem-folder.ts";
import { Screen } from "../../../bin/tui/screen.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { writeTree } from "../../support/trees.ts";

const SOURCE = "print(3)\n";
const info = { node: "ada", displayName: "Ada", points: null };
const status = { name: "Cup", phase: "running", endsAt: null, clock: { offsetMs: 0 }, evaluating: 0, queued: 0 };
const problems = [{ id: "sum", label: "A", name: "Sum", state: "open" }];
const statement = { label: "A", name: "Sum", limits: { timeMs: 1_000, memoryMiB: 256 }, files: [] };
const REPLIES = {
  node: info,
  problems: { problems },
  outline: { problems },
  board: { board: null },
  clarifications: { notices: [], questions: [] },
  submissions: { submissions: [] },
  "problem-page": { page: { samples: [], languages: ["python3"] } },
  submit: { submission: "3fa2".repeat(16) },
};

async function openScreen(t) {
  const directory = await temporaryDirectory(t);
  const folder = await writeTree(path.join(directory, "A"), { "main.py": SOURCE });
  await markProblemFolder(folder, { dataDir: directory, contest: "c", problem: "sum" });
  const submitted = [];
  const api = {
    request: async () => ({ type: "statement", statement }),
    async call(name, request) {
      if (name === "submit") submitted.push(atob(request.source));
      return REPLIES[name];
    },
    async *stream(_request, signal) {
      yield { type: "hello" };
      await once(signal, "abort");
    },
    close: () => undefined,
  };
  const target = { directory, dataDir: directory, contest: "c" };
  const [opened, closed] = [Promise.withResolvers(), Promise.withResolvers()];
  const running = new Screen({ connect: async () => api, first: { info, status }, target }).run(async (client) => {
    opened.resolve(client);
    return { draw: () => undefined, close: closed.resolve, closed: closed.promise };
  });
  const { frame, onKey, onPaste } = await opened.promise;
  const text = () =>
    stripVTControlCharacters(
      Object.values(frame({ columns: 120, rows: 24 }))
        .flat()
        .join("\n"),
    );
  const sees = (pattern) => eventually(`the screen shows ${pattern}`, () => pattern.test(text()));
  const quit = async () => {
    closed.resolve();
    await running;
  };
  return { submitted, press: onKey, paste: onPaste, text, sees, quit };
}

test("screen: only y confirms a submission, and any other key cancels it", async (t) => {
  const { submitted, press, paste, text, sees, quit } = await openScreen(t);
  try {
    await sees(/256 MiB/);
    for (const key of ["n", "s", "enter", " ", "escape", "q", "down"]) {
      press("s");
      await sees(/Submit main\.py/);
      press(key);
      assert.match(text(), /Cancelled\./, key);
    }
    press("y");
    press("s");
    await sees(/Submit main\.py/);
    paste("y");
    assert.deepEqual(submitted, []);
    press("y");
    await sees(/Submitted 3fa23fa2/);
    assert.deepEqual(submitted, [SOURCE]);
  } finally {
    await quit();
  }
});
