/** What a contestant's own node refuses before it signs a submission, and what it says. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { COMPANIONS_MAX, hashOfText } from "../../protocol/model/index.ts";
import { onCommand } from "../../sessions/command.ts";
import { notStartedMessage, submissionsOf } from "../../sessions/index.ts";
import { submit as signAndKeep } from "../../sessions/submissions/outbox.ts";
import { FINGERPRINTS_MAX, restoreFingerprint } from "../../sessions/submissions/repeats.ts";
import { WATCHES_MAX } from "../../sessions/submissions/watches.ts";
import { plainProblem } from "../../sim/contest/plain-manifest.ts";
import { STARTS_AT } from "./support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const PROBLEMS = [
  plainProblem("hello", { sourceBytesMax: 10 }),
  plainProblem("python", { label: "B", languages: ["python3"] }),
  plainProblem("answers", { label: "C", languages: ["text"], outputOnly: true }),
  plainProblem("twice", { label: "D", submissionsMax: 2 }),
];

const file = (filename, bytes = 0) => ({ filename, source: new Uint8Array(bytes) });
const files = (count) => Array.from({ length: count }, (_, index) => file(`${index}.h`));
const failed = (code, reason, details) => ({ type: "failed", code, reason, ...(details && { details }) });

function contestant(signer = MEMBERS[0]) {
  const node = loneNode(signer, { problems: PROBLEMS, languages: ["cpp", "c"] });
  node.m.config.secretBytes = (length) => new Uint8Array(length);
  const ask = (command) => {
    onCommand(node.m, "request", command);
    return node.take("reply").map(({ body, final }) => (final ? body : { ...body, continues: true }))[0];
  };
  const submit = (program = {}) =>
    ask({ type: "submit", problem: "hello", language: "cpp", ...file("a.cpp"), ...program });
  return { ...node, ask, submit };
}

const BAD_NAME = "the file name may contain only letters, digits, ., _, + and -";
const FILES_MAX = COMPANIONS_MAX + 1;

for (const [what, program, refusal] of [
  ["an unknown problem", { problem: "x" }, failed("unknown-problem", "there is no problem x")],
  [
    "a language that the contest lacks",
    { language: "java" },
    failed("language-not-allowed", "Java is not offered; the contest allows cpp, c", { languages: ["cpp", "c"] }),
  ],
  [
    "a language that the problem lacks",
    { problem: "python" },
    failed("language-not-allowed", "C++ is not offered; problem B allows python3", { languages: ["python3"] }),
  ],
  [
    "a program for an output-only problem",
    { problem: "answers" },
    failed("language-not-allowed", "problem C is output-only: submit the answer files, not a program", {
      languages: ["text"],
    }),
  ],
  ["files of the largest size", { ...file("a.cpp", 6), companions: [file("a.h", 4)] }],
  [
    "files that are one byte too large together",
    { ...file("a.cpp", 6), companions: [file("a.h", 5)] },
    failed("source-too-large", "at most 10 bytes are allowed", { bytesMax: 10 }),
  ],
  ["a name with a space", { companions: [file("a b.h")] }, failed("bad-filename", BAD_NAME, { filename: "a b.h" })],
  ["a name of 100 characters", file("a".repeat(100))],
  ["a longer name", file("a".repeat(101)), failed("bad-filename", BAD_NAME, { filename: "a".repeat(100) })],
  ["one name twice", { companions: [file("a.cpp")] }, failed("bad-filename", "two files have the same name")],
  ["as many files as allowed", { companions: files(COMPANIONS_MAX) }],
  [
    "one more file",
    { companions: files(FILES_MAX) },
    failed("bad-filename", `at most ${FILES_MAX} files`, { filesMax: FILES_MAX }),
  ],
])
  test(`submitting: ${what}: ${refusal ? "refused, and nothing is stored" : "stored"}`, () => {
    const { submit, take } = contestant();
    const reply = submit(program);
    assert.deepEqual(reply, refusal ?? { type: "submitted", submission: reply.submission });
    assert.equal(take("store").length, refusal ? 0 : 1);
  });

test("submitting: only a participant of a contest that has started may submit", () => {
  const { m, submit } = contestant();
  m.now -= 1;
  assert.deepEqual(submit(), failed("not-started", "the contest has not started"));
  m.config.role = "observer";
  assert.deepEqual(submit(), failed("not-a-participant", "only participants submit"));
  assert.deepEqual(
    contestant(SAGES[1]).submit(),
    failed("not-joined", "this node does not take part in the contest, or not yet: `dikast doctor` says why"),
  );
});

test("submitting: a node without the member list says what it is waiting for", () => {
  const { m, submit } = contestant();
  m.live = null;
  assert.deepEqual(submit(), failed("not-joined", "the contest has not started: the organizer will start it"));
  m.manifest = { ...m.manifest, startsAt: STARTS_AT + 1 };
  assert.equal(notStartedMessage(m), "the contest has not started: it starts at 2027-01-15 08:00:00 UTC");
  m.now += 1;
  assert.match(
    notStartedMessage(m),
    /^the contest should have started, but this node has not heard from the organizer/,
  );
  m.manifest = null;
  assert.equal(notStartedMessage(m), "this node has not heard of the contest yet: `dikast doctor` says why");
});

test("submitting: those that wait in the outbox count towards a problem's limit, which practice does not have", () => {
  const { m, submit } = contestant();
  submit();
  assert.deepEqual([submit({ problem: "twice" }).type, submit({ problem: "twice" }).type], ["submitted", "submitted"]);
  const refusal = failed("too-many", "the contest allows 2 submissions for D", { submissionsMax: 2 });
  assert.deepEqual(submit({ problem: "twice" }), refusal);
  m.now += m.manifest.durationMs;
  assert.equal(submit({ problem: "twice" }).type, "submitted");
});

test("submitting: the outbox takes 256 submissions", () => {
  const { m, submit } = contestant();
  const item = m.outbox.get(submit().submission);
  for (let count = 1; count < 255; count += 1) m.outbox.set(hashOfText(`${count}`), { ...item });
  assert.equal(submit().type, "submitted");
  assert.deepEqual(submit(), failed("outbox-full", "256 submissions are already waiting for their verdicts"));
});

test("submitting: those without a receipt are listed newest first, with increasing times", () => {
  const { m, ask, submit } = contestant();
  const [first, second, third] = [submit(), submit(), submit()].map(({ submission }) => submission);
  const listed = (of, countMax) => submissionsOf(m, of, countMax).map(({ submission }) => submission);
  assert.deepEqual(
    [listed(null, 9), listed(m.self, 2)],
    [
      [third, second, first],
      [third, second],
    ],
  );
  assert.deepEqual(listed(MEMBERS[1].id, 9), []);
  const [view] = ask({ type: "submissions", of: null, countMax: 1 }).submissions;
  assert.deepEqual(ask({ type: "submission", submission: third }), { type: "submission", submission: view });
  assert.deepEqual(Object.fromEntries(Object.entries(view).filter(([, value]) => value !== null)), {
    submission: third,
    phase: "queued",
    submitter: m.self,
    problem: "hello",
    language: "cpp",
    sentAt: STARTS_AT + 2,
    practice: false,
    rejudging: false,
    attempt: 0,
    voters: [],
  });
});

test("submitting: after five seconds without a leader, the submission says why it waits", () => {
  const { m, ask, submit } = contestant();
  const { submission } = submit();
  const waits = () => ask({ type: "submission", submission }).submission.waits;
  m.now += 5000;
  assert.equal(waits(), undefined);
  m.now += 1;
  assert.match(
    waits(),
    /; no machine that could confirm it is reachable, so its time counts only if an organizer accepts it$/,
  );
  assert.equal(ask({ type: "status" }).status.waits, waits());
  m.line = { ...m.line, isSlow: true };
  assert.match(waits(), /^this machine's internet connection is slow/);
});

test("watching: an unknown submission is refused, and so is one more than the limit", () => {
  const { m, ask, submit } = contestant();
  const unknown = failed("unknown-submission", "this node does not know that submission");
  for (const type of ["watch", "submission"]) assert.deepEqual(ask({ type, submission: hashOfText("") }), unknown);
  for (let count = 1; count < WATCHES_MAX; count += 1) m.watches.set(hashOfText(`${count}`), new Set());
  const watch = () => ask({ type: "watch", submission: submit().submission });
  assert.equal(watch().continues, true);
  assert.deepEqual(watch(), failed("too-many-watches", "1000 are watched already"));
});

test("withdrawing: it is refused before the registration, and after the member list", () => {
  const { m, ask } = contestant();
  assert.match(ask({ type: "withdraw" }).reason, /^the registration is closed: leave the contest instead/);
  m.live = null;
  assert.deepEqual(ask({ type: "withdraw" }), failed("not-registered", "this node is not registered"));
  m.admission = {};
  assert.deepEqual(ask({ type: "withdraw" }), { type: "withdrawn" });
});

test("disputing: it is refused with a long reason, for an unknown submission, and before the start", () => {
  const { m, ask } = contestant();
  const dispute = (reason) => ask({ type: "dispute", submission: hashOfText(""), reason });
  const { code, details } = dispute("x".repeat(100_000));
  assert.equal(code, "too-long");
  const { charactersMax } = details;
  const tooLong = failed("too-long", `the reason may have at most ${charactersMax} characters`, { charactersMax });
  assert.deepEqual(dispute("x".repeat(charactersMax + 1)), tooLong);
  assert.deepEqual(
    dispute("x".repeat(charactersMax)),
    failed("unknown-submission", "this node does not know that submission"),
  );
  m.live = null;
  assert.deepEqual(
    dispute(""),
    failed("not-joined", "the contest has not started, or this node has not heard that it has"),
  );
});

test("submitting: a fingerprint is repeated: the first submission is returned, also after a restart", () => {
  const fingerprints = Array.from({ length: FINGERPRINTS_MAX + 1 }, (_, index) => hashOfText(`${index}`));
  const node = contestant();
  const stored = new Map();
  const replies = fingerprints.map((fingerprint) => {
    node.m.now += 1;
    const command = { type: "submit", problem: "hello", language: "cpp", ...file("a.cpp"), fingerprint };
    const submission = signAndKeep(node.m, command);
    const [{ writes }] = node.m.effects.splice(0).filter(({ type }) => type === "store");
    assert.match(writes[0].key, /^session\/outbox\//, "one write has both, so no crash can separate them");
    for (const { key, value } of writes) stored.set(key, value);
    node.m.outbox.delete(submission);
    return { type: "submitted", submission };
  });

  const restarted = contestant();
  restarted.m.now += 1_000;
  for (const [key, value] of stored) if (value !== undefined) restoreFingerprint(restarted.m, key, value);
  assert.equal(restarted.m.outbox.fingerprints.size, FINGERPRINTS_MAX);
  assert.deepEqual(restarted.submit({ fingerprint: fingerprints[1] }), replies[1]);
  assert.equal(restarted.m.outbox.size, 0);
  assert.notDeepEqual(restarted.submit({ fingerprint: fingerprints[0] }), replies[0]);
});
