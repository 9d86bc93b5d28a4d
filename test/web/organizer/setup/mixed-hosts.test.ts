import assert from "node:assert/strict";
import { test } from "node:test";
import { needsHttpsEverywhere } from "../../../../web/organizer/setup/mixed-hosts.ts";

const CUT_OFF = { guests: 12, withSecondPath: 9, without: { routers: 3 } };

for (const [situation, standby, secondPaths, isWarned] of [
  ["no one has joined", "http://192.168.1.20:8080", undefined, false],
  ["every page has a channel", "http://192.168.1.20:8080", { guests: 12, withSecondPath: 12, without: {} }, false],
  ["some pages are cut off from an HTTP standby", "http://192.168.1.20:8080", CUT_OFF, true],
  ["some pages are cut off from an HTTPS standby", "https://spare.example.org", CUT_OFF, false],
] as const)
  test(`invitation: the link has HTTPS, and ${situation}: ${isWarned ? "a" : "no"} warning about HTTP`, () => {
    assert.equal(needsHttpsEverywhere("https://round.example.org", [{ addresses: [standby] }], secondPaths), isWarned);
  });
