import assert from "node:assert/strict";
import { test } from "node:test";
import { capacitiesFor, describeCapacity } from "../../../protocol/contest/index.ts";

const problems = Array.from({ length: 10 }, () => ({ tests: 20, timeMs: 1000, measuredMs: 10, hasPanels: true }));
const LOAD = {
  durationMs: 10_800_000,
  clusterSize: 3,
  problems,
  testBytes: 1e8,
  pictureBytes: 2e5,
};
const at = (level, teams) => capacitiesFor({ ...LOAD, level }, teams);

test("capacity: browsers judge nothing, so they need the same cores at every level", () => {
  for (const level of ["all", "solvers", "organizers"])
    assert.equal(
      describeCapacity(at(level, 1000).browsers),
      "For 1000 browsers: about 10 Mbit/s of upload, 10 cores, 14 min to download.",
    );
});

test("capacity: nodes judge: the organizer still needs the cores that confirm their verdicts", () => {
  assert.deepEqual(
    ["all", "solvers", "organizers"].map((level) => at(level, 1000).nodes.cores),
    [3, 3, 10],
  );
});

test("capacity: relayed nodes need more upload, and a copy of the tests each unless those are secret", () => {
  const [open, secret] = [at("all", 100), at("solvers", 100)];
  assert.ok(open.relayed.uploadMbit > 2 * open.nodes.uploadMbit);
  assert.ok(open.relayed.downloadMinutes > 20 * secret.relayed.downloadMinutes);
});
