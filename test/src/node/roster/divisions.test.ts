/** A division is one ranking, however its name is typed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { planImport } from "./plans.ts";
import { defaultDetails } from "../../../../src/node/roster/records.ts";

const row = (name, division) => ({ ...defaultDetails(name, null), name, username: "", password: "", division });

test("roster: a division in another letter case: it is the same division", () => {
  const known = { ...row("Acme", "Companies"), id: "acme", login: null };
  const { rows, notes } = planImport([known], [row("A", "companies"), row("B", "Juniors"), row("C", "JUNIORS")]);
  assert.deepEqual(
    rows.map((each) => each.row.division),
    ["Companies", "Juniors", "Juniors"],
  );
  assert.match(notes.join(), /has 2 divisions/);
});
