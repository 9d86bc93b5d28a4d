/** Three machines give marks with wrong clocks, hear each other at random, and restart. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { gradesRevision, marksAt, setMark } from "../../../../src/api/handlers/marks.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { guestNamed, memoryNode } from "../../../support/memory-node.ts";

const YAML = "name: Marks\nproblems: [sum]\n";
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

  /** The node gets an empty desk with a clock of its own. */
  constructor({ node }) {
    this.node = node;
    this.organizing = Object.assign(node.organizing, { desk: this.newDesk() });
  }

  newDesk() {
    return new LwwMap(
      this.store,
      () => undefined,
      () => this.now,
    );
  }

  async mark(team, points) {
    await setMark(this.node, GRADES, {
      team,
      problem: "sum",
      decision: points === null ? null : { type: "mark", points },
    });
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
    const { decisions, conflicts = {} } = marksAt(this.node);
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

test("desk: concurrent marks, partitions and wrong clocks: each counts, was knowingly replaced, or is a conflict", async (t) => {
  const laptops = [await memoryNode(t, YAML), await memoryNode(t, YAML), await memoryNode(t, YAML)];
  const property = fc.asyncProperty(fc.array(STEP, { minLength: 10, maxLength: 30 }), async (steps) => {
    const machines = laptops.map((laptop) => new Machine(laptop));
    for (const { action, machine, other, team, points, now } of steps) {
      const own = Object.assign(machines[machine], { now });
      const before = { revision: gradesRevision(own.node), edits: own.known.size };
      if (action === "mark") await own.mark(team, points);
      else if (action === "hear") await own.hear(machines[other]);
      else await own.restart();
      own.check();
      if (own.known.size > before.edits) assert.notEqual(gradesRevision(own.node), before.revision);
    }
    for (const own of machines) for (const other of machines) await own.hear(other);
    machines[0].check();
    for (const own of machines) assert.deepEqual(marksAt(own.node), marksAt(machines[0].node));
  });
  await fc.assert(property, { seed: 1, numRuns: 80 });
});

test("desk: conflicting marks: the teacher is told both, and erasing the pupil removes both", async (t) => {
  const Ada = guestNamed("Ada");
  async function marking(points) {
    const { node, call, start } = await memoryNode(t, YAML);
    await start({ Ada });
    await call("mark", { team: Ada.id, problem: "sum", decision: { type: "mark", points } });
    return { call, desk: node.organizing.desk };
  }
  const [{ call, desk }, other] = [await marking(0.5), await marking(1)];
  await desk.merge(other.desk.entries());
  const { id, text, teams } = (await call("open-items")).items.find(({ kind }) => kind === "marks");
  assert.match(text, /problem A .* mark of 1 instead of a mark of 0.5/);
  const { changes } = await call("preview-answer", { ids: [id], answer: "accept" });
  assert.deepEqual([teams, changes[0].after.points], [[Ada.id], 0.5]);
  await desk.erase([Ada.id]);
  await desk.merge(other.desk.entries());
  assert.doesNotMatch(JSON.stringify(desk.entries()), /points/);
});
