import assert from "node:assert/strict";
import { test } from "node:test";
import { ABSENCE_MS, Duty, SETTLING_MS, UNSHARED_MAX } from "../../../../src/node/mail/duty.ts";

function machine(t, self) {
  t.mock.timers.enable({ apis: ["Date"], now: 1_000_000 });
  const world = { organizers: ["a", "b", "c"], connected: ["a", "b", "c"], shared: 0 };
  const duty = new Duty({
    self,
    organizers: () => world.organizers,
    connected: () => world.connected,
    sharedRevision: () => world.shared,
  });
  const pass = (ms) => {
    for (let passed = 0; passed <= ms; passed += 1_000) {
      t.mock.timers.tick(1_000);
      duty.look();
    }
  };
  return { world, duty, pass };
}

for (const [self, takesOver] of [
  ["b", true],
  ["c", false],
])
  test(`sending mail: the laptop is gone: standby ${self} ${takesOver ? "takes over" : "leaves it to the first"}`, (t) => {
    const { world, duty, pass } = machine(t, self);
    pass(2 * ABSENCE_MS);
    world.connected = ["b", "c"];
    pass(ABSENCE_MS / 2);
    assert.equal(duty.sendsFor("a"), false);
    pass(ABSENCE_MS / 2);
    assert.equal(duty.sendsFor("a"), takesOver);

    world.connected = ["a", "b", "c"];
    pass(0);
    assert.equal(duty.sendsFor("a"), false);
  });

test("sending mail: after a start or a sleep, a machine first hears what its standbys have sent", (t) => {
  const { duty, pass } = machine(t, "a");
  for (let round = 0; round < 2; round += 1) {
    assert.equal(duty.sendsFor("a"), false);
    pass(SETTLING_MS / 2);
    assert.equal(duty.sendsFor("a"), false);
    pass(SETTLING_MS / 2);
    assert.equal(duty.sendsFor("a"), true);
    t.mock.timers.tick(ABSENCE_MS);
  }
});

test("sending mail: a machine that was replaced sends nothing, and its successor starts at once", (t) => {
  const { world, duty, pass } = machine(t, "a");
  world.organizers = ["b"];
  pass(2 * ABSENCE_MS);
  assert.equal(duty.sendsFor("a"), false);
  world.organizers = ["a"];
  pass(0);
  assert.equal(duty.sendsFor("b"), true);
});

test("sending mail: a machine stays only a few messages ahead of its standby", (t) => {
  const { world, duty } = machine(t, "a");
  let revision = 0;
  while (duty.isShared() && revision < 100) duty.noteAttempt((revision += 1));
  assert.equal(revision, UNSHARED_MAX);
  world.shared = 1;
  assert.equal(duty.isShared(), true);
});
