import assert from "node:assert/strict";
import { test } from "node:test";
import { collectedDraft } from "../../support/drafts.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const ADA = guestNamed("ada");
const LESSON = "name: Lesson\nduration: 1m\nevaluators: organizers\ncollect_drafts: true\n";

test("collected drafts: one that arrives over ten seconds after the end is late, whatever its browser claims", async (t) => {
  const { node, start, browserOf, passTo, call } = await memoryNode(t, LESSON);
  await start({ Ada: ADA });
  const ada = await browserOf(ADA);
  const { startsAt, endsAt } = node.status();
  const deliverAt = async (ms, edits) => {
    await passTo(ms);
    await ada.call("save-drafts", { drafts: [collectedDraft(node, "ada", { edits, at: endsAt - 1000 })] });
    return (await call("collected-draft", { team: ADA.id, problem: "sum" })).draft;
  };

  assert.equal((await deliverAt(69_000, 1)).lateAt, undefined);

  const { at, lateAt } = await deliverAt(71_000, 2);
  assert.equal(at, endsAt - 1000);
  assert.ok(startsAt + 71_000 <= lateAt && lateAt <= Date.now(), `it is marked as late at ${lateAt}`);
});
