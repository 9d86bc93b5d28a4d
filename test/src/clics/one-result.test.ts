/** The feed, the awards and the balloons must tell what the scoreboard tells, whatever the jury does. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { readFeed } from "../../../bench/replay/feed-reader.ts";
import { awardsOf, balloonsIn, boardOf, divisionsOf } from "../../../protocol/contest/index.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import {
  accessOf,
  API_VERSIONS,
  endpointsOf,
  NO_KNOWLEDGE,
  resolverFeedOf,
  teamIdOf,
  viewOf,
} from "../../../src/clics/index.ts";
import { schemaChecker } from "../../support/clics.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";

const MINUTE_MS = 60_000;
const PROBLEMS = ["a", "b", "c"];
const MEDALS = { gold: 1, silver: 1, bronze: 0, divisions: { Juniors: { gold: 0, silver: 0, bronze: 1 } } };
const knowledge = {
  ...NO_KNOWLEDGE,
  appearance: { formalName: null, medals: MEDALS, problems: {}, organizations: [], groups: [] },
};
const reason = "a test";

const DETAILS = [{}, { unofficial: true }, { hidden: true }, { division: "Juniors" }, { division: "Juniors" }];
const pick = (items, number) => items[number % items.length];

/** Each takes two random numbers. A command that the ledger refuses changes nothing. */
const STEPS = {
  submit: ({ maker }) => maker.submit(2),
  wait: ({ maker }, seconds) => maker.pass(seconds * 1_700),
  withdraw: ({ maker }, a, b) => maker.order({ type: "withdraw", problem: pick(PROBLEMS, a), out: b % 3 > 0, reason }),
  extraTime: ({ maker, teams }, a, b) =>
    maker.order({ type: "extra-time", node: pick(teams, a).id, extraMs: (b % 4) * 20 * MINUTE_MS, reason }),
  extend: ({ maker }, a) => maker.order({ type: "extend", byMs: ((a % 21) - 10) * MINUTE_MS }),
  pause: ({ maker }, seconds) => {
    maker.order({ type: "pause", reason });
    maker.pass(seconds * 300);
    maker.order({ type: "resume" });
  },
  disqualify: ({ maker, teams }, a, b) =>
    maker.order({ type: "disqualify", node: pick(teams, a).id, out: b % 2 === 0, reason }),
  edit: ({ maker, teams }, a, b) => {
    const { id, displayName } = pick(teams, a);
    maker.order({ type: "teams", teams: [{ id, displayName, revision: maker.at, ...pick(DETAILS, b) }] });
  },
  adjust: ({ maker, teams, isIcpc }, a, b) => {
    const amount = (b % 61) - 30;
    const amounts = { pointsMicros: isIcpc ? 0 : amount * 333_333, penaltyMinutes: isIcpc ? amount : 0 };
    maker.order({ type: "adjust", node: pick(teams, a).id, ...amounts, reason });
  },
  override: ({ maker, isIcpc }, a, b) => {
    const ruling = {
      type: "open",
      verdict: pick(["AC", "WA", "CE"], b),
      pointsMicros: isIcpc ? null : (b % 4) * 33_333_333,
      reason,
    };
    maker.order({ type: "override", submission: pick([...maker.audit.ledger.submissions.keys()], a), ruling });
  },
};

function contestWith(rules, verdict = (index) => pick(["AC", "WA", "AC", "CE", "TLE", "AC", "AC"], index)) {
  const maker = new ContestLogBuilder({
    participants: 7,
    submissions: 2,
    perBlock: 1,
    verdict,
    manifest: {
      durationMs: 60 * MINUTE_MS,
      problems: PROBLEMS.map((id) => plainProblem(id, { label: id, pointsMicros: 100_000_000 })),
      rules: {
        penaltyMinutes: 20,
        freezeMs: 10 * MINUTE_MS,
        compileErrorPenalty: false,
        scoreMode: "max",
        submissionIntervalMs: 0,
        ...rules,
      },
    },
  });
  // The builder needs the other members' votes, so the jury acts on these.
  return { maker, teams: maker.audit.ledger.basis.roster.members.slice(0, 7), isIcpc: rules.type === "icpc" };
}

function assertOneResult({ maker, isIcpc }) {
  const { ledger } = maker.audit;
  const board = boardOf(ledger.standings, null);
  const awards = awardsOf(board, MEDALS);
  for (const division of divisionsOf(board)) {
    const rows = board.rows.filter((row) => row.division === division && !row.unofficial);
    const idsOf = (isWanted) => rows.filter(isWanted).map(({ team }) => teamIdOf(team));
    const expected = rows.map(
      ({ team, rank, solved, pointsMicros, penaltyMinutes, penaltySeconds = 60 * penaltyMinutes }) =>
        [teamIdOf(team), rank, isIcpc ? solved : pointsMicros / 1e6, penaltySeconds].join(),
    );
    for (const version of API_VERSIONS) {
      const view = viewOf({ ledger, at: maker.at, role: "admin", version, knowledge, division });
      const read = readFeed(JSON.parse(JSON.stringify([...resolverFeedOf(view)])));
      const found = read.rows.map(({ team, rank, score, penaltySeconds }) =>
        [team, rank, score, penaltySeconds].join(),
      );
      assert.deepEqual(found.sort(), expected.toSorted());
      for (const [index, problem] of PROBLEMS.entries()) {
        const first = idsOf(({ cells }) => cells[index].first);
        assert.deepEqual(read.awards.get(`first-to-solve-${problem}`), first);
        if (isIcpc) assert.equal(read.first.get(problem), first[0]);
      }
      for (const medal of ["gold", "silver", "bronze"])
        assert.deepEqual(
          read.awards.get(`${medal}-medal`) ?? [],
          idsOf(({ team }) => awards.get(team)?.some((award) => award.medal === medal)),
        );
    }
  }
  const solved = board.rows.flatMap(({ team, cells }) =>
    cells.filter((cell) => cell.solved).map(({ problem, first }) => [team, problem, first].join()),
  );
  const balloons = balloonsIn(ledger.standings).map(({ team, problem, isFirst }) => [team, problem, isFirst].join());
  assert.deepEqual(balloons.sort(), solved.sort());
}

test("one result: random jury actions: an independent reader of the feed reaches the scoreboard", () => {
  const rules = fc.constantFrom(
    { type: "icpc" },
    { type: "icpc", compileErrorPenalty: true, penaltyRounding: "none" },
    { type: "icpc", penaltyRounding: "total", sharedRanks: true },
    { type: "ioi" },
    { type: "ioi", scorePrecision: 0 },
  );
  const names = fc.constantFrom(
    "submit",
    "submit",
    "submit",
    "wait",
    "wait",
    ...Object.keys(STEPS).filter((name) => name !== "disqualify"),
  );
  const number = fc.noBias(fc.nat(999));
  const steps = fc.array(fc.tuple(names, number, number), { minLength: 20, maxLength: 26 });
  const property = fc.property(rules, steps, fc.tuple(number, number), (chosen, taken, last) => {
    const contest = contestWith(chosen);
    for (const [name, a, b] of taken) STEPS[name](contest, a, b);
    // A disqualified member leaves the builder's council and clusters, so this comes last.
    STEPS.disqualify(contest, ...last);
    assertOneResult(contest);
  });
  fc.assert(property, { seed: 96, numRuns: 12 });
});

test("one result: a solve in extra time and a withdrawn problem: the feed counts what the scoreboard counts", () => {
  const contest = contestWith({ type: "icpc" }, () => "AC");
  const { maker, teams } = contest;
  for (const { id } of teams) maker.order({ type: "extra-time", node: id, extraMs: 30 * MINUTE_MS, reason });
  maker.order({ type: "withdraw", problem: "a", out: true, reason });
  maker.pass(70 * MINUTE_MS);
  maker.submit(1);
  const { rows } = boardOf(maker.audit.ledger.standings, null);
  assert.deepEqual(
    rows.slice(0, 3).map(({ solved }) => solved),
    [1, 1, 0],
  );
  assertOneResult(contest);
  const { contest: stated } = endpointsOf(
    viewOf({ ledger: maker.audit.ledger, at: maker.at, role: "public", version: "2023-06" }),
  );
  assert.deepEqual([stated.duration, stated.scoreboard_freeze_duration], ["1:30:00.000", "0:40:00.000"]);
});

test("one result: ids, labels, seats and divisions reach the feed, and the public sees no hidden team", () => {
  const { maker, teams } = contestWith({ type: "icpc" }, () => "AC");
  const entry = (index, details) => ({ id: teams[index].id, displayName: `Team ${index}`, revision: 1, ...details });
  const official = { externalId: "900042", label: "42", room: "Lab", seat: "17", division: "Juniors" };
  maker.order({ type: "teams", teams: [entry(0, { hidden: true }), entry(1, official)] });
  maker.order({ type: "adjust", node: teams[1].id, pointsMicros: 0, penaltyMinutes: 5, reason });
  for (const version of API_VERSIONS) {
    const view = viewOf({ ledger: maker.audit.ledger, at: maker.at, role: "public", version, knowledge });
    const endpoints = endpointsOf(view);
    const { icpc_id, label, room, seat, adjustment } = endpoints.teams.find(({ name }) => name === "Team 1");
    assert.deepEqual([icpc_id, label, room, seat, adjustment.penalty_time], ["900042", "42", "Lab", "17", 5]);
    assert.ok(!JSON.stringify(endpoints).includes(teamIdOf(teams[0].id)));
    const juniors = endpoints.groups.find(({ type }) => type === "division");
    assert.deepEqual(endpoints.awards.find(({ id }) => id === `group-winner-${String(juniors.id)}`).team_ids, [
      teamIdOf(teams[1].id),
    ]);
    const fault = schemaChecker(version);
    for (const name of ["teams", "groups", "awards", "scoreboard"])
      assert.equal(fault(name, endpoints[name]), undefined);
    const named = accessOf(view).endpoints.find(({ type }) => type === "teams").properties;
    assert.deepEqual(
      endpoints.teams.flatMap(Object.keys).filter((key) => !named.includes(key)),
      [],
    );
  }
});

test("one result: the log has lost or changed a finalized verdict: the feed keeps the final one", () => {
  for (const type of ["icpc", "ioi"]) {
    const contest = contestWith({ type }, () => "AC");
    contest.maker.finalize();
    // This is what a node has after a split, if the log of the side that did not finalize has won.
    const [lost, changed] = contest.maker.audit.ledger.submissions.values();
    lost.verdict = null;
    changed.verdict = {
      ...changed.verdict,
      statement: { ...changed.verdict.statement, verdict: "WA", scoreMicros: 0 },
    };
    assertOneResult(contest);
  }
});

test("one result: a team's edit arrives after finalizing: the feed keeps the final scoreboard's teams", () => {
  const contest = contestWith({ type: "icpc" }, () => "AC");
  contest.maker.finalize();
  const { ledger } = contest.maker.audit;
  const [moved, hidden] = boardOf(ledger.standings, null).rows.map(({ team: id, displayName }) => ({
    id,
    displayName,
  }));
  // Logins and names follow a late decision at once, but the scoreboard waits for the next finalization.
  ledger.administration.teams.set(moved.id, { ...moved, revision: 1, division: "Juniors" });
  ledger.administration.teams.set(hidden.id, { ...hidden, revision: 1, hidden: true });
  assertOneResult(contest);
  const { teams } = endpointsOf(viewOf({ ledger, at: contest.maker.at, role: "public", version: "2023-06" }));
  assert.ok(teams.some(({ id }) => id === teamIdOf(hidden.id)));
});
