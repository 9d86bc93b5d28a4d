/** What a solver is given, and when: a share on solving, and the tests and one source's grant with its work. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOf, nodeIdOfPublicKey, PANEL } from "../../../protocol/model/index.ts";
import { grants, keyShares } from "../../../protocol/model/messages/secrecy.ts";
import { openDetail, sealProgram, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { signSubmission } from "../../../protocol/model/submission-header.ts";
import { guestGrantsOf } from "../../../protocol/ledger/secrecy/grants.ts";
import { applyUpgrade } from "../../../protocol/ledger/upgrade.ts";
import { parcelFor } from "../../../sessions/secrecy/delivery.ts";
import { offerGrants, onGrantRequest, onGrants, passGrants } from "../../../sessions/secrecy/grants.ts";
import { holdForKeys, releaseHeldJobs, tickHeldJobs } from "../../../sessions/secrecy/held-jobs.ts";
import {
  evaluationOf,
  NO_KEY,
  programOf,
  protectDetail,
  protectStatement,
  sealOwnSubmission,
} from "../../../sessions/secrecy/judging.ts";
import { onKeyRequest, onKeys, requestKeys, restoreKey } from "../../../sessions/secrecy/key-exchange.ts";
import { agreementOf, channelFor, holdRootKeys, keepKey } from "../../../sessions/secrecy/keyring.ts";
import { dealShares, onShares } from "../../../sessions/secrecy/shares.ts";
import { outboxItem } from "../../../sessions/submissions/state.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  GUS,
  keyOf,
  lockedBundle,
  MEMBERS,
  override,
  replacement,
  ROOT_KEY,
  SAGE,
  secretLevel,
} from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const [DAN, EVE] = MEMBERS.slice(3);
const CLUSTER = [ANN, BOB, CAT];
const TESTS_KEY = testsKeyOf(ROOT_KEY, lockedBundle("tests").content);
const HANDLERS = {
  "key-request": onKeyRequest,
  keys: onKeys,
  shares: onShares,
  "grant-request": onGrantRequest,
  grants: onGrants,
};

/** Ann, Bob, Cat and Dan have solved the problem, and Eve has not. All machines share the sage's ledger. */
function round() {
  const nodes = new Map(
    [SAGE, ...CLUSTER, DAN, EVE].map((signer) => [signer.id, loggedNode(signer, secretLevel("solvers"))]),
  );
  const at = ({ id }) => nodes.get(id);
  const { log, live } = at(SAGE);
  for (const node of nodes.values()) node.live.ledger = live.ledger;
  holdRootKeys(at(SAGE).m, [{ problem: "a", key: ROOT_KEY }]);
  const solves = [...CLUSTER, DAN].map((team) => log.submit(team));
  // All are assigned before there is a solver, so the sage judges them.
  for (const each of solves) log.assign(each);
  for (const each of solves) log.settle(each, "AC");

  /** Delivers messages until there are none. Returns the kinds that each node got. */
  function settle(...offline) {
    const got = [];
    for (let isBusy = true; isBusy; ) {
      isBusy = false;
      for (const [from, node] of nodes)
        for (const { to, kind, ...body } of node.sent()) {
          if (offline.some(({ id }) => id === to)) continue;
          isBusy = true;
          got.push(kind);
          HANDLERS[kind](nodes.get(to).m, nodes.get(to).live, body, from);
        }
    }
    return got;
  }

  /** Eve submits, and the log gives that to the cluster. */
  function assign(seal = (plain) => sealOwnSubmission(at(EVE).m, plain), members = CLUSTER) {
    const { header: _, ...plain } = log.source(EVE).body;
    const signed = signSubmission({ signer: EVE, contest, manifest: log.manifest }, seal(plain));
    const receipt = log.receiptFor(signed);
    log.commit(receipt);
    const logged = live.ledger.submissions.get(receipt.submission);
    const jury = members.map(({ id }) => id);
    logged.assignments = [{ session: 0, cluster: PANEL, at: log.now, revision: 0, index: logged.block, jury }];
    at(EVE).m.outbox.set(logged.id, outboxItem(signed.message, signed.body, log.now));
    const task = { submission: logged.id, attempt: 1, session: 0, cluster: PANEL };
    return { logged, id: `${logged.id}/1`, job: { task, revision: 0, submission: signed.body, submitter: EVE.id } };
  }

  const ask = (...signers) => signers.forEach((signer) => requestKeys(at(signer).m, at(signer).live));
  const hasTests = (signer) => at(signer).m.secrets.keys.has(hashOf(TESTS_KEY));
  const run = (signer, { id, job }) => evaluationOf(at(signer).m, at(signer).live, id, job);
  return { at, log, solves, settle, assign, ask, hasTests, run };
}

function withTests() {
  const r = round();
  for (const solver of [...CLUSTER, DAN]) keepKey(r.at(solver).m, TESTS_KEY);
  return r;
}

const ABSTAINS = { type: "abstained", reason: NO_KEY };

test("shares: solvers without work get one each, and nothing from each other", () => {
  const { at, ask, settle, hasTests } = round();
  ask(ANN, BOB, CAT, EVE);
  assert.deepEqual(
    settle().sort((a, b) => a.localeCompare(b)),
    ["key-request", "key-request", "key-request", "shares", "shares", "shares"],
  );
  assert.equal(onKeyRequest(at(BOB).m, at(BOB).live, { problems: ["a"] }, ANN.id).code, "not-entitled");
  assert.deepEqual([hasTests(ANN), requestKeys(at(ANN).m, at(ANN).live)], [false, false]);
});

test("shares: the judge that makes a solver deals its share unasked", () => {
  const { at, log, solves, settle } = round();
  const changes = [solves[3], log.judged(EVE, "WA")].map((submission) => ({ type: "settled", submission }));
  for (const { m, live } of [SAGE, BOB].map(at)) dealShares(m, live, changes);
  assert.deepEqual([settle(), requestKeys(at(DAN).m, at(DAN).live)], [["shares"], false]);
});

test("shares: a cluster that is given work gets the tests while the sage is off, also after a restart", () => {
  const { at, ask, settle, assign, hasTests } = round();
  ask(...CLUSTER, DAN);
  settle();
  for (const { m, take } of CLUSTER.map(at)) {
    m.secrets.shares.clear();
    for (const { key, value } of take("store").flatMap(({ writes }) => writes)) restoreKey(m, key, value);
  }
  assign();
  ask(...CLUSTER, DAN);
  settle(SAGE);
  assert.deepEqual([...CLUSTER, DAN].map(hasTests), [true, true, true, false]);
});

test("shares: another solver makes up for a wrong one, and a liar cannot speak for it", () => {
  const { at, ask, settle, assign, hasTests } = round();
  ask(...CLUSTER, DAN);
  settle();
  assign();
  const lies = [ANN, BOB, CAT, DAN].map(({ id }) => ({
    problem: "a",
    keyHash: hashOf(TESTS_KEY),
    holder: id,
    value: new Uint8Array(33).fill(255),
  }));
  onShares(at(ANN).m, at(ANN).live, parcelFor(at(CAT).m, ANN.id, codec.encode(keyShares, lies)), CAT.id);
  ask(ANN);
  settle(SAGE, BOB, DAN);
  assert.equal(hasTests(ANN), false);
  for (let turn = 0; turn < 3; turn += 1) ask(ANN);
  settle(SAGE, BOB);
  assert.equal(hasTests(ANN), true);
});

test("keys: any holder gives the tests to a solver with work, and the sage adds no source key", () => {
  const { at, ask, settle, assign } = round();
  assign();
  ask(ANN);
  settle();
  ask(BOB);
  settle(SAGE);
  for (const solver of [ANN, BOB]) assert.deepEqual([...at(solver).m.secrets.keys.keys()], [hashOf(TESTS_KEY)]);
});

for (const [what, takeBack, others] of [
  ["overridden", ({ log, solves }) => log.order(override(solves[0], "WA")), "ok"],
  ["on replaced tests", ({ log }) => log.order(replacement("a", { secretTests: lockedBundle("new") })), "not-entitled"],
])
  test(`keys: a solve that is ${String(what)} earns no key, share or grant for work that was assigned before`, () => {
    const r = round();
    const { job } = r.assign();
    takeBack(r);
    const { m, live } = r.at(SAGE);
    const answers = ({ id }) => [
      onKeyRequest(m, live, { problems: ["a"] }, id).code,
      onGrantRequest(m, live, { submissions: [job.submission] }, id).code,
    ];
    assert.deepEqual(
      [answers(ANN), answers(BOB)],
      [
        ["not-entitled", "not-entitled"],
        [others, others],
      ],
    );
    assert.equal(live.ledger.secrecy.sourceKeys.size, 0, "no solver has a source key, so none is used up");
  });

test("grants: one message opens a block's sources for their cluster, whose results and the sage's are the same", () => {
  const { at, log, settle, assign, run } = withTests();
  const tasks = [assign(), assign()];
  const unassigned = assign(undefined, [BOB, CAT, DAN]);
  offerGrants(
    at(EVE).m,
    at(EVE).live,
    [...tasks, unassigned].map(({ logged }) => logged),
  );
  assert.equal(settle(SAGE).length, 4);
  for (const task of tasks) assert.deepEqual([run(ANN, task), run(DAN, task)], [run(SAGE, task), ABSTAINS]);
  assert.deepEqual([run(ANN, tasks[0]).files.length, run(ANN, unassigned)], [1, ABSTAINS]);
  assert.equal(programOf(at(ANN).m, EVE.id, tasks[0].job.submission), undefined, "her own page cannot show it");
  const said = log.statement(tasks[0].logged, "WA");
  const signed = (signer) => protectStatement(at(signer).m, at(signer).live, said, undefined);
  assert.deepEqual([signed(ANN), signed(EVE)], [signed(SAGE), undefined]);
  assert.notEqual(signed(ANN).digest, said.digest);
});

test("grants: a solver signs nothing and gets nothing for a submission that turns out to be frozen", () => {
  const { at, log, assign } = withTests();
  const { logged, job } = assign();
  logged.sealed = true;
  assert.equal(
    onGrantRequest(at(SAGE).m, at(SAGE).live, { submissions: [job.submission] }, ANN.id).code,
    "not-entitled",
  );
  assert.equal(protectStatement(at(ANN).m, at(ANN).live, log.statement(logged, "AC"), undefined), undefined);
});

test("grants: a request cannot put another source's nonce under the header of an assigned one", () => {
  const { at, assign } = withTests();
  const [own, other] = [assign(), assign(undefined, [BOB, CAT, DAN])].map(({ job }) => job.submission);
  const answer = (body) => onGrantRequest(at(SAGE).m, at(SAGE).live, { submissions: [body] }, ANN.id).code;
  assert.deepEqual([other, { ...own, nonce: other.nonce }, own].map(answer), ["not-entitled", "not-entitled", "ok"]);
});

test("grants: a job whose submitter sends a wrong key waits, asks the sage, and then runs", () => {
  const { at, settle, assign, run } = withTests();
  const task = assign();
  const { m, live } = at(ANN);
  const wrong = [{ submission: task.logged.id, secret: keyOf(1), reportKey: keyOf(2) }];
  onGrants(m, live, parcelFor(at(EVE).m, ANN.id, codec.encode(grants, wrong)), EVE.id);
  assert.deepEqual([holdForKeys(m, live, task.id, task.job), releaseHeldJobs(m, live)], [true, []]);
  tickHeldJobs(m, live);
  assert.deepEqual(settle(), [], "the grant may be on its way");
  tickHeldJobs(m, live);
  assert.deepEqual([settle(), releaseHeldJobs(m, live)], [["grant-request", "grants"], [[task.id, task.job]]]);
  assert.deepEqual(run(ANN, task), run(SAGE, task));
});

test("grants: a job without one abstains in the end, and at once if 0.11.0 encrypted its source", () => {
  const { at, assign, run } = withTests();
  const { m, live } = at(ANN);
  const task = assign();
  holdForKeys(m, live, task.id, task.job);
  let ticks = 0;
  for (; releaseHeldJobs(m, live).length === 0 && ticks < 1000; ticks += 1) tickHeldJobs(m, live);
  assert.deepEqual([ticks, run(ANN, task)], [256, ABSTAINS]);
  const channel = channelFor(at(EVE).m, { problem: "a", submitter: EVE.id });
  const old = assign((plain) => ({ ...plain, ...sealProgram(channel, plain.nonce, plain) }));
  assert.deepEqual(
    [holdForKeys(m, live, old.id, old.job), run(ANN, old), run(SAGE, old).files.length],
    [false, ABSTAINS, 1],
  );
});

test("grants: a solver encrypts a guest's report for the guest, and says nothing without the grant", () => {
  const { at, settle, assign, run } = withTests();
  const task = assign();
  const { logged } = task;
  offerGrants(at(EVE).m, at(EVE).live, [logged]);
  settle();
  run(ANN, task);
  const { guests } = at(SAGE).live.ledger.maps;
  guests.set(EVE.id, guests.get(GUS.id));
  const detail = { submission: logged.id, attempt: 1, tests: [], compileLog: "int secret" };
  const report = (signer) => protectDetail(at(signer).m, at(signer).live, logged, detail);
  assert.equal(openDetail(channelFor(at(EVE).m, logged), logged.id, report(ANN).sealed).compileLog, "int secret");
  assert.deepEqual(report(DAN), { ...detail, compileLog: "" });
});

test("grants: a guest's host passes them on to the assigned solvers, and no one else can use them", () => {
  const { at, settle, assign, run } = withTests();
  const task = assign();
  const { logged, job } = task;
  const { m, live } = at(EVE);
  const keys = { curve: agreementOf(m), channelFor: () => channelFor(m, logged), secretBytes: m.config.secretBytes };
  const given = guestGrantsOf(live.ledger, logged, job.submission, keys);
  assert.deepEqual(guestGrantsOf(live.ledger, logged, job.submission, { ...keys, channelFor: () => keyOf(1) }), []);
  const host = at(DAN);
  const offCurve = nodeIdOfPublicKey(Uint8Array.of(2, ...new Uint8Array(32).fill(255)));
  for (const parcel of [...given.map((each) => each.parcel), { ...given[0].parcel, from: offCurve }])
    assert.equal(onGrants(host.m, host.live, parcel, EVE.id).code, "malformed");
  passGrants(host.m, GUS.id, logged.id, given);
  assert.deepEqual(settle(), [], "it is another guest's");
  passGrants(host.m, EVE.id, logged.id, [...given, ...given, { ...given[0], to: EVE.id }]);
  assert.equal(settle().length, 3);
  assert.deepEqual([run(ANN, task), run(DAN, task)], [run(SAGE, task), ABSTAINS]);
});

test("grants: a contest that continues from protocol 7 moves to a new source key, and old digests keep theirs", () => {
  const { at, log, solves, assign } = withTests();
  const { m, live } = at(SAGE);
  const digestOf = (logged) => protectStatement(m, live, log.statement(logged, "AC"), undefined).digest;
  const keyedByTests = digestOf(solves[0]);
  applyUpgrade(live.ledger, { index: solves[3].block + 1, entries: [{ type: "term", protocol: 8 }] });
  assert.notEqual(digestOf(solves[0]), keyedByTests);
  assert.equal(assign().job.submission.filename, "sealed.1");
});
