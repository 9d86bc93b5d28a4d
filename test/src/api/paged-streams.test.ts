import assert from "node:assert/strict";
import { test } from "node:test";
import { PagedStreams } from "../../../src/api/service/paged-streams.ts";

test("paged streams: verdicts never stop: fifty pages are told at a time, each in its turn, and of no other team", (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const streams = new PagedStreams();
  const heard = Array.from({ length: 150 }, () => []);
  const listeners = heard.map((events) => (event) => events.push(event.submissions ?? event.what[0]));
  for (const told of [50, 100, 150]) {
    const event = { type: "standings", submissions: [{ submitter: "0" }, { submitter: "1" }] };
    for (const [index, listener] of listeners.entries()) streams.deliver(`${index}`, listener, event);
    t.mock.timers.tick(250);
    assert.equal(heard.filter((events) => events.includes("board-part")).length, told);
  }
  assert.deepEqual(heard[1][0], [{ submitter: "1" }]);
  assert.deepEqual(heard[2], ["board-part"]);
});
