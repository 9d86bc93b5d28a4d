/** What a browser does with a submission, a question or a dispute until the log has it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, decodeMessage, hashOfText } from "../../../protocol/model/index.ts";
import { CopyKeeper } from "../../../src/guest-client/giving-back.ts";
import { Hosts } from "../../../src/guest-client/hosts.ts";
import { GuestOutbox, isFinal } from "../../../src/guest-client/outbox.ts";
import { NodeError, UNREACHABLE } from "../../../src/guest-client/transport.ts";
import { hallOf, KEY, newStore, refuse, SAGE } from "./hall.ts";

const LIFE_CHANGED = { type: "changed", what: ["board", "life"] };
const ID = hashOfText("an earlier message");

function bodyOf(encoded) {
  const { kind, body } = decodeMessage(encoded);
  return { kind, ...decodeBody(kind, body) };
}

async function guestOf(t, ...others) {
  const hall = hallOf(t, "home", ...others);
  const store = newStore();
  const hosts = new Hosts("home", store, () => {});
  const outbox = new GuestOutbox(hosts, store);
  const host = await hosts.connect();
  return {
    ...hall,
    store,
    hosts,
    outbox,
    host,
    failWith: (code) => (hall.home.answer = () => (code === null ? { type: "taken" } : refuse(code))),
    submit: async (problem = "a", language = "python3") =>
      (await outbox.submit({ problem, language, filename: "a.py", source: "" })).submission,
    sent: (to = hall.home) => to.asked.splice(0).map(([, { message }]) => bodyOf(Buffer.from(message, "base64"))),
    views: (field) => store.unlogged().map(({ view }) => view?.[field]),
    async requestsAfter(event) {
      hall.home.asked.length = 0;
      outbox.handle(event, host);
      await hall.wait(0);
      return hall.home.asked.length;
    },
    /** Asserts that the host gets its next request after exactly this time. */
    async retryAfter(ms, to = hall.home) {
      to.asked.length = 0;
      await hall.wait(ms - 1);
      assert.equal(to.asked.length, 0, `not before ${ms} ms`);
      await hall.wait(1);
      assert.ok(to.asked.length > 0, `after ${ms} ms`);
    },
  };
}

test("outbox: a submission is signed with the contest's clock, and waits until the log has it", async (t) => {
  const { outbox, host, sent, store, submit } = await guestOf(t);
  host.offsetMs = 499.6;
  const reply = await outbox.submit({ problem: "a", language: "c", filename: "a.c", source: "" });
  assert.deepEqual(reply, { type: "submitted", submission: store.unlogged()[0].id });
  await submit();
  assert.deepEqual(
    sent().map(({ kind, at }) => [kind, at]),
    [
      ["submission", 1_000_500],
      ["submission", 1_000_501],
    ],
  );
  for (const named of [{ a: 2, b: 0 }, { a: 1 }, undefined]) outbox.useSourceKeys(named);
  assert.deepEqual(outbox.contextAt(host).sourceKeys, new Map([["a", 2]]));
});

test("outbox: a submission that is refused at once is dropped, and so are answers that the storage cannot hold", async (t) => {
  const { failWith, submit, store, views } = await guestOf(t);
  failWith("DIKAST_PAUSED");
  await assert.rejects(submit(), { code: "DIKAST_PAUSED" });
  failWith(UNREACHABLE);
  await submit("a", "text");
  store.isFull = true;
  await assert.rejects(submit("b", "text"), { code: UNREACHABLE });
  await submit("b");
  assert.deepEqual(
    [views("problem"), views("language")],
    [
      ["a", "b"],
      ["text", "python3"],
    ],
  );
});

test("outbox: a saved submission that every host would refuse stays with the reason, and such a question goes", async (t) => {
  const { failWith, submit, outbox, host, views, home, requestsAfter } = await guestOf(t);
  failWith("DIKAST_HOST_BUSY");
  await submit();
  failWith(UNREACHABLE);
  await assert.rejects(outbox.ask({ text: "Why?" }));
  failWith("DIKAST_DISQUALIFIED");
  assert.equal(await requestsAfter(LIFE_CHANGED), 2);
  assert.deepEqual([views("refusal"), views("isHostBusy")], [["refused: DIKAST_DISQUALIFIED"], [false]]);
  await outbox.presentAgain(host);
  assert.equal(home.asked.length, 2);
});

test("outbox: only refusals that every host would repeat are final", () => {
  const final = `DISQUALIFIED LOGIN_RESET UNKNOWN_PROBLEM LANGUAGE_NOT_ALLOWED SOURCE_TOO_LARGE BAD_FILENAME TOO_MANY
    NOT_A_GUEST FINALIZED SPENT HEARD_ALREADY NO_JURY NOT_DETERMINISTIC OTHER_ATTEMPT`;
  for (const code of final.split(/\s+/)) assert.ok(isFinal(new NodeError(`DIKAST_${code}`, "")), code);
  assert.deepEqual([new NodeError("DIKAST_PAUSED", ""), { code: "DIKAST_SPENT" }].map(isFinal), [false, false]);
});

test("outbox: a question is kept after a lost connection or an abort, and not after an answer or a refusal", async (t) => {
  const { failWith, outbox, sent, store, requestsAfter } = await guestOf(t);
  failWith(null);
  assert.deepEqual(await outbox.ask({ text: "Why?" }), { type: "taken" });
  const [{ kind, problem, content }] = sent();
  assert.deepEqual([kind, problem, new TextDecoder().decode(KEY.box.open(content.box))], ["question", null, "Why?"]);
  failWith("DIKAST_PAUSED");
  await assert.rejects(outbox.ask({ text: "Why?" }), { code: "DIKAST_PAUSED" });
  assert.deepEqual([store.unlogged(), await requestsAfter(LIFE_CHANGED)], [[], 0]);
  await assert.rejects(outbox.ask({ problem: "a", text: "Why?" }, undefined, AbortSignal.abort()), {
    name: "AbortError",
  });
  for (const other of [
    { type: "changed", what: ["board"] },
    { type: "notice", notice: { type: "latecomer" } },
    { type: "status", status: { endsAt: 1 } },
  ])
    assert.equal(await requestsAfter(other), 0);
  assert.deepEqual([await requestsAfter(LIFE_CHANGED), await requestsAfter(LIFE_CHANGED)], [1, 1]);
  failWith(null);
  assert.deepEqual([await requestsAfter(LIFE_CHANGED), await requestsAfter(LIFE_CHANGED)], [1, 0]);
});

test("outbox: a readable question is encrypted again once for each new set of readers", async (t) => {
  const { failWith, outbox, sent } = await guestOf(t);
  failWith("DIKAST_TOO_MANY");
  for (const [text, readers] of [
    [null, [SAGE.id]],
    ["Why?", [SAGE.id]],
    ["Why?", [SAGE.id]],
    ["Why?", [KEY.signer.id]],
  ])
    await outbox.sealAgain({ id: ID, problem: "b", text }, readers);
  assert.deepEqual(
    sent().map(({ again, problem }) => [again, problem]),
    [
      [ID, "b"],
      [ID, "b"],
    ],
  );
});

test("outbox: a dispute names the attempt that the host shows, and a start is never stored", async (t) => {
  const { home, failWith, outbox, sent, store } = await guestOf(t);
  home.answer = (operation, { submission }) =>
    operation === "submission" ? { submission: { submission, attempt: 3 } } : "done";
  for (const reason of ["unfair", undefined]) assert.equal(await outbox.dispute({ submission: ID, reason }), "done");
  assert.equal(await outbox.start(), "done");
  assert.deepEqual(sent(), [
    ...["unfair", ""].map((reason) => ({ kind: "dispute", submission: ID, attempt: 3, at: 1_000_000, reason })),
    { kind: "start", at: 1_000_000 },
  ]);
  failWith(UNREACHABLE);
  await assert.rejects(outbox.start(), { code: UNREACHABLE });
  assert.deepEqual(store.unlogged(), []);
});

test("outbox: a submission without a receipt also goes to another host, after 15 s and then less and less often", async (t) => {
  const { submit, spare, retryAfter, store, wait, entered } = await guestOf(t, "spare");
  const id = await submit();
  for (const seconds of [15, 30, 60, 120, 240, 240]) await retryAfter(1000 * seconds, spare);
  spare.state = "off";
  await wait(240_000);
  spare.state = "on";
  store.received(id);
  await wait(240_000);
  const first = await submit();
  const second = await submit("b");
  store.received(first);
  entered.length = 0;
  await wait(15_000);
  assert.deepEqual([entered, store.unlogged()[0].id], [[], second], "the second one has not waited for long yet");
  await retryAfter(30_000, spare);
});

test("outbox: a lone host gets again only what it has not stored", async (t) => {
  const { submit, failWith, outbox, sent, wait, hosts } = await guestOf(t);
  failWith(UNREACHABLE);
  await submit("a");
  await assert.rejects(outbox.ask({ text: "Why?" }));
  failWith(null);
  await hosts.connect();
  await submit("b");
  assert.equal(sent().length, 5, "the lost ones were tried twice, and do not hold up another problem");
  await wait(15_000);
  assert.deepEqual(
    sent().map(({ kind, problem }) => [kind, problem]),
    [
      ["question", null],
      ["submission", "a"],
    ],
  );
});

test("outbox: a busy host is tried after waits that double, the page shows it, and a success starts the waits afresh", async (t) => {
  const { submit, failWith, retryAfter, views, store, sent, wait } = await guestOf(t);
  failWith("DIKAST_GUEST_PACE");
  await submit("a");
  await submit("b");
  assert.deepEqual([sent().length, views("isHostBusy")], [2, [true, true]]);
  const { value: revision } = store.revision;
  for (const ms of [1800, 3600]) await retryAfter(ms);
  assert.deepEqual([sent().length, store.revision.value], [1, revision]);
  failWith(null);
  await retryAfter(7200);
  assert.deepEqual(views("isHostBusy"), [false, false]);
  await wait(3000);
  failWith("DIKAST_API_BUSY");
  await submit("a");
  await retryAfter(1800);
});

const endingAt = (endsAt) => ({ type: "status", status: { endsAt } });

test("outbox: near the end a busy host is tried sooner, and at once if the end moves", async (t) => {
  const { submit, failWith, retryAfter, requestsAfter, host, sent, outbox } = await guestOf(t);
  host.offsetMs = 1000;
  await requestsAfter(endingAt(1_001_900));
  failWith("DIKAST_HOST_BUSY");
  await submit();
  for (const ms of [300, 300, 300, 10_500]) await retryAfter(ms);
  assert.deepEqual([await requestsAfter(endingAt(1_001_900)), await requestsAfter(endingAt(1_024_900))], [0, 1]);
  failWith(UNREACHABLE);
  await assert.rejects(outbox.ask({ text: "Why?" }));
  failWith("DIKAST_HOST_BUSY");
  await requestsAfter(LIFE_CHANGED);
  assert.deepEqual(
    sent().map(({ kind }) => kind),
    ["submission", "question"],
    "a full host still takes questions",
  );
});

test("outbox: a lost submission goes back with its voucher and its start, and is presented if those are not taken", async (t) => {
  const { submit, store, outbox, host, home } = await guestOf(t);
  const submission = await submit();
  store.received(submission);
  store.lost(submission);
  for (const [startedAt, isTaken, operations] of [
    [null, true, ["give-back"]],
    [5, false, ["give-back", "present"]],
  ]) {
    store.copies.addVoucher({ submission, at: 7, receipt: "signed", startedAt });
    Object.assign(home, { asked: [], answer: () => ({ isTaken }) });
    await outbox.presentAgain(host);
    const [[, { receipt, start, submission: sealed }]] = home.asked;
    assert.deepEqual(
      [home.asked.map(([operation]) => operation), receipt, bodyOf(sealed).kind],
      [operations, "signed", "submission"],
    );
    assert.deepEqual(start && bodyOf(start), startedAt && { kind: "start", at: 5 });
  }
});

const NOTHING_LOST = { missing: [], receipts: [], name: null, sources: [] };

for (const [situation, reply, isTaken, operations, isRepeated] of [
  ["lacks nothing", {}, true, [], false],
  ["takes the registration back", { missing: [null] }, true, ["give-back"], true],
  ["refuses the registration", { missing: [null] }, false, ["give-back"], false],
  ["lacks something that the browser has dropped", { missing: ["dropped"] }, true, [], false],
  ["has vouched for only some copies", { receipts: [{ submission: null, at: 2 }] }, true, [], true],
  ["cannot take a source now", { sources: ["one"] }, true, ["deliver"], true],
] as const) {
  test(`giving back: a host that ${situation} is ${isRepeated ? "asked again, less and less often" : "not asked again"}`, async (t) => {
    const { store, outbox, host, home, wait, retryAfter } = await guestOf(t);
    const keeper = new CopyKeeper(store, outbox, assert.fail);
    keeper.onPhase("running");
    await wait(0);
    keeper.compare(host);
    await wait(0);
    store.copies.add(null);
    store.copies.addVoucher({ submission: null, at: 1, receipt: "signed" });
    store.copies.add("one", '{"message":""}');
    home.answer = (operation) =>
      operation === "deliver" ? refuse(UNREACHABLE) : { ...NOTHING_LOST, ...reply, isTaken };
    keeper.compare();
    await wait(0);
    const copies = [
      { submission: null, at: 1 },
      { submission: "one", at: null },
    ];
    assert.deepEqual(
      [home.asked.shift(), home.asked.splice(0).map(([name]) => name)],
      [["compare-copies", { copies }], operations],
    );
    if (isRepeated) for (const ms of [1500, 3000, 6000]) await retryAfter(ms);
    home.asked.length = 0;
    keeper.compare();
    await wait(0);
    home.asked.length = 0;
    home.answer = () => NOTHING_LOST;
    await wait(60_000);
    assert.equal(home.asked.length, Number(isRepeated), "a new comparison replaces the one before");
  });
}

test("outbox: submissions go again in the order in which they were made, and one that was logged meanwhile stays gone", async (t) => {
  const { submit, store, outbox, host, home, sent } = await guestOf(t);
  const first = await submit("a");
  const second = await submit("b");
  store.received(first);
  store.lost(first);
  home.asked.length = 0;
  home.answer = () => {
    store.logged(first);
    return refuse("DIKAST_FINALIZED");
  };
  await outbox.presentAgain(host);
  assert.deepEqual(
    [sent().map(({ problem }) => problem), store.unlogged().map(({ id }) => id)],
    [["a", "b"], [second]],
  );
});

const KEYED = { problem: "a", language: "c", filename: "a.c", source: "", idempotencyKey: "one" };

test("outbox: a request is repeated with its key: it makes no second submission, even after a restart", async (t) => {
  const { outbox, hosts, store, sent } = await guestOf(t);
  const [first, atOnce] = await Promise.all([outbox.submit(KEYED), outbox.submit(KEYED)]);
  store.logged(first.submission);
  assert.deepEqual([atOnce, await new GuestOutbox(hosts, store).submit(KEYED)], [first, first]);
  assert.equal(sent().length, 1);
  assert.notDeepEqual(await outbox.submit({ ...KEYED, source: "eA==" }), first);
});

test("outbox: a refused request is repeated with its key: it is never reported as submitted", async (t) => {
  const { outbox, failWith, store } = await guestOf(t);
  failWith("DIKAST_PAUSED");
  const attempts = [outbox.submit(KEYED), outbox.submit(KEYED)];
  await Promise.all(attempts.map(async (attempt) => await assert.rejects(attempt, { code: "DIKAST_PAUSED" })));
  failWith(null);
  assert.equal((await outbox.submit(KEYED)).submission, store.unlogged()[0].id);
});

test("outbox: answers that the storage cannot hold are repeated with their key: the host gets the same message", async (t) => {
  const { outbox, failWith, store, sent } = await guestOf(t);
  const answers = { ...KEYED, language: "text" };
  t.mock.method(store, "isSaved", () => false);
  failWith(UNREACHABLE);
  await assert.rejects(outbox.submit(answers), { code: UNREACHABLE });
  failWith(null);
  await outbox.submit(answers);
  const copies = sent();
  assert.ok(copies.length > 1);
  assert.deepEqual(copies.at(-1), copies[0]);
});
