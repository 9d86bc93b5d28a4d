import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { OrganizerBackend } from "../../../../src/servers/page/backend.ts";

test("organizer's backend: closing waits for an operation that arrives meanwhile, even after a failure", async () => {
  const steps = [];
  const backend = new OrganizerBackend({});
  backend.operations = {
    fail: { allow: ["owner"], run: () => nextTurn().then(() => assert.fail("refused")) },
    listen: { allow: ["owner"], run: () => nextTurn().then(() => steps.push("listening")) },
  };
  const close = () => backend.idle().then(() => steps.push("closed"));
  const failing = assert.rejects(backend.call("fail", {}, {}), /refused/);
  await Promise.all([failing, close(), close(), backend.call("listen", {}, {})]);
  assert.deepEqual(steps, ["listening", "closed", "closed"]);
});
