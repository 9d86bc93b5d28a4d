import assert from "node:assert/strict";
import { test } from "node:test";
import { judgesView } from "../../sessions/secrecy/view.ts";
import { loneNode, SAGES } from "./support/lone-node.ts";

test("judges: a trusted judge that is away is listed as having left, and a removed one stays removed", () => {
  const { m, live } = loneNode(SAGES[0], { evaluators: "organizers" });
  const { judges, away } = live.ledger.secrecy;
  for (const name of ["here", "gone", "removed"]) judges.set(name, { name, trusted: name !== "removed" });
  for (const name of ["gone", "removed"]) away.add(name);
  const view = judgesView(m);
  assert.deepEqual(view.left, [{ node: "gone", name: "gone", state: "trusted", slots: null }]);
  assert.deepEqual(
    view.judges.flatMap(({ name, state }) => (state === "sage" ? [] : `${name}: ${state}`)),
    ["here: trusted", "removed: removed"],
  );
});
