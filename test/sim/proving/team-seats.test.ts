/** Teams of the roster that sign in on their own nodes (guests.md, "Mandates"). */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { boardOf, mandateStatus } from "../../../sessions/index.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { FaultInjector } from "../../../sim/faults/injector.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import { applyMandateClaim } from "../../../protocol/ledger/clusters/mandates.ts";
import { isSolver } from "../../../protocol/ledger/secrecy/solvers.ts";
import { encodeBody, PANEL, signMessage, submissionIdOf } from "../../../protocol/model/index.ts";
import { proveTeamNode } from "../../../protocol/model/messages/mandates.ts";
import { signSubmission } from "../../../protocol/model/submission-header.ts";

/** `nodes` lists the team of each node after the sage. `submissions` has the times of each team's correct solutions. */
function begin({ nodes, signsInMs = () => 500, submissions = {}, steps = [], faults = [], lockedOut = [], ...rest }) {
  const scenario = plainScenario({
    participants: nodes.length,
    councilSize: 3,
    sessionMs: 600_000,
    timing: { heartbeatMs: 400, suspectMs: 1200, deadMs: 2400 },
    contestantsHost: true,
    guests: [...new Set(nodes)].map((team) => ({
      comesMs: 0,
      enrolled: true,
      submissions: (submissions[team] ?? []).map((atMs) => ({ atMs, verdict: "AC", costMs: 50 })),
    })),
    teamNodes: Object.fromEntries(
      nodes.map((guest, index) => [
        index + 1,
        { guest, signsInMs: signsInMs(index + 1), isLockedOut: lockedOut.includes(index + 1) },
      ]),
    ),
    agenda: { steps, requests: [], closesMs: null },
    safetyMs: 600_000,
    ...rest,
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed), true);
  const { world, keys } = contest;
  contest.begin();
  new FaultInjector(world, () => undefined).schedule(faults);
  const state = (node) => contest.stateOf(world.hosts[node]);
  return {
    contest,
    state,
    until: (second) => world.runUntil(second * 1e6),
    ledger: (node = 0) => state(node).live.ledger,
    status: (...asked) => asked.map((node) => mandateStatus(state(node))),
    id: (node) => keys.signer(node).id,
    team: (index) => keys.signer(GUEST_KEYS_FROM + index),
    order: (wish) => world.command(0, { type: "order", wish }),
    votersOf: ({ verdict }) => verdict.voters.map((voter) => contest.nodeOf.get(voter)).sort(),
  };
}

describe("simulator: team mandates", () => {
  for (const [when, atMs] of [
    ["before", 500],
    ["after", 5000],
  ]) {
    it(`teams sign in ${when} the start: their nodes lead and judge without the sage, and never their own team`, () => {
      const s = begin({
        nodes: [0, 1, 2, 0],
        signsInMs: (node) => atMs + (node === 4 ? 700 : 0),
        submissions: { 0: [25_000] },
        faults: [{ type: "crash", atMs: 20_000, node: 0, downMs: 1e9 }],
      });
      s.until(35);
      assert.equal(s.ledger(1).basis.roster.members.length, when === "before" ? 3 : 0);
      assert.deepEqual(s.status(1, 2, 3, 4), ["holder", "holder", "holder", "taken"]);
      assert.deepEqual(s.ledger(1).council, [1, 2, 3].map(s.id).sort());
      assert.deepEqual([...s.ledger(1).submissions.values()].map(s.votersOf), [[2, 3]]);
      const rows = boardOf(s.state(2)).rows.map(({ displayName, solved }) => `${displayName}: ${solved}`);
      assert.deepEqual(rows.sort(), ["team 0: 1", "team 1: 0", "team 2: 0"]);
    });
  }

  it("the holder goes offline: the team's second node takes over, and the first stands by when it returns", () => {
    const s = begin({
      nodes: [0, 1, 2, 3, 4, 0],
      signsInMs: (node) => (node === 6 ? 5000 : 500),
      sessionMs: 20_000,
      faults: [{ type: "crash", atMs: 8000, node: 1, downMs: 20_000 }],
    });
    s.until(7);
    assert.deepEqual(s.status(1, 6), ["holder", "taken"]);
    s.until(50);
    assert.deepEqual(s.status(1, 6), ["taken", "holder"]);
    assert.deepEqual(s.state(0).live.sessions[0].drawn.map.clusters.flat().sort(), [2, 3, 4, 5, 6].map(s.id).sort());
  });

  it("the team's second node gets the test results and the refusals of its own submissions", () => {
    const s = begin({ nodes: [0, 1, 2, 0], signsInMs: (node) => (node === 4 ? 5000 : 500) });
    const submit = (at) => {
      const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
      const body = { ...program, source: new TextEncoder().encode("// WA 50 1"), at };
      const submitter = { signer: s.team(0), contest: s.contest.contest, manifest: s.ledger().basis.manifest };
      const { message } = signSubmission(submitter, body);
      s.contest.world.command(4, { type: "present", message });
      return submissionIdOf(message);
    };
    s.until(10);
    const judged = submit(s.state(4).now);
    s.until(15);
    assert.deepEqual(s.status(1, 4), ["holder", "taken"]);
    assert.notEqual(s.state(4).details.get(judged).tests, null);

    s.order({ type: "disqualify", node: s.team(0).id, out: true, reason: "" });
    s.until(15.003);
    const refused = submit(s.state(4).now);
    s.until(20);
    assert.equal(s.state(4).outbox.get(refused).delivery.code, "disqualified");
  });

  it("the login is reset: a node with the old one loses the mandate although it stays online", () => {
    const s = begin({ nodes: [0, 1, 2, 0], signsInMs: (node) => (node === 4 ? 5000 : 500), lockedOut: [1] });
    s.until(8);
    const login = s.contest.keys.signer(900);
    const { id } = s.team(0);
    s.order({ type: "teams", teams: [{ id, revision: 2, displayName: "team 0", enrolled: true, login: login.id }] });
    s.contest.guests.logins.set(id, login);
    s.until(20);
    assert.deepEqual(s.status(1, 4), ["login-reset", "holder"]);
    assert.deepEqual(s.ledger().council, [2, 3, 4].map(s.id).sort());
  });

  it("a disqualified team's node loses every role, and its other node gets none", () => {
    const s = begin({ nodes: [0, 1, 2, 3, 0], signsInMs: (node) => (node === 5 ? 5000 : 500) });
    s.until(8);
    s.order({ type: "disqualify", node: s.team(0).id, out: true, reason: "" });
    s.until(20);
    assert.deepEqual(s.status(1, 5), ["excluded", "excluded"]);
    assert.deepEqual(s.ledger().council, [2, 3, 4].map(s.id).sort());
  });

  it("solvers with a member list: the nodes of the teams that solved a problem judge it for the others, without the sage", () => {
    const early = [6000];
    const s = begin({
      nodes: [0, 1, 2, 3],
      evaluators: "solvers",
      clusterSize: 1,
      sessionMs: 20_000,
      submissions: { 0: early, 1: early, 2: early, 3: [30_000] },
    });
    s.until(29);
    assert.deepEqual(
      [1, 2, 3, 4].map((node) => [isSolver(s.ledger(), s.id(node), "p0"), s.state(node).secrets.shares.size > 0]),
      [
        [true, true],
        [true, true],
        [true, true],
        [false, false],
      ],
    );
    // The fourth team's own node must give the grant.
    s.contest.world.crash(0);
    s.until(40);
    const last = [...s.ledger(1).submissions.values()].at(-1);
    assert.equal(last.assignments[0].cluster, PANEL);
    assert.deepEqual(last.assignments[0].jury.toSorted(), [1, 2, 3].map(s.id).sort());
    assert.equal(last.verdict.statement.verdict, "AC");
  });

  it("the fold voids a claim that a lying leader logs: forged, replayed, or for a node in another role", () => {
    const s = begin({ nodes: [0, 1, 2, 3], signsInMs: (node) => (node === 4 ? 1e9 : 500) });
    s.until(8);
    const { keys, contest } = s.contest;
    const outcome = (node, proof, serial = 0) => {
      const body = encodeBody("team-seat", { proof, serial, capabilities: s.state(1).config.capabilities, region: "" });
      const message = signMessage(keys.signer(node), contest, "team-seat", body);
      const change = applyMandateClaim(s.ledger(), { type: "team-seat", message }, 99, keys.verifier);
      return change.fault ?? change.type;
    };
    const proof = (node, team) => proveTeamNode(contest, s.id(node), s.team(team));
    assert.equal(outcome(50, proof(4, 3)), "forged");
    assert.equal(outcome(50, { ...proof(50, 0), team: s.team(3).id }), "forged");
    assert.equal(outcome(50, proof(50, 0)), "taken");
    assert.equal(outcome(50, proof(50, 7)), "unknown-team");
    assert.equal(outcome(0, proof(0, 3)), "other-role");
    assert.equal(outcome(1, proof(1, 3)), "other-role");
    assert.equal(outcome(4, proof(4, 3), 1), "stale");
    assert.equal(outcome(4, proof(4, 3)), "present");
  });
});
