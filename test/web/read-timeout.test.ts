import assert from "node:assert/strict";
import { test } from "node:test";
import { isUnreachable } from "../../src/guest-client/transport.ts";
import { ReadTimeout } from "../../web/read-timeout.ts";

test("a read that hangs is cancelled as an outage, and the next one gets longer", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const [timeout, closed, signals] = [new ReadTimeout(), new AbortController(), []];
  const read = async (signal) => {
    signals.push(signal);
    return await new Promise((resolve) => setTimeout(resolve, 200_000, "reply"));
  };
  const first = timeout.run(read, closed.signal);
  t.mock.timers.tick(60_000);
  await assert.rejects(first, isUnreachable);
  const second = timeout.run(read, closed.signal);
  t.mock.timers.tick(200_000);
  assert.equal(await second, "reply");
  void timeout.run(read, closed.signal);
  closed.abort();
  assert.deepEqual(
    signals.map(({ aborted }) => aborted),
    [true, false, true],
  );
});
