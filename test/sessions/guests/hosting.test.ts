/** What a node does for its guests: it finds other hosts, registers guests, and presents their messages. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOfText, requestIdOf, signMessage, submissionIdOf } from "../../../protocol/model/index.ts";
import { VOUCHER_BYTES_MAX, voucherShape } from "../../../protocol/model/messages/voucher.ts";
import { hasRoomFor, isLastMinuteFor } from "../../../sessions/guests/capacity.ts";
import {
  inclusionOf,
  onCheckpoint,
  onCheckpointRequest,
  requestCheckpoint,
} from "../../../sessions/guests/checkpoints.ts";
import {
  hostsOf,
  keepForUnheardHosts,
  onHosting,
  onHostingTimer,
  retimeHosts,
  serveGuests,
} from "../../../sessions/guests/hosts.ts";
import { presentForGuest } from "../../../sessions/guests/presenting.ts";
import {
  guestNameOf,
  onGuestAdmitted,
  onGuestLogged,
  onGuestRejected,
  registerGuest,
} from "../../../sessions/guests/registering.ts";
import { takeBack, takeSourceBack } from "../../../sessions/guests/taking-back.ts";
import { compareCopies } from "../../../sessions/guests/vouchers.ts";
import { holdRootKeys } from "../../../sessions/secrecy/keyring.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  enrolled,
  EVERYTHING,
  forged,
  GUS,
  GWEN,
  idsOf,
  JUDGE,
  LOGIN,
  MEMBERS,
  MINUTE,
  minute,
  repeated,
  SAGE,
  sign,
  STANDBY,
  STRANGER,
} from "../../protocol/ledger/support/log.ts";
import { PROFILE } from "../support/contest.ts";
import { bodyOf, loggedNode } from "../support/logged-node.ts";

const PAGE = "http://192.0.2.1";
const UNKNOWN = hashOfText("unknown");
const WINDOWS = { windowMs: 20 * MINUTE };
const announce = (m, { id }, more = {}) =>
  onHosting(m, { at: m.now, pages: [PAGE], admission: null, ...more }, id).code;
const pagesAnnounced = ({ take }) => take("publish").map(({ message }) => bodyOf(message).pages);

test("hosts: one announces its pages every 15 seconds, and once that it has stopped", () => {
  const node = loggedNode(ANN);
  const after = (step) => {
    step(node.m);
    return [pagesAnnounced(node), node.timers()];
  };
  const pages = [PAGE, `${PAGE}/contest`];
  const [silent, announcing] = [
    [[], {}],
    [[pages], { hosting: 15_000 }],
  ];
  const steps = [
    (m) => serveGuests(m, []),
    (m) => serveGuests(m, pages),
    onHostingTimer,
    (m) => serveGuests(m, []),
    onHostingTimer,
  ];
  assert.deepEqual(steps.map(after), [silent, announcing, announcing, [[[]], {}], silent]);
});

test("hosts: before the start, one that is not admitted yet tries again every second", () => {
  const intervals = [
    [ANN, false],
    [ANN, true],
    [SAGE, false],
  ].map(([signer, isAdmitted]) => {
    const { m, log, timers } = loggedNode(signer);
    m.live = null;
    if (isAdmitted) m.joining.admission = log.admission(signer);
    serveGuests(m, [PAGE]);
    return timers().hosting;
  });
  assert.deepEqual(intervals, [1000, 15_000, 15_000]);
});

test("hosts: members, sages and judges are believed, and before the start those that show their admission", () => {
  const { m, log } = loggedNode(ANN);
  log.order({ type: "judge", node: JUDGE.id, trusted: true, name: "judge" });
  assert.deepEqual(
    [BOB, SAGE, JUDGE, GUS, STRANGER, ANN].map((host) => announce(m, host)),
    ["ok", "ok", "ok", "stranger", "stranger", "known"],
  );
  m.live = null;
  const words = [
    null,
    log.admission(CAT, {}, BOB),
    log.admission(BOB),
    log.admission(CAT, { role: "guest" }),
    forged(log.admission(CAT)),
    { ...log.admission(CAT), kind: "removal" },
    log.admission(CAT),
  ];
  assert.deepEqual(
    words.map((admission) => announce(m, CAT, { admission })),
    [...Array(6).fill("stranger"), "ok"],
  );
  m.manifest = null;
  assert.equal(announce(m, STANDBY), "no-manifest-yet");
});

test("hosts: only a newer announcement counts, unless the known one came from a clock that was ahead", () => {
  const node = loggedNode(ANN);
  const { m } = node;
  serveGuests(m, [PAGE]);
  assert.deepEqual(
    [0, 0, 15_000, 1, 15_001, 1].map((ms) => announce(m, BOB, { at: m.now + ms })),
    ["ok", "known", "ok", "known", "ok", "ok"],
  );
  assert.equal(pagesAnnounced(node).length, 2, "only a new host is told where this one is");
  announce(m, BOB, { at: m.now + 2, pages: [] });
  assert.deepEqual(hostsOf(m), []);
});

test("hosts: there are at most 32, and one is forgotten after a minute of silence, but not when the clock steps", () => {
  const node = loggedNode(ANN);
  const { m, log } = node;
  announce(m, BOB);
  for (let count = 1; count < 32; count += 1) m.guests.hosts.set(`host ${count}`, { heardAt: m.now });
  log.at(1);
  assert.deepEqual([announce(m, CAT), announce(m, BOB), hostsOf(m).length], ["too-many", "ok", 32]);
  log.now += 1;
  assert.equal(announce(m, CAT), "ok");
  log.at(30);
  retimeHosts(m);
  assert.deepEqual([hostsOf(m), pagesAnnounced(node)], [[BOB, CAT].map(({ id }) => ({ node: id, pages: [PAGE] })), []]);
  log.at(32);
  assert.deepEqual(hostsOf(m), []);
});

function registration(signer, role = "guest") {
  const capabilities = { languages: [], judgeProfile: PROFILE, slots: 0 };
  return sign(signer, "register", {
    at: 0,
    displayName: "Ada",
    role,
    capabilities,
    region: "",
    addresses: [],
    token: null,
  });
}

test("registering: a host passes a guest's signed request to the sages in turn, unless the log has that guest", () => {
  const { m, log, replies, take } = loggedNode(ANN);
  log.addStandby();
  for (const message of [
    registration(STRANGER, "participant"),
    forged(registration(STRANGER)),
    { ...registration(STRANGER), kind: "start" },
  ])
    registerGuest(m, "request", message);
  assert.deepEqual(
    replies(),
    repeated(3, {
      request: "request",
      type: "failed",
      code: "not-a-guest",
      reason: "this is not a guest's signed registration",
      final: true,
    }),
  );
  registerGuest(m, "request", registration(GUS));
  assert.deepEqual(replies(), [
    { request: "request", type: "guest-registered", guest: GUS.id, name: "guest 0", final: true },
  ]);
  const message = registration(STRANGER);
  for (const request of ["first", "second", "third"]) registerGuest(m, request, message);
  assert.deepEqual(
    [take("send"), replies()],
    [[SAGE, STANDBY, SAGE].map(({ id }) => ({ type: "send", to: id, message })), []],
  );
});

test("registering: during the contest the guest is answered when the log has its admission, and before it at once", () => {
  for (const isRunning of [true, false]) {
    const { m, log, replies, unlogged } = loggedNode(ANN);
    if (!isRunning) m.live = null;
    const admission = (more = {}, signer = SAGE) => log.admission(STRANGER, { role: "guest", ...more }, signer);
    assert.equal(onGuestAdmitted(m, admission()), false, "no one has asked");
    registerGuest(m, "request", registration(STRANGER));
    const messages = [
      admission({ role: "juror" }),
      admission({}, BOB),
      forged(admission()),
      { ...admission(), kind: "removal" },
      admission(),
    ];
    assert.deepEqual(
      messages.map((message) => onGuestAdmitted(m, message)),
      [false, false, false, false, true],
    );
    const registered = [
      { request: "request", type: "guest-registered", guest: STRANGER.id, name: "Latecomer", final: true },
    ];
    assert.deepEqual(
      [replies(), unlogged().length, guestNameOf(m, STRANGER.id)],
      isRunning ? [[], 1, undefined] : [registered, 0, "Latecomer"],
    );
    onGuestLogged(m, STRANGER.id, "Latecomer");
    assert.deepEqual(
      [replies(), m.guests.admissions.size, m.guests.registering.size],
      [isRunning ? registered : [], 0, 0],
    );
  }
});

test("registering: a rejection answers the waiting request, and a ban also takes an admission back", () => {
  const { m, log, replies, notices } = loggedNode(ANN);
  const guest = STRANGER.id;
  registerGuest(m, "request", registration(STRANGER));
  onGuestAdmitted(m, log.admission(STRANGER, { role: "guest" }));
  assert.deepEqual(
    [
      onGuestRejected(m, guest, "full", "no room"),
      onGuestRejected(m, guest, "full", "no room"),
      m.requests.size,
      notices(),
    ],
    [true, false, 1, []],
  );
  assert.deepEqual(replies(), [
    { request: "request", type: "guest-rejected", guest, code: "full", reason: "no room", final: true },
  ]);
  assert.deepEqual(
    [onGuestRejected(m, guest, "banned", "rude"), onGuestRejected(m, guest, "banned", "rude"), m.requests.size],
    [true, false, 0],
  );
  assert.deepEqual(notices(), [{ type: "guest-removed", guest, reason: "rude" }]);
});

function host(overrides = {}, signer = ANN) {
  const node = loggedNode(signer, overrides, { size: 12 });
  const answer = (message) => {
    presentForGuest(node.m, "request", message);
    const [{ request: _, ...reply }] = node.replies();
    return reply;
  };
  function present(message) {
    const { code, type, final, reason } = answer(message);
    assert.equal(final, type !== "sent");
    if (code !== undefined) assert.match(reason, /\w+ \w+/);
    return code ?? type;
  }
  return { ...node, answer, present };
}

test("presenting: a host takes only a registered guest's own, well-formed submission with its current login", () => {
  const { m, log, present } = host();
  log.order(enrolled(GWEN, { login: LOGIN.id }));
  const source = (signer, more) => log.source(signer, more).message;
  const impostor = { id: LOGIN.id, sign: (digest) => JUDGE.sign(digest) };
  for (const [message, expected] of [
    [source(BOB), "not-registered"],
    [forged(source(GUS)), "not-a-guest"],
    [signMessage(GUS, contest, "submission", Uint8Array.of(0)), "not-a-guest"],
    [sign(GUS, "presence", { since: 0 }), "not-a-guest"],
    [source(GUS, { problem: "z" }), "unknown-problem"],
    [source(GWEN), "login-reset"],
    [source(GWEN, { login: impostor }), "login-reset"],
    [source(GWEN, { login: LOGIN }), "submitted"],
  ])
    assert.equal(present(message), expected);
  const logged = log.source(GUS);
  log.commit(log.receiptFor(logged));
  assert.deepEqual([present(logged.message), m.outbox.size], ["submitted", 1]);
  assert.deepEqual(Array.from({ length: 33 }, () => present(source(GUS))).slice(31), ["submitted", "outbox-full"]);
  m.live = null;
  assert.deepEqual([present(source(GUS)), present(forged(log.question(GUS)))], ["not-joined", "not-a-guest"]);
});

test("presenting: a request is checked as the log would, and a guest may have four waiting", () => {
  const { m, log, present, unlogged } = host();
  const { id } = log.judged(GUS, "WA");
  const dispute = (more) => sign(GUS, "dispute", { submission: id, attempt: 1, at: 0, reason: "", ...more });
  const login = { key: LOGIN.id, signature: new Uint8Array(64) };
  const refused = [
    log.question(GUS, { problem: "z" }),
    log.question(GUS, { login }),
    dispute({ attempt: 2 }),
    sign(GUS, "start", { at: 0 }),
  ];
  assert.deepEqual(
    [refused.map(present), unlogged()],
    [["unknown-problem", "not-a-guest", "other-attempt", "no-window"], []],
  );
  const first = dispute({});
  const messages = [first, ...Array.from({ length: 4 }, () => log.question(GUS)), first, log.question(GWEN)];
  assert.deepEqual(messages.map(present), [...Array(4).fill("sent"), "too-many", "sent", "sent"]);
  assert.deepEqual(m.requests.get(requestIdOf(first)).waitingCommands, ["request", "request"]);
});

test("presenting: a guest that sends a logged request again gets the reply that it missed", () => {
  const { m, log, answer, present } = host(WINDOWS);
  const start = sign(GUS, "start", { at: 0 });
  assert.equal(present(start), "not-started", "this host could not show the problems");
  assert.match(answer(start).reason, /start at the organizer's address/);
  holdRootKeys(m, [{ problem: "a", key: new Uint8Array(32) }]);
  assert.match(answer(start).reason, /try again in a moment/, "the organizer's own machine sends no one away");
  m.problemKeys = {};
  assert.equal(present(start), "sent");
  const question = log.question(GUS);
  for (const message of [start, question]) log.carry(message);
  const dispute = sign(GUS, "dispute", { submission: log.judged(GUS, "WA").id, attempt: 1, at: 0, reason: "" });
  log.at(5).carry(dispute);
  assert.deepEqual([start, question, dispute].map(answer), [
    { type: "started", id: requestIdOf(start), at: minute(0), final: true },
    { type: "asked", id: requestIdOf(question), at: minute(0), final: true },
    { type: "sent", id: requestIdOf(dispute), final: true },
  ]);
});

test("capacity: a host keeps half of its room for guests whose last minute has come", () => {
  const { m, log } = loggedNode(ANN);
  const hasRoom = (size, bytes = 0) => {
    const outbox = { size: size + 2, bytes: bytes - 1, of: () => ({ size: 2 }) };
    return hasRoomFor(
      { ...m, outbox: Object.setPrototypeOf(outbox, { window: m.outbox.window }) },
      { signer: GUS.id, body: Uint8Array.of(0) },
    );
  };
  assert.deepEqual(
    [hasRoom(3999), hasRoom(4000), hasRoom(0, 2 ** 27), hasRoom(0, 2 ** 27 + 1)],
    [true, false, true, false],
  );
  log.at(59);
  assert.deepEqual(
    [hasRoom(39_999), hasRoom(40_000), hasRoom(0, 2 ** 28), hasRoom(0, 2 ** 28 + 1)],
    [true, false, true, false],
  );
  const isLast = (minutes, { id } = GUS, live = m.live) => isLastMinuteFor({ live, now: minute(minutes) }, id);
  assert.deepEqual(
    [isLast(58.99), isLast(59.99), isLast(60), isLast(59, BOB), isLast(59, GUS, null)],
    [false, true, false, false, false],
  );
});

test("capacity: from sixteen verdicts a second on, a host's line is four seconds long, but at least 256", () => {
  const { m } = loggedNode(ANN);
  const hasRoom = (rate, waiting, held = 0) => {
    const window = { verdicts: 3 * rate, verdictAt: m.now, waiting: { size: waiting } };
    const outbox = { size: held, bytes: 0, of: () => ({ size: 0 }), window };
    return hasRoomFor({ ...m, now: m.now, outbox }, { signer: GUS.id, body: Uint8Array.of(0) });
  };
  assert.deepEqual([hasRoom(15, 256), hasRoom(16, 255), hasRoom(16, 256)], [true, true, false]);
  assert.deepEqual([hasRoom(100, 399), hasRoom(100, 400)], [true, false]);
  assert.deepEqual([hasRoom(16, 0, 19_999), hasRoom(16, 0, 20_000)], [true, false]);
});

/** A host and a sage with the same log, and the steps by which the host gets a checkpoint signed. */
function withCheckpoints(overrides = {}) {
  const [node, sage] = [ANN, SAGE].map((signer) => loggedNode(signer, overrides));
  const judge = () => [node, sage].map(({ log }) => log.judged(GUS, "AC"))[0];
  function signed(size) {
    onCheckpointRequest(sage.m, { size }, ANN.id);
    return sage.take("send").map(({ message }) => message)[0];
  }
  const receive = (message, change = {}, signer = SAGE.id) =>
    onCheckpoint(node.m, { ...bodyOf(message), ...change }, signer, signer, message).code;
  function requestedAfter(ms) {
    node.log.now += ms;
    requestCheckpoint(node.m);
    return node.sent().map(({ to, kind, size }) => [to, kind, size]);
  }
  return { ...node, sage, judge, signed, receive, requestedAfter };
}

test("checkpoints: a host asks the sages at most four times a second, even if its clock is set back", () => {
  const { m, judge, signed, requestedAfter } = withCheckpoints();
  assert.deepEqual([requestedAfter(0), signed(5)], [[], undefined]);
  judge();
  const request = [[SAGE.id, "checkpoint-request", 1]];
  assert.deepEqual([0, 249, 1, -250].map(requestedAfter), [request, [], request, request]);
  assert.deepEqual([bodyOf(signed(5)).size, onCheckpointRequest(m, { size: 1 }, BOB.id).code], [1, "not-a-sage"]);
});

test("checkpoints: a verdict is proved once a sage has signed a tree of this log that includes it", () => {
  const { m, log, judge, signed, receive, requestedAfter } = withCheckpoints();
  const [first, second] = [judge(), judge()];
  assert.equal(inclusionOf(m, first.verdict), undefined);
  requestedAfter(0);
  const third = judge();
  const [one, two, three] = [1, 2, 3].map(signed);
  assert.deepEqual(
    [receive(one, {}, BOB.id), receive(three), receive(two, { root: bodyOf(one).root }), receive(one), receive(one)],
    ["not-a-sage", "other-branch", "other-branch", "ok", "known"],
  );
  assert.deepEqual(
    [first, second, third].map(({ verdict }) => inclusionOf(m, verdict)),
    [{ judges: 3, checkpoints: [{ message: one, path: [] }] }, undefined, undefined],
  );
  receive(two);
  assert.deepEqual(
    inclusionOf(m, second.verdict).checkpoints.map(({ path }) => path.length),
    [1],
  );
  const rejudging = log.order({ type: "rejudge", selection: { ...EVERYTHING, submission: first.id }, reason: "" });
  log.judge(first, "WA");
  log.order({ type: "rejudge-apply", rejudging });
  assert.deepEqual(
    [inclusionOf(m, first.verdict), inclusionOf({ ...m, live: loggedNode().live }, second.verdict)],
    [undefined, undefined],
  );
  log.carry(log.transfer(STANDBY, { serial: 1000 }));
  assert.equal(inclusionOf(m, second.verdict), undefined, "its signer is no sage any more");
});

test("vouchers: a sage signs at most 16 at a time, each with the guest's start, and knows when it lacks a guest", () => {
  const { m, log } = loggedNode(SAGE, WINDOWS);
  log.at(1).start(GUS);
  const copies = [null, ...idsOf(Array.from({ length: 16 }, () => log.submit(GUS)))].map((submission) => ({
    submission,
    at: null,
  }));
  log.at(2);
  const { missing, receipts } = compareCopies(m, GUS.id, copies);
  const { receipt, ...registration } = receipts[0];
  assert.deepEqual(
    [missing, receipts.length, registration],
    [[], 16, { submission: null, at: minute(2), startedAt: minute(1) }],
  );
  assert.deepEqual(
    { ...codec.decode(voucherShape, receipt.body, VOUCHER_BYTES_MAX) },
    { guest: GUS.id, displayName: "guest 0", at: minute(2), startedAt: minute(1), submission: null },
  );
  const held = [{ submission: null, at: minute(1) }];
  const nothing = { missing: [], receipts: [] };
  assert.deepEqual(
    [
      compareCopies(m, GUS.id, held),
      compareCopies(m, STRANGER.id, copies.slice(0, 1)),
      compareCopies(loggedNode(ANN).m, STRANGER.id, held),
    ],
    [nothing, nothing, nothing],
  );
  assert.deepEqual(compareCopies(m, STRANGER.id, held), { missing: [null], receipts: [] });
  assert.deepEqual(compareCopies({ ...m, live: null }, GUS.id, copies.slice(0, 2)), {
    missing: [copies[1].submission],
    receipts: [],
  });
});

/** What a guest's browser kept of a log that this sage has lost. */
function returned(log, { signer = SAGE, change = {}, inReceipt = {}, startedAt = null } = {}) {
  const { message } = log.source(GUS);
  const submission = { ...log.lostReceipt(GUS, 5), submission: submissionIdOf(message), ...inReceipt };
  const body = codec.encode(voucherShape, {
    guest: GUS.id,
    displayName: "guest 0",
    at: minute(6),
    startedAt,
    submission,
    ...change,
  });
  const start = startedAt === null ? undefined : sign(GUS, "start", { at: startedAt });
  return { guest: GUS.id, receipt: signMessage(signer, contest, "guest-receipt", body), submission: message, start };
}

test("taking back: a voucher counts only from a sage, for that guest, with the guest's own signed messages", () => {
  const { m, log, unlogged } = loggedNode(SAGE, WINDOWS);
  log.addStandby();
  log.removeStandby();
  const valid = returned(log, { startedAt: minute(1) });
  for (const invalid of [
    returned(log, { signer: ANN }),
    returned(log, { signer: STANDBY }),
    returned(log, { change: { guest: GWEN.id } }),
    returned(log, { inReceipt: { submitter: GWEN.id } }),
    returned(log, { inReceipt: { submission: UNKNOWN } }),
    ...["receipt", "submission", "start"].map((part) => ({ ...valid, [part]: forged(valid[part]) })),
    ...[
      undefined,
      sign(GUS, "start", { at: 0 }),
      sign(GWEN, "start", { at: minute(1) }),
      signMessage(GUS, contest, "question", valid.start.body),
    ].map((start) => ({ ...valid, start })),
    { ...valid, submission: undefined },
    { ...valid, receipt: signMessage(SAGE, contest, "order", valid.receipt.body) },
  ])
    assert.deepEqual(takeBack(m, invalid), { type: "taken-back", isTaken: false });
  assert.deepEqual(
    [loggedNode(ANN).m, { ...m, live: null }].map((other) => takeBack(other, valid).isTaken),
    [false, false],
  );
  assert.deepEqual(
    [unlogged(), takeBack(m, valid), unlogged()],
    [[], { type: "taken-back", isTaken: true }, [valid.receipt]],
  );
});

test("taking back: vouchers that say the same are kept once, and a source is stored only if the log lacks it", () => {
  const { m, log, take } = loggedNode(SAGE, WINDOWS);
  const first = returned(log);
  const variant = (options) => ({
    ...returned(log, { ...options, inReceipt: { submission: submissionIdOf(first.submission), ...options.inReceipt } }),
    submission: first.submission,
  });
  const registration = { ...returned(log, { change: { submission: null } }), submission: undefined };
  const commands = [
    first,
    variant({ change: { at: minute(7) } }),
    variant({ inReceipt: { at: minute(4) } }),
    variant({ startedAt: minute(1) }),
    returned(log),
    registration,
  ];
  const kept = commands.map((command) => {
    assert.deepEqual(takeBack(m, command), { type: "taken-back", isTaken: true });
    return [m.requests.size, take("store").length];
  });
  assert.deepEqual(kept, [
    [1, 2],
    [1, 0],
    [2, 2],
    [3, 2],
    [4, 2],
    [5, 1],
  ]);
});

test("taking back: a source that the sage lacks is collected, if it is genuine", () => {
  const { m, live, log } = loggedNode();
  const [lacking, collected] = [0, 1].map(() => log.source(GUS));
  const [id, other] = [lacking, collected].map((source) => log.commit(log.receiptFor(source))[0].submission.id);
  live.uncollected.set(id, 0);
  for (const message of [forged(lacking.message), collected.message, log.question(MEMBERS[3])])
    takeSourceBack(m, message);
  assert.deepEqual([live.uncollected.size, live.bodies.has(id), live.bodies.has(other)], [1, false, false]);
  takeSourceBack(m, lacking.message);
  assert.deepEqual([live.uncollected.size, live.bodies.has(id)], [0, true]);
});

const detail = (attempt, compileLog = "") => ({ submission: UNKNOWN, attempt, tests: [], compileLog });

test("hosts: a new one gets the test results of the last minute that it has missed, once, and at most 256", () => {
  const { m, log, sent } = loggedNode(ANN);
  const attemptsFor = (signer, more = {}) => announce(m, signer, more) && sent().map(({ attempt }) => attempt);
  keepForUnheardHosts(m, detail(1));
  log.now += 1;
  assert.deepEqual(attemptsFor(BOB), [1]);
  keepForUnheardHosts(m, detail(2));
  log.now += 60_000;
  assert.deepEqual([attemptsFor(BOB, { pages: [] }), attemptsFor(BOB), attemptsFor(CAT)], [[], [], [2]]);
  for (let attempt = 3; attempt < 260; attempt += 1) keepForUnheardHosts(m, detail(attempt));
  assert.deepEqual([m.guests.sentDetails.length, m.guests.sentDetails[0].detail.attempt], [256, 4]);
  for (const kept of m.guests.sentDetails) kept.bytes = 2 ** 20;
  assert.deepEqual(attemptsFor(SAGE), [256, 257, 258, 259]);
});
