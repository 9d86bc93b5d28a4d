/**
 * Who may send what: every kind of message against every kind of signer. A new kind needs a row here, and a body in
 * `support/sample-messages.ts`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBody, hashOfText, MESSAGES, signMessage } from "../../protocol/model/index.ts";
import { createSage } from "../../sage/index.ts";
import { receive as sageReceives } from "../../sage/routes.ts";
import { handleEvent } from "../../sessions/machine.ts";
import { idealKeys } from "../../sim/index.ts";
import { AdministeredContest } from "./administration/network.ts";
import { PROFILE } from "./support/contest.ts";
import { sampleBodies } from "./support/sample-messages.ts";

const COUNCIL = ["leader", "councillor"];
const CLUSTER = ["clusterLeader", "evaluator"];
const MEMBERS = [...COUNCIL, ...CLUSTER, "member"];
const SERVING = [...MEMBERS, "sage"];
const JUDGING = [...SERVING, "judge"];
const CONTESTANTS = [...MEMBERS, "guest"];
const ANYONE = [...JUDGING, "guest", "stranger"];

/**
 * The kind, its receiver, the signers that have the right to send it, and the code that they get. A code other than
 * `ok` comes from a later check of the sample's content. All other signers must be stopped before that.
 * The follower sits on the council and in the task's cluster.
 */
const RIGHTS = [
  // Joining. A signed manifest, member list or transfer speaks for itself, whichever node passes it on.
  ["admission", "leader", ["sage"], "ok"],
  ["welcome", "follower", ["sage"], "bad-admission"],
  ["rejected", "organizer", ["sage"], "ok"],
  ["contest-request", "follower", ANYONE, "ok"],
  ["contest-status", "follower", ["sage"], "ok"],
  ["manifest", "follower", ANYONE, "known"],
  ["authorities", "follower", ANYONE, "known"],
  ["roster", "follower", ANYONE, "known"],
  ["rival-list", "follower", ANYONE, "known"],
  ["problem-keys", "follower", ["sage"], "ok"],
  ["reveal", "follower", ["sage"], "bad-reveal"],
  ["team-seat", "leader", ANYONE, "unknown-team"],
  // Each fact is checked by its own signature, and only before the start (administration/lobby.test.ts).
  ["lobby-ids", "follower", ANYONE, "not-now"],
  ["lobby-facts", "follower", ANYONE, "not-now"],
  ["carrying", "follower", JUDGING, "ok"],
  ["hosting", "follower", JUDGING, "ok"],
  ["checkpoint-request", "organizer", ANYONE, "ok"],
  ["checkpoint", "follower", ["sage"], "other-branch"],

  // Elections and liveness
  ["vote-request", "follower", SERVING, "no-standing"],
  ["vote", "follower", SERVING, "not-standing"],
  ["leader", "follower", SERVING, "known"],
  ["leader-known", "follower", SERVING, "known"],
  ["heartbeat", "follower", ["leader"], "ok"],
  ["echo", "leader", SERVING, "ok"],
  ["hello", "follower", ANYONE, "ok"],
  ["bearings", "follower", ANYONE, "ok"],
  ["time-request", "follower", ANYONE, "ok"],
  ["time-answer", "follower", SERVING, "ok"],
  ["clock-report", "organizer", ["sage"], "ok"],
  ["slow-leader", "follower", COUNCIL, "ok"],
  ["sightings", "organizer", COUNCIL, "ok"],
  ["suspects", "follower", ["leader"], "ok"],
  ["absence", "leader", COUNCIL, "ok"],
  ["presence", "leader", SERVING, "not-absent"],
  ["departure-refused", "follower", SERVING, "not-asked"],
  ["recovery-vote", "organizer", ["sage"], "disagrees"],
  ["recovery", "follower", SERVING, "forged"],

  // Submissions
  ["submission", "leader", CONTESTANTS, "ok"],
  ["header", "leader", CONTESTANTS, "ok"],
  ["refusal", "follower", SERVING, "not-mine"],
  ["shortage", "follower", ["leader"], "not-mine"],
  ["attestation", "leader", [...COUNCIL, "sage"], "ok"],
  ["in-time", "follower", JUDGING, "not-late"],
  ["submission-request", "follower", [...COUNCIL, "sage", "judge"], "ok"],
  ["submissions", "follower", SERVING, "ok"],

  // Judging
  ["assign", "clusterLeader", ["leader"], "ok"],
  ["ask", "follower", ["clusterLeader"], "ok"],
  ["batch", "follower", ["clusterLeader"], "ok"],
  ["commitment", "clusterLeader", CLUSTER, "ok"],
  ["source-request", "clusterLeader", ["follower"], "ok"],
  ["reveal-request", "follower", ["clusterLeader"], "ok"],
  ["results", "follower", CLUSTER, "ok"],
  ["result", "leader", MEMBERS, "not-settled"],
  ["abstention", "clusterLeader", CLUSTER, "ok"],
  ["stalled", "leader", ["clusterLeader"], "ok"],
  ["hindrance", "leader", ["clusterLeader"], "ok"],
  ["verdict", "leader", JUDGING, "other-branch"],
  ["progress", "follower", JUDGING, "ok"],
  ["detail", "follower", JUDGING, "not-mine"],
  ["trim-request", "follower", ["sage"], "ok"],
  ["sandbox", "organizer", SERVING, "ok"],
  ["dispute", "leader", CONTESTANTS, "not-settled"],
  ["confirmation", "leader", JUDGING, "nothing-to-confirm"],
  ["trial", "leader", SERVING, "not-quarantined"],
  ["evidence", "follower", SERVING, "no-proof"],
  ["judge-status", "leader", ["sage", "judge"], "ok"],
  ["judge-request", "organizer", ANYONE, "not-a-sage"],
  ["key-request", "organizer", JUDGING, "not-entitled"],
  ["keys", "follower", JUDGING, "known"],
  ["shares", "follower", JUDGING, "no-solvers"],
  ["grant-request", "organizer", JUDGING, "not-entitled"],
  ["grants", "follower", JUDGING, "no-solvers"],

  // Administration. Only contests before protocol 7 take a merge.
  ["order", "leader", ["sage"], "ok"],
  ["stamp", "leader", ["sage"], "ok"],
  ["findings", "leader", ["sage"], "ok"],
  ["merge", "leader", [], "ok"],
  ["question", "leader", CONTESTANTS, "ok"],
  ["start", "leader", CONTESTANTS, "no-window"],
  ["statement-request", "organizer", [...JUDGING, "stranger"], "no-keys"],
  ["sync-request", "follower", ["sage"], "ok"],
  ["sync-report", "follower", ["sage"], "ok"],
  ["sign-off", "organizer", ["sage"], "ok"],

  // The log
  ["log-request", "follower", ANYONE, "ok"],
  ["log-range", "follower", ANYONE, "ok"],
  ["committed", "follower", ["leader"], "no-majority"],
  ["dropped-blocks", "organizer", ANYONE, "no-fork"],
  ["dropped-log", "organizer", SERVING, "known"],
  ["dropped-request", "follower", [...COUNCIL, "sage"], "not-mine"],
  ["dropped-receipt", "leader", ["sage"], "malformed"],
  ["dropped-part", "organizer", ANYONE, "not-mine"],
  ["ack", "leader", SERVING, "other-block"],

  // These come last, because they disturb the contest that all rows share.
  ["append", "follower", ["leader"], "ok"],
  ["departure", "leader", SERVING, "ok"],
  ["append-refused", "leader", COUNCIL, "ok"],
  ["distrust", "follower", COUNCIL, "ok"],
  ["fence", "leader", COUNCIL, "ok"],
];

/** The messages to a sage's own machine, with the signers that it acts on. No one is admitted yet. */
const SAGES_RIGHTS = [
  ["roster-prepare", ["sage"]],
  ["roster-promise", ["sage"]],
  ["roster-propose", ["sage"]],
  ["roster-vote", ["sage"]],
  ["removal", ["sage"]],
  ["admissions", ANYONE],
  ["goodbye", ANYONE],
  ["register", ANYONE],
];

/** These are only sent inside other messages. */
const NESTED = ["authority", "block", "commitment-set"];

/**
 * Nine members, two sages and a trusted judge, while a cluster is judging a submission. Undefined unless the lot, which
 * depends on the contest's name, gives each role to a different member.
 */
function contestAtWork(name) {
  const keys = idealKeys(1);
  const [organizer, judge, stranger, sage] = [9, 10, 11, 12].map((index) => keys.signer(index));
  const sages = [organizer, sage].map(({ id }) => ({ id, addresses: [] }));
  const beacon = [{ sage: organizer.id, tip: hashOfText("") }];
  const network = new AdministeredContest(9, { name, sages, beacon }, 2, 1);
  network.order({ type: "judge", node: judge.id, trusted: true, name: "Judge" });

  const { leader, ledger, sessions } = network.state(0).live;
  const members = network.machines.slice(0, 9).map(({ signer }) => signer);
  const isOnCouncil = ({ id }) => ledger.council.includes(id);
  const submitter = members.findIndex((each) => !isOnCouncil(each));
  const id = network.submit(submitter, "int main() {}");
  network.wait(30);

  const { cluster } = ledger.submissions.get(id).assignments[0];
  const isInCluster = (each) => sessions[0].drawn.map.clusters[cluster].includes(each.id);
  const take = (role, fits) => {
    const place = members.findIndex(fits);
    return [role, place < 0 ? undefined : members.splice(place, 1)[0]];
  };
  const clusterLeader = network.machines
    .map(({ state }) => state.live.sessions[0]?.leaders.get(cluster)?.leader)
    .find((each) => each !== undefined);
  const isAsked = (each) =>
    network.machines.some(({ state }) => [...state.live.tasks.values()].some(({ asked }) => asked.has(each.id)));
  const nodes = Object.fromEntries([
    take("leader", (each) => each.id === leader.leader && isOnCouncil(each) && !isInCluster(each)),
    take("clusterLeader", (each) => each.id === clusterLeader && !isOnCouncil(each)),
    take("follower", (each) => isOnCouncil(each) && isInCluster(each)),
    take("evaluator", (each) => !isOnCouncil(each) && isAsked(each)),
    take("councillor", (each) => isOnCouncil(each) && !isInCluster(each)),
    take("member", (each) => !isOnCouncil(each) && !isInCluster(each)),
  ]);
  if (Object.values(nodes).includes(undefined)) return undefined;
  const signers = { ...nodes, organizer, sage, judge, stranger, guest: network.guests[0] };
  return { network, signers, source: { id, message: network.state(submitter).outbox.get(id).message } };
}

let contest;
for (let draw = 0; contest === undefined && draw < 200; draw += 1) contest = contestAtWork(`contest ${draw}`);
const { network, signers, source } = contest;
const stateOf = (role) => network.machines.find(({ signer }) => signer.id === signers[role].id).state;

function sampleOf(kind, role, receiver = "follower") {
  const body = sampleBodies(network, stateOf(receiver), source, signers[role])[kind];
  return signMessage(signers[role], network.contest, kind, encodeBody(kind, body));
}

/** The effects are not carried out, so no other node learns of the message. */
function deliver(receiver, message) {
  const event = { type: "message-received", at: network.now, from: message.signer, via: "direct", message };
  const result = handleEvent(stateOf(receiver), event);
  // This checks the node's invariants.
  const host = network.world.hosts.find(({ id }) => id === signers[receiver].id);
  network.world.stepped(host, event, result.effects, result.validity);
  return result;
}

const forged = (message) => ({ ...message, signature: new Uint8Array(64).fill(1) });
/** These carry their own proofs, or are ignored before their signature is checked. */
const UNSIGNED = new Set(["leader", "leader-known", "committed", "verdict", "evidence", "recovery", "authorities"]);
const SCREENED = new Set(["manifest", "roster", "ack", "lobby-facts"]);

test("rights: every kind of message has exactly one row", () => {
  const kinds = [...[...RIGHTS, ...SAGES_RIGHTS].map(([kind]) => kind), ...NESTED];
  assert.deepEqual(new Set(kinds), new Set(Object.keys(MESSAGES)));
  assert.equal(kinds.length, new Set(kinds).size);
});

for (const [kind, receiver, entitled, code] of RIGHTS) {
  test(`rights: ${String(kind)} to the ${String(receiver)}: only from ${entitled.join(", ") || "no one"}`, () => {
    const senders = ANYONE.filter((role) => role !== receiver);
    for (const role of senders.filter((each) => !entitled.includes(each))) {
      const { validity, effects } = deliver(receiver, sampleOf(kind, role, receiver));
      assert.notEqual(validity.outcome, "accept", role);
      assert.notEqual(validity.code, code, role);
      // A node greets a peer that claims to lead, in case it has missed an election.
      if (kind !== "heartbeat") assert.deepEqual(effects, [], role);
    }
    for (const role of senders.filter((each) => entitled.includes(each))) {
      const message = sampleOf(kind, role, receiver);
      if (!UNSIGNED.has(kind) && !SCREENED.has(kind))
        assert.equal(deliver(receiver, forged(message)).validity.code, "forged", role);
      assert.equal(deliver(receiver, message).validity.code, code, role);
    }
  });
}

test("rights: a message that belongs inside another is ignored on its own", () => {
  for (const kind of NESTED)
    for (const role of ANYONE) assert.equal(deliver("follower", sampleOf(kind, role)).validity.code, "unknown-kind");
});

for (const [kind, entitled] of SAGES_RIGHTS) {
  test(`rights: ${String(kind)} to a sage: only from ${entitled.join(", ")}`, () => {
    const sage = createSage({
      signer: signers.organizer,
      verifier: network.keys.verifier,
      seed: 1n,
      manifest: network.manifest,
      addresses: [],
      chain: [],
      openAtRegistered: null,
      leadMs: 5000,
      problemKeys: [],
      judge: { sandbox: "wasm", hash: PROFILE },
    });
    for (const role of ANYONE) {
      const message = sampleOf(kind, role);
      assert.notEqual(sageReceives(sage, forged(message)), "ok", role);
      assert.equal(sageReceives(sage, message) === "ok", entitled.includes(role), role);
    }
  });
}
