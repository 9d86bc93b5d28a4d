import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { BEFORE_RELEASE, CORE, FOUNDATIONS } from "../../.ci/tiers.ts";
import { ROOT } from "../../scripts/testing/costs.ts";
import { divide, isLong, secondsFor } from "../../scripts/testing/schedule.ts";
import { fc } from "../support/properties.ts";

test("tiers: the named files exist", () => {
  for (const file of [...CORE, ...BEFORE_RELEASE]) assert.ok(isLong(file) && existsSync(path.join(ROOT, file)), file);
  for (const prefix of FOUNDATIONS) assert.ok(existsSync(path.join(ROOT, prefix)), prefix);
});

test("tiers: no quick file imports the helpers that start a browser or a dikast process", () => {
  const helpers = /^import (?!type).*(\bstartBrowser\b|support\/(command|dikast|main)\.ts)/m;
  const files = globSync("test/**/*.test.ts", { cwd: ROOT }).filter((file) => !isLong(file));
  const slow = files.filter((file) => helpers.test(readFileSync(path.join(ROOT, file), "utf8")));
  assert.deepEqual(slow, [], "use support/in-process.ts, or name the file *.long.test.ts");
});

test("tiers: each file is in one share, the shares fit their time, and a new file moves no other", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 100 }), { maxLength: 60, size: "max" }), (seconds) => {
      const costs = new Map(seconds.map((each, index) => [`${index}`, { processor: 2 * each, elapsed: 2 * each }]));
      const files = [...costs.keys()];
      const shares = divide(files, costs, 500);
      for (const share of shares) assert.ok(secondsFor(share, costs) <= 500 + 100);
      const grown = divide([...files, "new"], costs, 500);
      assert.deepEqual(grown.flat().sort(), [...files, "new"].sort());
      assert.deepEqual(
        grown.map((share) => share.filter((file) => file !== "new")),
        shares,
      );
    }),
  );
});

test("tiers: a simulated test of several protocols includes the newest, unless a comment above it says why not", () => {
  const stopsEarly = /(?<!\/\/.*\n *)for \(const protocol of \[[\d, ]+\]/;
  const files = globSync("test/{sim,sessions,sage}/**/*.test.ts", { cwd: ROOT });
  const stale = files.filter((file) => stopsEarly.test(readFileSync(path.join(ROOT, file), "utf8")));
  assert.deepEqual(stale, [], "end the list with PROTOCOL");
});
