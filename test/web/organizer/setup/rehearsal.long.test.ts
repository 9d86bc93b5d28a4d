/** A rehearsal runs a whole network in separate processes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { rehearse } from "../../../../bin/commands/web/rehearsal.ts";
import type { RehearsalEvent } from "../../../../src/setup/index.ts";
import { packageFiles, writeFolder } from "../../../support/folders.ts";

test("rehearsal: the reference solutions are judged by a network, and one in the wrong folder is reported", async () => {
  const sum = packageFiles("name: Sum\n", {
    "submissions/accepted/right.py": "# @FAKE@ print 1\n",
    "submissions/accepted/wrong.py": "# @FAKE@ print 7\n",
  });
  await using folder = await writeFolder(
    Object.fromEntries(Object.entries(sum).map(([name, text]) => [`sum/${name}`, text])),
    "contest",
  );
  const judged: RehearsalEvent[] = [];
  const isGood = await rehearse(folder.directory, "fake", {
    participants: 3,
    signal: new AbortController().signal,
    onProgress: (news) => news.type === "judged" && judged.push(news),
  });
  assert.equal(isGood, false);
  assert.deepEqual(judged.map(({ text }) => text).toSorted(), [
    "sum/accepted/right.py: AC",
    "sum/accepted/wrong.py: WA, expected AC",
  ]);
});
