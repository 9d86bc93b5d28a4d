/** Categories, organizations and unofficial teams in the Contest API, the exports and the ceremony. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { API_VERSIONS, endpointsOf, viewOf } from "../../../src/clics/index.ts";
import { standingsCsv, standingsHtml, standingsJson, standingsTsv } from "../../../protocol/contest/export/index.ts";
import { boardOf, ceremonyOf, firstStage, nextStage } from "../../../protocol/contest/index.ts";
import { schemaChecker } from "../../support/clics.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { combinedSheet } from "../../../src/classroom/rules/grades/combined.ts";

const maker = new ContestLogBuilder({
  participants: 4,
  submissions: 4,
  perBlock: 2,
  verdict: () => "AC",
  manifest: { protocol: 3 },
});
const { ledger } = maker.audit;
const [first, second, third] = boardOf(ledger.standings, null).rows.map(({ team }) => team);
maker.order({
  type: "teams",
  teams: [
    { id: first, revision: 2, displayName: "Teachers", category: "教师", unofficial: true },
    {
      id: second,
      revision: 2,
      displayName: "Red",
      category: "=9b",
      organization: "<North>",
      country: "USA",
      members: ["Ann", "Bo"],
    },
    { id: third, revision: 2, displayName: "Blue", category: "=9b", organization: "<North>" },
  ],
});
const board = boardOf(ledger.standings, null);

test("contest api: any node serves the logged categories and organizations, and ranks no unofficial team", () => {
  for (const version of API_VERSIONS) {
    const endpoints = JSON.parse(
      JSON.stringify(endpointsOf(viewOf({ ledger, at: maker.at, role: "public", version }))),
    );
    const { teams, groups, organizations, scoreboard } = endpoints;
    for (const name of ["teams", "groups", "organizations", "scoreboard"])
      assert.equal(schemaChecker(version)(name, endpoints[name]), undefined);
    const [teachers, red] = ["Teachers", "Red"].map((wanted) => teams.find(({ name }) => name === wanted));
    assert.equal(groups.find(({ id }) => id === red.group_ids.at(-1)).name, "=9b");
    assert.deepEqual(organizations, [{ id: red.organization_id, name: "<North>", country: "USA" }]);
    assert.deepEqual(
      [teachers.hidden, teachers.group_ids.length, scoreboard.rows.length, scoreboard.rows[0].rank],
      [true, 1, 3, 1],
    );
  }
});

test("exports: every format has the details as text, and no rank for an unofficial team", () => {
  const standings = { contestName: "Spring", board };
  const csv = standingsCsv(standings);
  assert.match(csv, /,category,organization,country,members,unofficial\r\n/);
  assert.match(csv, /^\d,Red,.*,'=9b,<North>,USA,"Ann; Bo",\r$/m);
  assert.match(csv, /^,Teachers,.*,教师,,,,yes\r$/m);
  assert.match(standingsHtml(standings), /<td class="name">=9b<\/td><td class="name">&lt;North&gt;<\/td>/);
  const { rank, category, unofficial } = JSON.parse(standingsJson(standings)).rows.find(
    (row) => row.team_name === "Teachers",
  );
  assert.deepEqual([rank, category, unofficial], [null, "教师", true]);
  assert.match(standingsTsv(standings), /^<North>\t/m);
  assert.doesNotMatch(standingsTsv(standings), /Teachers/);
});

test("ceremony: rows keep their details and their missing rank while results are revealed", () => {
  const ceremony = ceremonyOf(boardOf(ledger.standings, 0), board, new Map());
  assert.ok(ceremony.hidden.has(first));
  let last;
  for (let stage = firstStage(ceremony); stage !== null; stage = nextStage(ceremony, stage)) last = stage;
  assert.deepEqual(last.rows, board.rows);
});

test("combined standings: they have the details, and no rank for an unofficial team", () => {
  const [head, ...rows] = combinedSheet([{ name: "Spring", board }]);
  assert.deepEqual(head.slice(0, 4), ["Rank", "Name", "Category", "Organization"]);
  assert.deepEqual(rows.find((row) => row[1] === "Teachers").slice(0, 3), ["", "Teachers", "教师"]);
  assert.deepEqual(rows.find((row) => row[1] === "Red").slice(0, 4), [1, "Red", "=9b", "<North>"]);
});
