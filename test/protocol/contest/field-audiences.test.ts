import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { withExternalIds } from "../../../bin/commands/export/external-ids.ts";
import { FIELD_AUDIENCES, visibleTo } from "../../../protocol/contest/index.ts";
import { readRoster } from "../../../src/classroom/lists/index.ts";
import { disclosureOf, rosterCsv } from "../../../src/classroom/rules/roster/index.ts";
import { entryOf } from "../../../src/node/roster/records.ts";
import { affiliationOf, ceremonyAffiliationOf } from "../../../web/board/affiliation.ts";

/** Each subject with the declarations of its fields. */
for (const [subject, file, ...names] of [
  ["team", "protocol/model/messages/teams.ts", "teamEntry"],
  ["team", "protocol/contest/team-details.ts", "TeamDetails"],
  ["adjustment", "protocol/contest/rules.ts", "Adjustment"],
  ["machine", "protocol/model/messages/registration.ts", "register", "admission"],
  ["machine", "protocol/model/messages/member-list.ts", "listedMember"],
  ["machine", "src/node/readiness/others.ts", "OtherMachine"],
])
  for (const name of names)
    test(`field audiences: every field of ${name} has a row`, () => {
      const source = readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8");
      const [, body] = new RegExp(`(?:interface|const) ${name}\\b[^\\n]*\\{\\n(.*?)\\n\\}`, "s").exec(source);
      const fields = Array.from(body.matchAll(/^ {2}(?:readonly )?(\w+)\??[:,]/gm), ([, field]) => field);
      assert.notEqual(fields.length, 0);
      assert.deepEqual(
        fields.filter((field) => !(field in FIELD_AUDIENCES[subject])),
        [],
      );
    });

test("field audiences: a field without a row is shown only to organizers", () => {
  const team = { division: "D", room: "R", birthday: "B" };
  const seen = ["anonymized", "public", "organizers"].map((audience) => visibleTo(audience, "team", team));
  assert.deepEqual(seen, [{ division: "D" }, { division: "D", room: "R" }, team]);
});

const rowsOf = async (text) => (await readRoster([{ name: "list.csv", bytes: Buffer.from(text) }])).rows;
const rows = await rowsOf("Name,Division,Room,External ID,ICPC ID\nAnn,A,Lab,20250017,\nBob,,Lab,20250018,900042\n");

test("field audiences: only an ICPC id is logged, also from an exported roster, and never with a pseudonym", async () => {
  for (const list of [rows, await rowsOf(rosterCsv(rows))]) {
    assert.deepEqual(
      list.map((row) => entryOf({ ...row, login: null }, 1).externalId),
      [undefined, "900042"],
    );
    assert.equal(list[0].externalId, "20250017");
  }
  assert.equal(entryOf({ ...rows[1], login: null, pseudonym: "Pupil" }, 1).externalId, undefined);
});

test("field audiences: an import says what becomes public, and what is ranked separately", () => {
  assert.deepEqual(disclosureOf(rows), [
    "Public in the contest: names, categories, divisions, ICPC IDs, rooms.",
    "Only organizers see external IDs, logins and any other columns.",
    'Ranked separately: "A", the teams without a division.',
  ]);
});

test("field audiences: only an organizer's export has the student numbers", async () => {
  const board = { rows: [{ team: "ann" }] };
  const asOrganizer = { call: async () => ({ teams: [{ id: "ann", externalId: "20250017" }] }) };
  assert.deepEqual((await withExternalIds(asOrganizer, board)).rows, [{ team: "ann", externalId: "20250017" }]);
  assert.deepEqual(await withExternalIds({ call: () => Promise.reject(new Error("refused")) }, board), board);
});

test("field audiences: the reason for an adjustment is on the scoreboard, but not on a medal's slide", () => {
  const row = { organization: "North", adjustment: { pointsMicros: -5e6, penaltyMinutes: 0, reason: "used a phone" } };
  assert.deepEqual([affiliationOf(row), ceremonyAffiliationOf(row)], ["-5 · North", "North"]);
});
