import assert from "node:assert/strict";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { ORGANIZER_HANDLERS } from "../../../src/api/live/organizer.ts";

const NOW = 1_000_000;
const TOMORROW = NOW + 86_400_000;

/** Returns the reply, and the commands that would change the contest. */
async function started(status, inMs) {
  const changes = [];
  const node = completeNode({
    state: { live: null, now: NOW },
    status: () => status,
    command(command, onReply) {
      if (command.type !== "registrations") changes.push(command.wish ?? command);
      const replies = {
        registrations: { type: "registrations", registrations: [{ removed: false }] },
        "open-contest": { type: "opening" },
        order: { type: "ordered" },
      };
      onReply(replies[command.type], true);
      return () => {};
    },
  });
  return [await ORGANIZER_HANDLERS["open-contest"]({ node }, { inMs }), changes];
}

test("starting: a contest without a start time: the sage closes registration, with any delay, as in 0.6.0", async () => {
  for (const inMs of [null, 0, 60_000])
    assert.deepEqual(await started({ hasLobby: true, startsAt: null }, inMs), [
      { type: "opening" },
      [{ type: "open-contest", inMs }],
    ]);
});

test("starting: a scheduled contest, and no delay: it keeps its start, whichever release created it", async () => {
  for (const hasLobby of [true, undefined])
    assert.deepEqual(await started({ hasLobby, startsAt: TOMORROW }, null), [
      { type: "opening", startsAt: TOMORROW },
      [],
    ]);
});

test("starting: a scheduled contest, and a delay: the start moves, or the reason says why it cannot", async () => {
  const [, changes] = await started({ hasLobby: true, startsAt: TOMORROW }, 60_000);
  assert.deepEqual(changes, [{ type: "schedule", startsAt: NOW + 60_000 }]);
  await assert.rejects(started({ startsAt: TOMORROW }, 60_000), /its start cannot move/);
});

test("starting: a delay beyond every date: it is refused before the machine sees it", async () => {
  for (const startsAt of [null, TOMORROW])
    await assert.rejects(started({ hasLobby: true, startsAt }, 1e15), /too far in the future/);
});
