/** Three machines give marks with wrong clocks, hear each other at random, and restart. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { eraseNotes, gradesRevision, marksAt, setMark } from "../../../../src/api/handlers/marks.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { markItems } from "../../../../src/api/handlers/open-items/conflicts.ts";
import { serviceNode } from "../../../support/service-node.ts";
import { phraseText } from "../../../../src/api/views/open-words.ts";

const TEAMS = ["ada", "bob"];
const GRADES = {
  startsAt: 0,
  teams: TEAMS.map((team) => ({ team, name: team })),
  problems: [{ id: "sum", label: "A", maxMicros: null }],
};

/** `known` is the model: the edits that this machine has heard of, each with those that its author knew. */
class Machine {
  store = new MemoryStore();
  known = new Set();
  now = 1000;
  state = { live: null };
  stateNow = () => this.state;
  organizing = { desk: this.newDesk() };

  newDesk() {
    return new LwwMap(
      this.store,
      () => undefined,
      () => this.now,
    );
  }

  async mark(team, points) {
    await setMark(this, GRADES, { team, problem: "sum", decision: points === null ? null : { type: "mark", points } });
    this.known.add({ team, points, knew: new Set(this.known) });
  }

  async hear(other) {
    await this.organizing.desk.merge(other.organizing.desk.entries());
    this.known = this.known.union(other.known);
  }

  async restart() {
    this.organizing.desk = this.newDesk();
    await this.organizing.desk.load();
  }

  check() {
    const { decisions, conflicts = {} } = marksAt(this);
    for (const [team, edits] of Map.groupBy(this.known, (edit) => edit.team)) {
      const standing = edits.filter((edit) => !edits.some(({ knew }) => knew.has(edit)));
      const shown = [decisions[`${team}/sum`], ...(conflicts[`${team}/sum`] ?? [])].map((each) => each?.points ?? null);
      const expected = new Set(standing.map(({ points }) => points));
      assert.deepEqual([new Set(shown), shown.length], [expected, expected.size]);
    }
  }
}

const STEP = fc.record({
  action: fc.constantFrom("mark", "mark", "hear", "hear", "restart"),
  machine: fc.nat(2),
  other: fc.nat(2),
  team: fc.constantFrom(...TEAMS),
  points: fc.option(fc.nat(4)),
  now: fc.constantFrom(0, 1000, 1001, 3_600_000),
});

test("desk: concurrent marks, partitions and wrong clocks: each counts, was knowingly replaced, or is a conflict", async () => {
  const property = fc.asyncProperty(fc.array(STEP, { minLength: 10, maxLength: 30 }), async (steps) => {
    const machines = [new Machine(), new Machine(), new Machine()];
    for (const { action, machine, other, team, points, now } of steps) {
      const own = Object.assign(machines[machine], { now });
      const before = { revision: gradesRevision(own), edits: own.known.size };
      if (action === "mark") await own.mark(team, points);
      else if (action === "hear") await own.hear(machines[other]);
      else await own.restart();
      own.check();
      if (own.known.size > before.edits) assert.notEqual(gradesRevision(own), before.revision);
    }
    for (const own of machines) for (const other of machines) await own.hear(other);
    machines[0].check();
    for (const own of machines) assert.deepEqual(marksAt(own), marksAt(machines[0]));
  });
  await fc.assert(property, { seed: 1, numRuns: 80 });
});

test("desk: conflicting marks: the teacher is told both, and erasing the pupil removes both", async () => {
  const [one, other] = [new Machine(), new Machine()];
  await Promise.all([one.mark("ada", 1), other.mark("ada", 2)]);
  await one.hear(other);
  const ledger = { basis: { manifest: GRADES } };
  const [{ text, teams, accept }] = markItems({ node: serviceNode(), ledger, marks: marksAt(one) });
  assert.match(phraseText(text), /problem A .* mark of 2 instead of a mark of 1/);
  assert.deepEqual([teams, accept.steps[0].decision.points], [["ada"], 1]);
  await eraseNotes(one, ["ada"]);
  await one.hear(other);
  assert.doesNotMatch(JSON.stringify(one.organizing.desk.entries()), /points/);
});
