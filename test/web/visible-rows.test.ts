/** The scoreboard pins a team's own row over the others only while that row is out of view. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sideOutOfView } from "../../web/parts/visible-rows.ts";

const sides = (first, last) => [1, 5, 12].map((row) => sideOutOfView(row, first, last));

test("visible rows: no row is above the viewport until the list has scrolled", () => {
  assert.deepEqual(sides(0, 15), [null, null, "below"]);
  assert.deepEqual(sides(2, 30), ["above", "above", null]);
});
