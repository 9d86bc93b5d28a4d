/** Clean stops in a contest whose sage may not take the log over (liveness.md, "Clean stops"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { stoppable } from "./script.ts";

const outcomesOf = (exits) => exits.map(({ outcome }) => outcome).sort((a, b) => a.localeCompare(b));

test("stopping: all three members stop: no node waits for a successor, and the council stays as it is", () => {
  const s = stoppable({ participants: 3, councilSize: 3, fallback: false });
  const { council } = s.ledger();
  const exits = s.stop([1, 2, 3]);
  s.wait(4);
  assert.deepEqual(outcomesOf(exits), ["done", "done", "done"]);
  assert.deepEqual(s.ledger().council, council);
});

test("stopping: two of four nodes stop: one is replaced, and the other stays on the smallest council", () => {
  const s = stoppable({ participants: 4, councilSize: 3, fallback: false });
  const exits = s.stop(s.far.filter((node) => node !== s.leader()).slice(0, 2));
  s.wait(8);
  assert.equal(exits.length, 2);
  assert.equal(s.ledger().attendance.departed.size, 1);
  assert.equal(s.ledger().council.length, 3);
});

test("stopping: the council is dead: the leader refuses a departure, so the node need not wait", () => {
  const s = stoppable({ participants: 5, councilSize: 3, fallback: false });
  const leader = s.leader();
  const node = s.near.find((each) => each !== leader);
  for (const member of s.far) if (member !== leader) s.world.crash(member);
  s.submit(leader);
  s.wait(1);
  const exits = s.stop([node]);
  s.wait(1);
  assert.deepEqual(outcomesOf(exits), ["no-successor"]);
});
