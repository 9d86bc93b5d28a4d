/** The operation table's access rules and request validation. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GUEST_OPERATIONS } from "../../../src/api/operations/guests.ts";
import type { Role } from "../../../src/api/operations/operation.ts";
import { allows, OPERATIONS, STALE_AFTER } from "../../../src/api/operations/table.ts";
import { joiningNode } from "../../support/memory-node.ts";

const NAMES = Object.keys(OPERATIONS);
const namesFor = (role: Role) => NAMES.filter((name) => allows(name, [role])).sort();
const words = (text: string) => text.trim().split(/\s+/);

test("table: a contestant's page: every operation of organizers or of the socket is refused before it is parsed", async (t) => {
  const { service } = await joiningNode(t);
  const closed = NAMES.filter((name) => !allows(name, ["owner"]));
  for (const name of ["export", "export-feed", "ban", "machines", "jury-test"]) assert.ok(closed.includes(name), name);
  for (const name of [...closed, "constructor", "__proto__"]) {
    const expected = allows(name, ["organizer"]) ? { code: "DIKAST_NOT_AN_ORGANIZER" } : { message: /no operation/ };
    await assert.rejects(service.call(name, null), expected, name);
  }
});

test("table: guests and helpers: they get exactly these operations, and none that acts as the node", () => {
  assert.deepEqual(
    namesFor("guest"),
    words(`board board-filters board-part clarifications classroom disputable disputes failed-test file ghost-board life network
      node peers practice practice-attempts practice-list practice-page practice-submit
      problem-page problems proof result-check result-notes rules season solution solutions
      solutions-state standings statement status submission submissions test-detail upsolved usage venue`),
  );
  assert.deepEqual(namesFor("visitor"), []);
  assert.deepEqual(namesFor("helper:balloons"), ["balloons", "tick-balloon"]);
  assert.deepEqual(namesFor("helper:printing"), ["print-done", "print-pages", "prints"]);
  assert.deepEqual(
    namesFor("helper:jury"),
    words(`clarifications jury-answer jury-problem jury-similar jury-submission jury-submissions jury-team jury-test
      jury-tests life node problems rules source status`),
  );
});

test("table: the guests' own operations: only those for signing in work without a session", () => {
  const open = Object.entries(GUEST_OPERATIONS).filter(([, { allow }]) => allow.includes("visitor"));
  assert.deepEqual(open.map(([name]) => name).sort(), ["account", "enter", "invitation", "login", "take-secret"]);
});

test("table: a change of the freeze: the submissions are stale, too", () => {
  for (const name of ["board", "standings", "submissions"] as const)
    assert.ok(STALE_AFTER.get("freeze-changed")?.includes(name), name);
});

const SUBMIT = { problem: "A", language: "cpp", filename: "a.cpp", source: "" };

test("table: invalid requests", async (t) => {
  const { service } = await joiningNode(t);
  for (const [name, request, message] of [
    ["status", null, "the request must be an object"],
    ["submission", {}, "`submission` is missing"],
    ["submission", { submission: "3fa2" }, "`submission` must be an id of 64 hex digits"],
    ["submissions", { countMax: 1e9 }, "`countMax` must be at most 10000"],
    ["submit", { ...SUBMIT, language: "cobol" }, /^`language` must be one of "c", "cpp"/],
    ["submit", { ...SUBMIT, companions: [{ filename: 7 }] }, "`companions.0.filename` must be a string"],
    ["ask", { text: "\ud800" }, "`text` must be valid Unicode"],
    ["order", { wish: { type: "reboot" } }, "`wish` is not a valid admin command, or exceeds a limit"],
    ["order", { wish: { type: "answer", text: "Yes." } }, "`wish.question` is missing"],
  ] as const) {
    await t.test(`${name}: ${message}`, async () => {
      await assert.rejects(service.call(name, request), { code: "DIKAST_API_MALFORMED", message });
    });
  }
});
