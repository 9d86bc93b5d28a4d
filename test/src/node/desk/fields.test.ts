/** Machines with wrong clocks edit one record, hear each other at random, restart and are restored from backups. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { WRITERS_MAX } from "../../../../src/node/desk/fields.ts";
import { conflictsOf, edited, erased, merged } from "../../../../src/node/desk/index.ts";

const FIELDS = ["email", "seat", "name"];
const STORED = { value: { email: "old", name: "old" }, history: { since: 5, edits: [] } };

const STEP = fc.record({
  action: fc.constantFrom("edit", "edit", "edit", "hear", "hear", "back up", "restore", "restart"),
  machine: fc.nat(2),
  other: fc.nat(2),
  field: fc.constantFrom(...FIELDS),
  value: fc.constantFrom("a", "b", "c", undefined),
  at: fc.constantFrom(0, 1000, 1001, 3_600_000),
});

/** The model is `known`: the edits that a machine has heard of, each with those that its author knew. */
function play(steps, check = () => {}) {
  let runs = 0;
  const start = { record: STORED, known: new Set() };
  const machines = [0, 1, 2].map(() => ({ ...start, backup: start, writer: `run ${runs++}` }));
  for (const { action, machine, other, field, value, at } of steps) {
    const own = machines[machine];
    if (action === "edit") {
      own.record = edited(own.record, { ...own.record.value, [field]: value }, { writer: own.writer, at }, [field]);
      own.known = new Set([...own.known, { field, value, knew: own.known }]);
    } else if (action === "hear") {
      own.record = merged(own.record, machines[other].record);
      own.known = own.known.union(machines[other].known);
    } else if (action === "remove") own.record = erased(own.record);
    else if (action === "back up") own.backup = { record: own.record, known: own.known };
    else Object.assign(own, action === "restore" && own.backup, { writer: `run ${runs++}` });
    own.record = JSON.parse(JSON.stringify(own.record));
    check(own);
  }
  return machines.map(({ record }) => record);
}

const checkAgainstModel = ({ record, known }) => {
  for (const field of FIELDS) {
    const edits = [...known].filter((edit) => edit.field === field);
    const standing = edits.filter((edit) => !edits.some(({ knew }) => knew.has(edit))).map(({ value }) => value);
    const shown = [record.value[field], ...(conflictsOf(record).find((each) => each.field === field)?.others ?? [])];
    const expected = new Set(edits.length === 0 ? [STORED.value[field]] : standing);
    assert.deepEqual([new Set(shown), shown.length], [expected, expected.size]);
  }
};

test("fields: every edit is shown, was knowingly replaced, or is a conflict", () => {
  const property = fc.property(
    fc.array(STEP, { minLength: 10, maxLength: 25 }),
    (steps) => void play(steps, checkAgainstModel),
  );
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test("fields: merging in any order gives the same text, also with removals and more writers than are remembered", () => {
  const step = fc.oneof(
    {
      weight: 40,
      arbitrary: STEP.map((each) => [
        { ...each, field: "seat" },
        { ...each, action: "restart" },
      ]),
    },
    { weight: 10, arbitrary: STEP.map((each) => [each]) },
    { weight: 1, arbitrary: STEP.map((each) => [{ ...each, action: "remove" }]) },
  );
  const property = fc.property(fc.array(step, { minLength: 4 * WRITERS_MAX, maxLength: 60 }), (steps) => {
    const [a, b, c] = play(steps.flat());
    const all = merged(merged(a, b), c);
    const orders = [merged(a, merged(b, c)), merged(merged(c, a), b), merged(all, a), merged(all, all)];
    for (const each of orders) assert.equal(JSON.stringify(each), JSON.stringify(all));
    assert.ok(all.history.edits.length <= WRITERS_MAX * FIELDS.length);
  });
  fc.assert(property, { seed: 1, numRuns: 100 });
});

test("fields: two machines create one record: a field that one has left blank is no conflict", () => {
  const one = edited(undefined, { name: "Ann", seat: "", email: "ann@example.org" }, { writer: "one", at: 2 });
  const two = edited(undefined, { name: "Ann", seat: "12", email: null }, { writer: "two", at: 1 });
  const both = merged(one, two);
  assert.deepEqual([both.value, conflictsOf(both)], [{ name: "Ann", seat: "12", email: "ann@example.org" }, []]);
  assert.equal(edited(both, { ...both.value }, { writer: "one", at: 3 }), both);
});

test("fields: a removal beats a later edit, and leaves none of its values", () => {
  const renamed = edited(STORED, { ...STORED.value, name: "Ann Lee" }, { writer: "standby", at: 9_000 });
  assert.doesNotMatch(JSON.stringify(merged(renamed, erased(STORED))), /Ann|old/);
});
