/** An organizer who is told that a command failed gives it again, so a slow node must not look like a stopped one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { deliver } from "../../bin/support/admin-commands.ts";

test("commands: the node answers only after a minute: the command waits, and succeeds", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const answered = Promise.withResolvers();
  const api = {
    close: () => answered.reject(Object.assign(new Error("the node stopped"), { code: "DIKAST_API_CLOSED" })),
    async *stream() {
      yield await answered.promise;
    },
  };
  const delivering = deliver(api, {}, { type: "order" }, "");
  t.mock.timers.tick(60_000);
  answered.resolve({ type: "sent", id: "3fa2" });
  assert.equal(await delivering, "3fa2");
});
