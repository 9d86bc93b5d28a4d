/** What a rejudging's preview and the closing page take from a ranking. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  boardOf,
  closingOf,
  copyOfStandings,
  newStandings,
  rankingOf,
  record,
  setRules,
} from "../../../protocol/contest/index.ts";
import { WINNERS_MAX } from "../../../protocol/contest/closing.ts";

const problem = (id, fields) => ({
  id,
  label: id,
  name: id,
  pointsMicros: 100_000_000,
  fullScoreMicros: 1_000_000,
  groups: [],
  ...fields,
});
const RULES = {
  type: "ioi",
  startsAt: 0,
  durationMs: 3_600_000,
  pauses: [],
  freezeMs: null,
  penaltyMinutes: 20,
  problems: [problem("a"), problem("b", { optimization: "max" })],
};
const teamsOf = (count, fieldsOf = () => ({})) =>
  Array.from({ length: count }, (_, id) => ({ id: `${id}`, displayName: `${id}`, ...fieldsOf(id) }));

function entry(team, id, fields) {
  const index = 2 * team + Number(id === "b");
  const verdict = { verdict: "AC", scoreMicros: 1_000_000, groupScoresMicros: [] };
  return { id: `${id}${team}`, submitter: `${team}`, problem: id, at: index + 1, index, ...verdict, ...fields };
}

function standingsWith(teams, entries) {
  const standings = newStandings(RULES, teams);
  for (const submission of entries) record(standings, submission);
  return standings;
}

test("standings: a copy takes other verdicts: it ranks as new standings do, and the original stays as it was", () => {
  const teams = teamsOf(4);
  const entries = [0, 1, 2, 3].flatMap((team) => [entry(team, "a"), entry(team, "b", { testValues: [team + 1] })]);
  const changes = [entry(0, "a", { verdict: "WA", scoreMicros: 0 }), entry(1, "b", { testValues: [50] })];
  const original = standingsWith(teams, entries);
  const copy = copyOfStandings(original, null);
  for (const change of changes) record(copy, change);
  assert.deepEqual(boardOf(copy, null), boardOf(standingsWith(teams, [...entries, ...changes]), null));

  const later = [entry(3, "a", { verdict: "WA", scoreMicros: 0 }), entry(2, "b", { testValues: [9] })];
  for (const change of later) record(original, change);
  assert.deepEqual(boardOf(original, null), boardOf(standingsWith(teams, [...entries, ...later]), null));
});

test("standings: the rules are set again: the scoreboard stays unless they differ", () => {
  const standings = standingsWith(teamsOf(2), [entry(0, "a")]);
  const board = boardOf(standings, null);
  setRules(standings, structuredClone(RULES));
  assert.equal(boardOf(standings, null), board);
  setRules(standings, { ...RULES, problems: [problem("a", { pointsMicros: 7 })] });
  assert.equal(boardOf(standings, null).rows[0].pointsMicros, 7);
});

test("closing: a crowd shares one division's first place: the list is cut, and the other division keeps its winner", () => {
  const teams = teamsOf(WINNERS_MAX + 2, (id) => ({ division: id < WINNERS_MAX ? "A" : "B" }));
  const standings = standingsWith(
    teams,
    teams.slice(0, -1).map((_, team) => entry(team, "a")),
  );
  const { winners, unlistedWinners, solved } = closingOf(rankingOf(standings, null), standings);
  assert.deepEqual([winners.length, unlistedWinners, solved], [WINNERS_MAX / 2 + 1, WINNERS_MAX / 2, WINNERS_MAX + 1]);
  assert.equal(winners.at(-1).team, `${WINNERS_MAX}`);
});
