/** Which manifests a node accepts, and the model's small readers of stored data and of people's input. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { forgottenRecord, readForgotten } from "../../../protocol/model/forgotten.ts";
import {
  contestIdOf,
  decodeMessage,
  encodeMessage,
  equalBytes,
  fromHex,
  hashOfText,
  openManifest,
  SCORED_GROUPS_MAX,
  signManifest,
  signMessage,
  toHex,
  validateManifest,
} from "../../../protocol/model/index.ts";
import {
  languageProfilesOf,
  mayContinue,
  profileFor,
  profilesOfManifest,
  releaseOfProfile,
  upgradedFrom,
} from "../../../protocol/model/judge-profile.ts";
import { asGeneratedPassword, generatePassword, usernameKey } from "../../../protocol/model/login.ts";
import { certificatesIn } from "../../../protocol/model/messages/confirmation.ts";
import {
  hasDistinctNames,
  hasMatchingHeader,
  sourceBytesOf,
  submissionIdOf,
} from "../../../protocol/model/messages/evaluation.ts";
import {
  inviteProtocolOf,
  manifest as manifestShape,
  PROTOCOL,
  protocolOf,
  scorePrecisionOf,
} from "../../../protocol/model/messages/manifest.ts";
import { distinctName, nameKey } from "../../../protocol/model/messages/registration.ts";
import { parseRecoveryKey, standbyProofIn, standbyToken } from "../../../protocol/model/recovery-key.ts";
import {
  bundlesOfProblem,
  isJudgeToken,
  keyIndexOf,
  revisedKeyOf,
  sentBytesMax,
  statementKeyOf,
} from "../../../protocol/model/secrecy.ts";
import { signedScoreOf } from "../../../protocol/model/signed-score.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import {
  ANN,
  BOB,
  forged,
  GUS,
  keyOf,
  lockedBundle,
  LOGIN,
  manifestWith,
  newLog,
  problemsWith,
  rulesWith,
  SAGE,
  secretLevel,
  sign,
  verifier,
  withFinalTests,
} from "../ledger/support/log.ts";

const HASH = hashOfText("hash");
const registration = (overrides) => ({ registration: { ...manifestWith({}).registration, ...overrides } });
const sages = (...signers) => ({ sages: signers.map(({ id }) => ({ id, addresses: [] })) });
const beacon = (...signers) => ({ beacon: signers.map(({ id }) => ({ sage: id, tip: HASH })) });
const ANSWERS = { outputOnly: { groups: [] }, languages: ["text"], sourceBytesMax: 2 ** 22 };
const POINTS = rulesWith({ type: "ioi" });
const EITHER = "problem A must take either programs or answer files";
const notPacked = (level) => `problem A was not packed for "evaluators: ${level}"`;

test("manifest: each contradiction has a sentence for its author", () => {
  for (const [overrides, sentence] of [
    [sages(SAGE, SAGE), "a sage is named twice"],
    [problemsWith({ id: "b" }), "two problems have the same short name"],
    [problemsWith({ label: "B" }), "two problems have the same label"],
    [{ languages: ["c", "c"] }, "a language is named twice"],
    [sages(ANN), "a contest with a recovery key needs its organizer as a sage"],
    [{ packs: [{ language: "go" }, { language: "go" }] }, "a language has two packs"],
    [beacon(SAGE, ANN), "a beacon commitment names no sage"],
    [beacon(SAGE, SAGE), "a sage has two beacons"],
    [registration({ policy: "token" }), "the token is missing"],
    ...[
      { languages: ["cpp", "text"] },
      { sourceBytesMax: 2 ** 20 + 1 },
      { ...ANSWERS, languages: undefined },
      { ...ANSWERS, languages: ["text", "c"] },
    ].map((problem) => [problemsWith(problem), EITHER]),
    [
      problemsWith({ optimization: "max" }),
      'problem A is an optimization problem, which needs "scoreboard_type: score"',
    ],
    [
      { ...rulesWith({ tieBreak: "time" }), deterministic: false },
      "rank_by and tie_break need exact figures, which the Docker sandbox does not give",
    ],
    [rulesWith({ rankBy: "time", tieBreak: "memory" }), "rank_by and tie_break exclude each other"],
    [
      rulesWith({ rankBy: "memory", type: "ioi" }),
      'rank_by counts solved problems; with points, use "tie_break: memory"',
    ],
    [{ ...secretLevel("solvers"), ...registration({ exam: true }) }, 'an exam needs "evaluators: organizers"'],
    [{ windowMs: 1000 }, 'individual windows need "evaluators: organizers" or "evaluators: solvers"'],
    ...["rootKeyHash", "sourceKey", "secretTests"].flatMap((lock) => [
      [secretLevel("solvers", { [lock]: undefined }), notPacked("solvers")],
      [problemsWith({ [lock]: HASH }), notPacked("all")],
    ]),
    [withFinalTests({ rootKeyHash: undefined }), notPacked("all")],
    [
      { ...withFinalTests(), ...rulesWith({ feedback: "samples" }) },
      'problem B was not packed for "feedback: samples"',
    ],
  ])
    assert.equal(validateManifest(manifestWith(overrides)), sentence);
});

test("manifest: settings that go together are accepted", () => {
  const samplesOnly = {
    ...rulesWith({ feedback: "samples" }),
    problems: [withFinalTests().problems[0], plainProblem("b", { label: "B", ...ANSWERS })],
  };
  for (const overrides of [
    { ...sages(ANN, BOB), ...beacon(ANN, BOB), recoveryKey: undefined, deterministic: false },
    { packs: [{ language: "go" }, { language: "java" }] },
    registration({ policy: "token", tokenHash: HASH }),
    problemsWith({ sourceBytesMax: 2 ** 20 }),
    problemsWith(ANSWERS),
    { ...problemsWith({ optimization: "min" }), ...POINTS },
    rulesWith({ rankBy: "time", feedback: "verdict" }),
    rulesWith({ tieBreak: "time", type: "ioi" }),
    samplesOnly,
    { ...secretLevel(), ...registration({ exam: true }), windowMs: 1000 },
    { ...secretLevel("solvers"), windowMs: 1000 },
  ])
    assert.equal(validateManifest(manifestWith(overrides)), undefined);
});

const each = (wrap, name, values) => values.split(" ").map((value) => wrap({ [name]: value }));

const fits = (overrides) => manifestShape.accepts(manifestWith(overrides));

test("manifest: every value of every setting can be signed, and a malformed name or title cannot", () => {
  const valid = [
    ...each(rulesWith, "type", "icpc ioi"),
    ...each(rulesWith, "scoreMode", "max max_subtask last"),
    ...each(rulesWith, "feedback", "verdict samples"),
    ...each(Object, "evaluators", "all jurors jurors-first organizers solvers"),
    ...each(Object, "scheduling", "least-loaded lot"),
    ...each(registration, "policy", "open token allow-list"),
    ...each(problemsWith, "optimization", "max min"),
    ...each(problemsWith, "sealedTitle", "0a 1b2c"),
    rulesWith({ submissionIntervalMs: 86_400_000 }),
    problemsWith({ outputOnly: { groups: [1] } }),
    {
      sandbox: { kind: "wasm", languages: [{ language: "python3", profile: HASH }] },
      packs: [{ language: "go", version: "1", hash: HASH, bundle: HASH, profile: HASH }],
    },
  ];
  const sandboxes = ["", "C", "c++", "+c"].map((language) => ({
    sandbox: { kind: "wasm", languages: [{ language, profile: HASH }] },
  }));
  const invalid = [
    ...each(problemsWith, "sealedTitle", "0 0a1 x0a 0ax zz"),
    rulesWith({ submissionIntervalMs: 86_400_001 }),
    ...sandboxes,
  ];
  assert.deepEqual([valid.filter((overrides) => !fits(overrides)), invalid.filter(fits)], [[], []]);
});

const opens = (message, wanted = contestIdOf(message)) => openManifest(verifier, wanted, message) !== undefined;

test("manifest: it opens only under its own hash, signed by its organizer, and without contradictions", () => {
  const valid = signManifest(SAGE, manifestWith({}));
  const invalid = [
    forged(valid),
    signManifest(ANN, manifestWith({})),
    signManifest(SAGE, manifestWith(sages(SAGE, SAGE))),
    signMessage(SAGE, undefined, "order", valid.body),
    signMessage(SAGE, undefined, "manifest", keyOf(1)),
  ];
  assert.deepEqual([opens(valid), opens(valid, HASH), invalid.filter((message) => opens(message))], [true, false, []]);
  const first = manifestWith({});
  delete first.protocol;
  assert.deepEqual([valid, signManifest(SAGE, first), invalid[4]].map(protocolOf), [PROTOCOL, 1, 1]);
  const invited = [6, 7].map((protocol) => inviteProtocolOf(signManifest(SAGE, manifestWith({ protocol }))));
  assert.deepEqual(invited, [6, PROTOCOL]);
});

test("manifest: totals are rounded as the rules say, or else to two places or those of the finest problem", () => {
  const precisions = [
    POINTS,
    { ...POINTS, ...problemsWith({ scorePrecision: 4 }) },
    rulesWith({ type: "ioi", scorePrecision: 0 }),
    {},
    { ...POINTS, protocol: 6 },
  ];
  assert.deepEqual(
    precisions.map((overrides) => scorePrecisionOf(manifestWith(overrides))),
    [2, 4, 0, undefined, undefined],
  );
});

test("submissions: a header names its submission only if it describes all of it", () => {
  const log = newLog();
  const { message, body } = log.source(GUS, { login: LOGIN });
  const changes = [
    { problem: "b" },
    { language: "c" },
    { at: 1 },
    { login: undefined },
    { source: keyOf(1) },
    { header: undefined },
    { header: { ...body.header, kind: "start" } },
  ];
  assert.deepEqual(
    [
      hasMatchingHeader(body, GUS.id),
      hasMatchingHeader(body, ANN.id),
      changes.filter((change) => hasMatchingHeader({ ...body, ...change }, GUS.id)),
    ],
    [true, false, []],
  );
  assert.notEqual(submissionIdOf(sign(GUS, "submission", { ...body, source: keyOf(1) })), submissionIdOf(message));
  const companions = ["b.h", "a.cpp"].map((filename) => ({ filename, source: keyOf(1) }));
  assert.deepEqual(
    [
      sourceBytesOf({ ...body, companions }),
      ...[0, 1, 2].map((count) => hasDistinctNames({ ...body, companions: companions.slice(0, count) })),
    ],
    [65, true, true, false],
  );
});

test("messages: a kind is lower-case words, and only a result may have a longer signature", () => {
  const message = { kind: "a-b", signer: ANN.id, body: keyOf(1), signature: new Uint8Array(64) };
  const long = { ...message, signature: new Uint8Array(97) };
  for (const kind of ["", "A", "-a", "a1", "1a"]) assert.throws(() => encodeMessage({ ...message, kind }), TypeError);
  const encoded = encodeMessage({ ...long, kind: "result" });
  const relabeled = fromHex(
    toHex(encoded).replace(toHex(new TextEncoder().encode("result")), toHex(new TextEncoder().encode("refuse"))),
  );
  assert.deepEqual(
    [decodeMessage(encoded).kind, decodeMessage(relabeled), decodeMessage(encodeMessage(message)).kind],
    ["result", undefined, "a-b"],
  );
});

test("messages: the verdicts in an entry include the corrections of a confirmation", () => {
  const log = newLog();
  const { id } = log.judged(ANN, "WA");
  const [verdict] = log.blocks.at(-1).entries;
  const checked = { submission: id, attempt: 1, exact: true };
  const message = sign(SAGE, "confirmation", {
    head: log.head,
    verdicts: [checked, { ...checked, correction: verdict.certificate }],
  });
  const entries = [
    verdict,
    { type: "confirmation", message },
    { type: "order", message },
    { type: "confirmation", message: { ...message, kind: "order" } },
  ];
  assert.deepEqual(
    entries.map((entry) => certificatesIn(entry).map(({ statement }) => statement.submission)),
    [[id], [id], [], []],
  );
});

test("names: case, width, spaces and joiners do not tell teams apart, and a number never makes a name too long", () => {
  assert.equal(nameKey("Ｔhe \t O\u200cw\u200dls"), "the owls");
  const taken = new Set();
  const long = `${"😀".repeat(55)} abcd`;
  assert.deepEqual(
    ["Owls", "OWLS", "owls", long, long].map((name) => distinctName(taken, name)),
    ["Owls", "OWLS (2)", "owls (3)", long, `${"😀".repeat(55)} (2)`],
  );
});

test("passwords: a generated one has twelve unambiguous characters, and may be typed in any style", () => {
  let next = 0;
  const password = generatePassword(() => Uint8Array.from({ length: 5 }, () => 24 + next++));
  assert.equal(password, "3456-789a-bcde");
  assert.deepEqual(["3456 789A\u2013BCDＥ", password].map(asGeneratedPassword), ["3456789abcde", "3456789abcde"]);
  assert.deepEqual(
    ["3456-789a-bcd", "3456-789a-bcdef", "3456-789a-bcd1", "13456-789a-bcde"].map(asGeneratedPassword),
    Array(4).fill(undefined),
  );
  assert.equal(usernameKey(" Ａda "), "ada");
});

test("tokens and keys: each is recognized by its form", () => {
  assert.deepEqual([standbyToken("x"), "x-standby-", null].map(standbyProofIn), ["x", undefined, undefined]);
  assert.deepEqual(["judge-x", "x-judge-", null].map(isJudgeToken), [true, false, false]);
  assert.deepEqual(
    ["sealed", "sealed.7", "sealed.8", "sealed.0"].map((filename) => keyIndexOf({ filename })),
    [0, 7, undefined, undefined],
  );
  assert.deepEqual(
    [16_384, 16_385].map((length) => parseRecoveryKey("a".repeat(length))),
    [
      "a recovery key has nine groups of four characters, from 0 to 9 and A to F",
      "this text is too long for a recovery key",
    ],
  );
  assert.equal(parseRecoveryKey("0".repeat(36)), "one of the recovery key's characters is wrong");
});

test("problems: their bundles, the size of what is sent, and the key of a statement", () => {
  const [locked] = secretLevel("organizers", { openBundle: HASH, finalTests: lockedBundle("final") }).problems;
  const plain = plainProblem("a");
  assert.deepEqual(
    [bundlesOfProblem(locked), bundlesOfProblem(plain)],
    [[HASH, locked.secretTests.bundle, locked.finalTests.bundle], []],
  );
  assert.deepEqual([sentBytesMax(plain), sentBytesMax(locked)], [65_536, 65_536 + 5120]);
  const key = keyOf(1);
  assert.deepEqual(
    [
      statementKeyOf(key, plain),
      revisedKeyOf({}, key, undefined),
      revisedKeyOf({}, key, undefined, true),
      revisedKeyOf(registration({ exam: true }), key, undefined),
    ],
    [key, key, undefined, undefined],
  );
});

test("scores: an evaluator signs whole numbers within the limits, and drops groups that do not fit", () => {
  assert.deepEqual(signedScoreOf({ scoreMicros: 2e12, groupScoresMicros: [-1, 1.5] }), {
    scoreMicros: 1e12,
    groupScoresMicros: [0, 2],
  });
  assert.deepEqual(signedScoreOf({ scoreMicros: 2e12, testValues: [2e12] }), {
    scoreMicros: 2e12,
    groupScoresMicros: [],
  });
  const kept = [SCORED_GROUPS_MAX, SCORED_GROUPS_MAX + 1].map(
    (length) => signedScoreOf({ scoreMicros: 0, groupScoresMicros: Array(length).fill(0) }).groupScoresMicros.length,
  );
  assert.deepEqual(kept, [SCORED_GROUPS_MAX, 0]);
});

test("a store's note that it has lost data: it keeps what is known, and a damaged one claims nothing", () => {
  const nothing = { isAccepted: false, isCopy: false, blocks: null };
  const known = { isAccepted: true, isCopy: true, blocks: -1 };
  assert.deepEqual(
    [forgottenRecord().value, forgottenRecord(known).value, keyOf(1)].map((value) => ({ ...readForgotten(value) })),
    [nothing, known, nothing],
  );
});

test("bytes: hex is lower-case pairs of any length", () => {
  const long = Uint8Array.from({ length: 2049 }, (_, index) => index);
  assert.deepEqual([toHex(long), fromHex(toHex(long))], [Buffer.from(long).toString("hex"), long]);
  for (const text of ["0", "0A", "x0", "0x"]) assert.throws(() => fromHex(text), /^RangeError: not lower-case hex$/);
  assert.deepEqual(
    [equalBytes(long.subarray(0, 3), long), equalBytes(long, long.with(2048, 9)), equalBytes(long, long.slice())],
    [false, false, true],
  );
});

const RELEASED = {
  "85cd43f": "348b734507e0eac4d341fdb45dbf78998c540fb1a386d20c94c95f2f8dbb1f1e",
  f2bfc31: "b9a9d64639c92a60e9fefb708a28341ee4026a53c94eef895f8cfdf3dd361bef",
  "23db08c": "faaa7179d667542f7c76c39a97005015c683c51eb38003e0ef390e808dd5decb",
  "7d256bc": "8c3684744b7c0802dcafb4096da96bdddc5f7acda0aa58bc59d9f0db03d0f00e",
  "780ddfc": "3ea0abbcd3f818676d0f035f5396e52ec9d20a16324a205bdca2c4ff58f3001b",
  cb5d160: "856ca05758ec33ddcfee4a76869afd7857fb744bda3c545ac481a09d0ebf7ae1",
};

test("profiles: a contest continues on its own sandbox, on a later release of it, or on one of the kind that it names", () => {
  assert.deepEqual(Object.values(RELEASED).map(releaseOfProfile), Object.keys(RELEASED));
  const released = RELEASED["7d256bc"];
  const [wasm, docker] = ["wasm", "docker"].map((sandbox) => ({ sandbox, hash: HASH }));
  assert.deepEqual(
    [wasm, docker, { ...wasm, hash: released }].map((own) => upgradedFrom(released, own)),
    ["7d256bc", undefined, undefined],
  );
  const named = { judgeProfile: "other", protocol: 5, sandbox: { kind: "docker" } };
  assert.deepEqual(
    [
      [{ judgeProfile: HASH }, docker],
      [{ judgeProfile: released }, wasm],
      [named, docker],
    ].map((pair) => mayContinue(...pair)),
    [true, true, true],
  );
  assert.deepEqual(
    [
      [named, wasm],
      [{ ...named, protocol: 4 }, docker],
      [{ ...named, sandbox: undefined }, wasm],
    ].map((pair) => mayContinue(...pair)),
    [false, false, false],
  );
});

const profiles = (parts, pack) =>
  languageProfilesOf({
    sandbox: "wasm",
    languages: ["python3", "c"],
    costPerVirtualMs: 1,
    parts,
    packParts: { go: { pack } },
  });

const changed = (...changes) =>
  profiles(...changes).flatMap(({ language, profile }, index) =>
    profile === profiles({}, "1")[index].profile ? [] : language,
  );

test("profiles: each language has its own, also in a contest of 0.4.0, whose manifest does not list them", () => {
  const { languages } = profilesOfManifest({ judgeProfile: RELEASED["7d256bc"] });
  assert.deepEqual(
    languages.map(({ language, profile }) => `${language} ${profile.slice(0, 4)}`).join(),
    "c 6630,cpp 0859,python3 b457,javascript 6cbd,typescript dc3d,java 901a,kotlin 38c0,go 4b3e,text aa2f",
  );
  assert.equal(profileFor(profilesOfManifest({ judgeProfile: RELEASED["23db08c"] }), "c"), RELEASED["23db08c"]);
  assert.deepEqual(
    [changed({ clang: "2" }, "1"), changed({}, "2"), changed({ meter: "2" }, "1")],
    [["c"], ["go"], ["c", "go", "python3", "text"]],
  );
});
