/** Faults that campaigns found. Each has a scenario here, because a seed's run changes with the protocol. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { replacementsIn } from "../../../sessions/submissions/cut-off-council.ts";
import { CENTRAL_ELECTION_TIMER } from "../../../sessions/index.ts";
import { signAdminCommand } from "../../../sessions/administration/requests.ts";
import { finalTestsOrder } from "../../../sessions/secrecy/automatic-orders.ts";
import { keepFact } from "../../../sessions/unlogged/set.ts";
import { keepDropped } from "../../../sessions/log/dropped.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { plainScenario, runScenario } from "../../../sim/index.ts";
import { submissionIdOf, TRUSTED } from "../../../protocol/model/index.ts";
import { failureOf } from "../mutants/organized-cases.ts";
import { begin } from "./script.ts";
import { unloggedOf } from "../../../sessions/index.ts";
import { outboxItem } from "../../../sessions/submissions/state.ts";

const TIMING = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 16_000 };
const TEAMS = Array.from({ length: 9 }, (_, team) => team);
/** Each participant's node belongs to a team of the roster. */
const TEAM_NODES = {
  clusterSize: 3,
  guests: TEAMS.map(() => ({ comesMs: 0, enrolled: true, submissions: [] })),
  teamNodes: Object.fromEntries(TEAMS.map((guest) => [guest + 1, { guest, signsInMs: 500, isLockedOut: false }])),
  agenda: { steps: [], requests: [], closesMs: null },
};
const ignoreVerdicts = (event) => (["results", "verdict"].includes(event.message?.kind) ? undefined : event);

const withoutMerges = (event) => (event.message?.kind === "merge" ? undefined : event);

const hasNoCandidateOnCouncil = ({ state, ledger }) =>
  state()
    .live.sessions[0].leaders.values()
    .every(({ leader }) => !ledger().council.includes(leader));

describe("simulator: faults that campaigns found", () => {
  it("a late joiner's submission survives a fork that also drops its admission", () => {
    const s = begin({ participants: 8, councilSize: 3, timing: TIMING, lateJoiners: { 8: 50_000 } });
    s.cutUntil(100);
    s.until(85);
    const solution = s.submit(8);
    s.submit(s.far[0]);
    s.until(99);
    assert.equal(s.describe(solution), "AC at 85 s");
    // Only the other nodes' copies can bring it back.
    s.world.crash(8);
    s.until(150);
    assert.ok(s.notices.some(({ type, switched, seenBy }) => type === "fork" && switched && seenBy === 0));
    assert.equal(s.describe(solution, s.far[0]), "AC at 85 s");
  });

  for (const seed of [2, 3]) {
    it(`seed ${seed}: members that acknowledged the same term on the losing branch do not stop the log`, () => {
      const s = begin({ seed, participants: 7, councilSize: 3, timing: TIMING, sessionMs: 60_000 });
      s.cutUntil(100);
      // Both sides are in the second session now, and the losing side's log gets longer than the other.
      for (let second = 75; second < 95; second += 2) {
        s.until(second);
        s.submit(s.near[0]);
      }
      s.submit(s.far[0]);
      s.until(103);
      s.world.crash(0);
      s.until(112);
      const solution = s.submit(s.near[1]);
      s.until(118);
      assert.equal(s.describe(solution, s.far[0]), "AC at 112 s");
      assert.equal(s.ledger(s.far[0]).attendance.absent.size, 0);
    });
  }

  it("readable verdicts that are queued when a freeze is merged stay out of the log", () => {
    assert.equal(failureOf("frozen-verdict-logged", 1), undefined);
  });

  it("a submission whose first receipt fell into a pause may get another cluster", () => {
    const steps = [
      { type: "pause", atMs: 6000, seat: 0 },
      { type: "resume", atMs: 7000, seat: 0 },
    ];
    const workload = TEAMS.map((team) => ({ node: team + 1, atMs: 5990 + 5 * team, problem: 0, verdict: "AC" }));
    const scenario = plainScenario({
      participants: 9,
      clusterSize: 3,
      latency: { type: "log-normal", medianMicros: 20_000, sigma: 0.3 },
      workload: workload.map((each) => ({ ...each, costMs: 1500 })),
      agenda: { steps, requests: [], closesMs: null },
    });
    assert.equal(runScenario(scenario).failure, undefined);
  });

  it("both sides elect a leader for the same term, and only one commits: all follow the log's leader", () => {
    const s = begin({ participants: 8, councilSize: 3, timing: { ...TIMING, recoveryMs: 40_000 } });
    const first = s.leader();
    const side = [...s.far, ...s.near.slice(1)].filter((node) => node !== first);
    const hasElected = () => side.some((node) => s.state(node).live.leader.round > 0);
    const isLost = (kind) => hasElected() && ["ack", "vote-request"].includes(kind);
    const inbound = (event) => (isLost(event.message?.kind) ? undefined : event);
    for (const node of side) s.world.hosts[node].interceptors = [{ name: "one election, no commit", inbound }];
    s.cutUntil(100, side);
    s.until(99);
    const [theirs, ours] = [side[0], 0].map((node) => s.state(node).live.leader);
    assert.deepEqual([theirs.round === ours.round, theirs.leader === ours.leader], [true, false]);
    s.until(130);
    for (const node of side) assert.equal(s.state(node).live.leader.leader, s.state().live.leader.leader);
  });

  it("times that a cut-off council attested still count if it returns over ten minutes after its replacement", () => {
    const timing = { heartbeatMs: 4000, suspectMs: 10_000, deadMs: 15_000, recoveryMs: 60_000 };
    const s = begin({ participants: 6, clusterSize: 3, councilSize: 3, durationMs: 1_200_000, timing });
    const side = s.far.filter((node) => node !== s.leader()).slice(0, 2);
    // Without a leader, that side has no branch that could be merged.
    const inbound = (event) => (event.message?.kind === "vote" && s.world.now < 780e6 ? undefined : event);
    for (const node of side) s.world.hosts[node].interceptors = [{ name: "no election", inbound }];
    s.cutUntil(760, side);
    s.until(30);
    const draft = s.submit(side[0], "WA");
    s.until(40);
    const solution = s.submit(side[0]);
    s.until(750);
    assert.ok(s.seconds(replacementsIn(s.ledger())[0].at) < 150);
    s.until(820);
    assert.deepEqual([s.describe(draft), s.describe(solution)], ["WA at 31 s", "AC at 41 s"]);
  });

  it("final tests that a sage signed just before it left its branch wait for that branch's extension", () => {
    const s = begin({ finalTests: true, durationMs: 80_000, timing: TIMING });
    const plannedEnd = s.end();
    s.cutUntil(90);
    s.submit(s.far[0]);
    s.until(70);
    s.submit(s.far[1]);
    s.order({ type: "extend", byMs: 5000 });
    for (const node of s.far) s.world.hosts[node].interceptors = [{ name: "slow merge", inbound: withoutMerges }];
    const hasSwitched = () => s.notices.some(({ type, seenBy }) => type === "log-replaced" && seenBy === 0);
    while (!hasSwitched() && s.world.now < 120e6) s.world.runUntil(s.world.now + 1e5);
    const sage = { ...s.state(), effects: [] };
    keepFact(sage, signAdminCommand(sage, finalTestsOrder(sage, sage.live, "p0")), { isAutomatic: true });
    s.world.runUntil(s.world.now + 3e6);
    for (const node of s.far) s.world.hosts[node].interceptors = [];
    s.until(170);
    s.assertRepaired();
    assert.equal(s.end(), plannedEnd + 5);
    assert.ok(s.ledger().secrecy.finalRuns.size > 0);
  });

  it("a leader that withholds a verdict is replaced even if the council's first objections are lost", () => {
    const s = begin({ participants: 3, clusterSize: 3, councilSize: 3 });
    const liar = s.leader();
    s.world.hosts[liar].interceptors = [{ name: "shelving", inbound: ignoreVerdicts }];
    const honest = s.far.filter((node) => node !== liar);
    let lost = 0;
    for (const node of honest) {
      let hasObjected = false;
      const outbound = (effects) => {
        const others = effects.filter((effect) => effect.message?.kind !== "distrust");
        if (hasObjected || others.length === effects.length) return effects;
        hasObjected = true;
        lost += 1;
        return others;
      };
      s.world.hosts[node].interceptors = [{ name: "lossy", outbound }];
    }
    const solution = s.submit(honest[0]);
    s.until(205);
    assert.equal(lost, 2);
    assert.equal(s.describe(solution), "pending at 20 s");
    s.until(260);
    assert.notEqual(s.leader(), liar);
    assert.equal(s.describe(solution), "AC at 20 s");
  });

  it("a node that received the sage's seat during the contest takes over from a dead council", () => {
    const s = begin({ participants: 6, councilSize: 3, timing: TIMING });
    const [holder, submitter] = s.near;
    s.command(0, { type: "transfer", to: s.id(holder), addresses: [] });
    s.until(25);
    for (const node of [0, ...s.far]) s.world.crash(node);
    const solution = s.submit(submitter);
    s.until(90);
    assert.match(s.describe(solution, holder), /^AC/);
  });

  it("a sage that gets its seat back while it is cut off admits late joiners afterwards", () => {
    const s = begin({ participants: 7, councilSize: 3, timing: TIMING, lateJoiners: { 7: 60_000 } });
    const holder = s.near.find((node) => node !== 7);
    s.command(0, { type: "transfer", to: s.id(holder), addresses: [] });
    s.until(25);
    s.cutUntil(40, [0]);
    s.until(27);
    s.command(holder, { type: "give-back", seat: s.id(0), addresses: [] });
    s.until(35);
    s.world.crash(holder);
    s.until(80);
    assert.deepEqual(s.ledger().administration.seats.holders(), [s.id(0)]);
    assert.ok(s.ledger().maps.members.has(s.id(7)));
  });

  it("a sage merges its own branch when it reclaims a seat that it had passed to a node that is gone", () => {
    const s = begin({ participants: 6, councilSize: 3, timing: TIMING });
    const [holder] = s.near;
    s.cutUntil(80, [0]);
    s.command(0, { type: "order", wish: { type: "extend", byMs: 60_000 } });
    s.until(60);
    const notice = s.order({ type: "notice", problem: null, text: "The network is down." });
    s.submit(s.far[0]);
    s.world.crash(holder);
    s.command(0, { type: "transfer", to: s.id(holder), addresses: [] });
    s.until(90);
    s.command(0, { type: "reclaim", addresses: [] });
    s.until(150);
    assert.ok(s.ledger(s.far[0]).administration.notices.some(({ id }) => id === notice));
  });

  it("a node that missed a seat's transfer follows the recovery that the new holder signed", () => {
    const s = begin({ participants: 7, councilSize: 3, timing: TIMING });
    const [holder, submitter] = s.near;
    for (const node of s.far) s.world.crash(node);
    s.command(0, { type: "transfer", to: s.id(holder), addresses: [] });
    s.until(22);
    s.world.crash(0);
    const solution = s.submit(submitter);
    s.until(80);
    s.world.crash(holder);
    s.world.start(s.far[0]);
    s.until(130);
    assert.match(s.describe(solution, s.far[0]), /^AC/);
  });

  it("a cluster that is drawn again with the same members gets its leader back into the log", () => {
    const s = begin({ participants: 3, councilSize: 3, timing: TIMING });
    const leader = s.state(s.leader());
    const { index } = s.ledger().scheduler.drawn;
    leader.live.leading.queue.push({
      type: "entry",
      entry: { type: "map", session: 0, epoch: 0, reveals: [], dead: [] },
    });
    const solution = s.submit(1);
    s.until(30);
    assert.ok(s.ledger().scheduler.drawn.index > index, "the clusters were drawn again");
    assert.equal(s.ledger().leaders.size, 1);
    assert.equal(s.describe(solution), "AC at 20 s");
  });

  it("the organizer's machine decides when the evaluators keep disagreeing", () => {
    const s = begin({
      participants: 3,
      councilSize: 3,
      timing: { ...TIMING, assignmentMs: 4000 },
      attemptsMax: 2,
      evaluatorRoles: { 2: "wrong" },
    });
    const solution = s.submit(1);
    s.until(120);
    assert.equal(s.describe(solution), "AC at 20 s");
    assert.equal(s.ledger().submissions.get(solution).verdict.statement.cluster, TRUSTED);
    assert.ok(!s.notices.some(({ type }) => type === "dead-letter"));
  });

  it("a cluster leader that is reinstated watches the central leader again", () => {
    const s = begin();
    const [cluster, certificate] = [...s.state().live.sessions[0].leaders].find(
      ([, { leader }]) => leader !== s.id(s.leader()),
    );
    const node = s.contest.nodeOf.get(certificate.leader);
    const timer = () => s.world.hosts[node].timerIn(CENTRAL_ELECTION_TIMER);
    s.order({ type: "disqualify", node: s.id(node), out: true, reason: "" });
    s.until(40);
    assert.equal(timer(), undefined);
    // Members that have not heard of the disqualification can elect it.
    s.state(node).live.sessions[0].leaders.set(cluster, { ...certificate, round: 9 });
    s.command(0, { type: "order", wish: { type: "disqualify", node: s.id(node), out: false, reason: "" } });
    while (s.ledger(node).excluded.has(s.id(node)) && s.world.now < 45e6) s.world.runUntil(s.world.now + 100);
    assert.notEqual(timer(), undefined);
  });

  it("a leader that is not on the council shows the blocks that it has dropped", () => {
    const s = begin();
    const m = { ...s.state(s.leader()), effects: [] };
    const { head } = m.live.chain.committed;
    const block = { index: head.index + 1, term: head.term, previous: head.hash, at: m.now, entries: [] };
    const acks = [{ member: s.id(0), signature: new Uint8Array(64) }];
    const groups = [{ blocks: [s.sign(s.leader(), "block", block)], acks }];
    keepDropped(m, { old: m.live, fork: block.index, groups, facts: [] });
    assert.equal(unloggedOf(m, "branch").length, 1);
  });

  it("a central leader is elected although every candidate sat on the council of a losing branch", () => {
    const seeds = Array(20).keys();
    const s = seeds
      .map((seed) => begin({ seed, participants: 12, clusterSize: 3, councilSize: 3 }))
      .find(hasNoCandidateOnCouncil);
    for (const node of s.near) {
      const { live } = s.state(node);
      live.acknowledged = { ...live.chain.committed.head, index: 1000 };
    }
    const old = s.leader();
    s.world.crash(old);
    const solution = s.submit(s.far.find((node) => node !== old));
    s.until(40);
    assert.ok(s.near.includes(s.leader()));
    assert.match(s.describe(solution), /^AC/);
  });

  it("a command of a seat's new holder counts if it reaches a leader before that leader's first block", () => {
    const s = begin({ councilSize: 3, diskMicros: 50_000 });
    const old = s.leader();
    const holder = s.near.find((node) => node !== old);
    s.world.crash(old);
    s.command(0, { type: "transfer", to: s.id(holder), addresses: [] });
    s.world.runUntil(s.world.now + 200e3);
    const replies = s.command(holder, { type: "order", wish: { type: "notice", problem: null, text: "Hello." } });
    s.until(40);
    assert.equal(replies.at(-1).type, "ordered");
    assert.ok(!s.notices.some(({ type }) => type === "refused"));
  });

  it("the node of a reinstated team watches the central leader again", () => {
    const s = begin(TEAM_NODES);
    const [cluster, certificate] = [...s.state().live.sessions[0].leaders].find(
      ([, { leader }]) => leader !== s.id(s.leader()),
    );
    const node = s.contest.nodeOf.get(certificate.leader);
    const team = s.contest.keys.signer(GUEST_KEYS_FROM + node - 1).id;
    const timer = () => s.world.hosts[node].timerIn(CENTRAL_ELECTION_TIMER);
    s.order({ type: "disqualify", node: team, out: true, reason: "" });
    s.until(40);
    assert.equal(timer(), undefined);
    s.state(node).live.sessions[0].leaders.set(cluster, { ...certificate, round: 9 });
    s.command(0, { type: "order", wish: { type: "disqualify", node: team, out: false, reason: "" } });
    while (s.ledger(node).administration.disqualified.has(team) && s.world.now < 45e6)
      s.world.runUntil(s.world.now + 100);
    assert.notEqual(timer(), undefined);
  });

  it("a leader that no longer hosts guests learns why it refuses a guest's submission in its outbox", () => {
    const s = begin({ ...TEAM_NODES, teamNodes: {} });
    const guest = s.contest.keys.signer(GUEST_KEYS_FROM);
    s.order({ type: "disqualify", node: guest.id, out: true, reason: "" });
    const m = s.state(s.leader());
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source: new Uint8Array(1) };
    const submission = { ...program, nonce: new Uint8Array(16), at: m.now };
    const message = s.sign(GUEST_KEYS_FROM, "submission", submission);
    const item = outboxItem(message, submission, m.now);
    m.guests.pages = [];
    m.outbox.set(submissionIdOf(message), item);
    // Its own submission makes it deliver the whole outbox.
    s.submit(s.leader());
    assert.equal(item.delivery.code, "disqualified");
  });
});
