/** Checking one submission without the log: its signatures, and whether running it again gives the signed result. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  codec,
  encodeMessage,
  hashOfText,
  PROTOCOL,
  RESULT_KIND,
  signMessage,
  statement as statementShape,
  submissionIdOf,
} from "../../../protocol/model/index.ts";
import { languageProfilesOf } from "../../../protocol/model/judge-profile.ts";
import { keyedDigest, sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import { channelKeyOf, publicIdOf, sealProgram, sharedSecret } from "../../../protocol/model/secrecy.ts";
import { signSubmission } from "../../../protocol/model/submission-header.ts";
import { reproduces, rerun } from "../../../src/archive/rerun/rerun.ts";
import { checkSignatures, statementOf } from "../../../src/archive/rerun/signatures.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { contest, forged, signerNamed } from "../../support/signers.ts";

const [ANN, JUDGE, OTHER_JUDGE] = ["ann", "judge", "other judge"].map(signerNamed);
const [SOURCE_KEY, RESULT_KEY] = ["source", "result"].map(secretKeyFor);
const FILES = [
  { filename: "a.py", source: Uint8Array.of(1) },
  { filename: "b.py", source: Uint8Array.of(2) },
];
const PROGRAM = { ...FILES[0], companions: [FILES[1]] };
const NONCE = new Uint8Array(16);
const FIGURES = { verdict: "AC", scoreMicros: 5, groupScoresMicros: [], costMax: 7, memoryBytesMax: 9, testsDone: 1 };

function evidenceOf(program = PROGRAM, seal = (statement) => statement) {
  const about = { problem: "sum", language: "python3" };
  const submitter = { signer: ANN, contest, manifest: { protocol: PROTOCOL } };
  const { message } = signSubmission(submitter, { ...about, ...program, nonce: NONCE, at: 1 });
  const id = submissionIdOf(message);
  const statement = codec.encode(
    statementShape,
    seal({ submission: id, attempt: 1, session: 0, cluster: 0, ...FIGURES, digest: id, witness: null }),
  );
  const votes = [JUDGE, OTHER_JUDGE].map((judge) => ({
    evaluator: judge.id,
    signature: signMessage(judge, contest, RESULT_KIND, statement).signature,
  }));
  return {
    contest,
    id,
    submitter: ANN.id,
    ...about,
    files: FILES,
    shown: FIGURES,
    signed: encodeMessage(message),
    statement,
    votes,
    message,
  };
}

const PLAIN = evidenceOf();

test("signatures: those of the contestant and of the judges are valid or absent, and each judge counts once", () => {
  assert.deepEqual(checkSignatures({ ...PLAIN, votes: [...PLAIN.votes, PLAIN.votes[0]] }), {
    source: "valid",
    result: "valid",
    judges: 2,
  });
  assert.deepEqual(checkSignatures({ ...PLAIN, signed: undefined, votes: [], shown: undefined }), {
    source: "absent",
    result: "absent",
    judges: 0,
  });
});

for (const [what, change] of Object.entries({
  "is not a message": { signed: Uint8Array.of(0) },
  "is another kind of message": { signed: encodeMessage({ ...PLAIN.message, kind: "question" }) },
  "has no submission in it": { signed: encodeMessage({ ...PLAIN.message, body: Uint8Array.of(0) }) },
  "has a false signature": { signed: encodeMessage(forged(PLAIN.message)) },
  "is for another problem": { problem: "other" },
  "is in another language": { language: "c" },
  "is by someone else": { submitter: JUDGE.id },
  "has another id": { id: hashOfText("other") },
  "has fewer files than the page shows": { files: [...FILES, FILES[0]] },
  "has a file of another name": { files: FILES.with(1, { ...FILES[1], filename: "c.py" }) },
  "has a file with other bytes": { files: FILES.with(1, { ...FILES[1], source: Uint8Array.of(3) }) },
})) {
  test(`signatures: the source is invalid if the signed record ${what}`, () => {
    assert.equal(checkSignatures({ ...PLAIN, votes: [], ...change }).source, "invalid");
  });
}

for (const [what, change] of Object.entries({
  "is malformed": { statement: Uint8Array.of(0) },
  "is about another submission": { id: hashOfText("other") },
  "has another verdict than the scoreboard": { shown: { ...FIGURES, verdict: "WA" } },
  "has other values than the scoreboard": { shown: { ...FIGURES, testValues: [1] } },
  "lacks one judge's signature": { votes: PLAIN.votes.with(1, forged(PLAIN.votes[1])) },
})) {
  test(`signatures: the result is invalid if the statement ${what}`, () => {
    assert.equal(checkSignatures({ ...PLAIN, signed: undefined, ...change }).result, "invalid");
  });
}

test("signatures: an encrypted source and a frozen verdict are checked with their keys, and only with those", () => {
  const channel = channelKeyOf(sharedSecret(secretKeyFor("ann"), publicIdOf(SOURCE_KEY)), contest, "sum", ANN.id);
  const secret = evidenceOf(sealProgram(channel, NONCE, PROGRAM, 0), (statement) =>
    sealStatement(statement, RESULT_KEY, "icpc"),
  );
  const opened = { ...secret, sourceKey: SOURCE_KEY, resultKey: RESULT_KEY };
  assert.deepEqual(checkSignatures(opened), { source: "valid", result: "valid", judges: 2 });
  assert.partialDeepStrictEqual(statementOf(opened), { ...FIGURES, submission: secret.id });
  assert.deepEqual(checkSignatures({ ...secret, sourceKey: RESULT_KEY, resultKey: SOURCE_KEY }), {
    source: "invalid",
    result: "invalid",
    judges: 2,
  });
  assert.equal(statementOf(secret), undefined);
});

const PROFILE = {
  sandbox: "wasm",
  hash: "own",
  languages: ["cpp", "python3"],
  costPerVirtualMs: 1,
  parts: { "python-compiler": "1" },
};
const OWN_PYTHON = languageProfilesOf(PROFILE).find(({ language }) => language === "python3").profile;
const RESULT = {
  verdict: "AC",
  scoreMicros: 5,
  digest: "d",
  tests: [
    { cost: 7, memoryBytes: 2 },
    { cost: 3, memoryBytes: 9 },
  ],
};

/** The sandbox gives `results` in turn, and then the last one again. `limits` has those of each run. */
async function rerunOf({ statement, results = [{}], wanted = () => "bits", profile, validator = {}, ...ranked }) {
  const limits = [];
  const judge = async ({ problem }) => ({ ...RESULT, ...(results[limits.push(problem.limits) - 1] ?? results.at(-1)) });
  const task = {
    language: "python3",
    sources: [],
    problem: { validator, limits: { timeMs: 1001, memoryMiB: 101, outputMiB: 8 } },
  };
  const certified = { task, statement: { ...FIGURES, submission: "id", digest: "d", ...statement }, ...ranked };
  const { result: _result, ...compared } = await rerun(
    { profile: { ...PROFILE, ...profile }, judge },
    certified,
    wanted,
  );
  return { ...compared, limits };
}

const byVerdicts = () => "verdicts";
const onlyPython = (language) => (language === "python3" ? "bits" : "verdicts");

for (const [what, given, comparison] of [
  ["the contest's profile", {}, "bits"],
  ["another profile", { wanted: byVerdicts }, "verdicts"],
  [
    "another profile for its validator's language",
    { wanted: onlyPython, validator: { program: { language: "cpp" } } },
    "verdicts",
  ],
  ["a result that names this sandbox", { statement: { profile: "own" } }, "bits"],
  ["a result that names another sandbox", { statement: { profile: "other" } }, "verdicts"],
  [
    "a result that names this language's profile",
    { statement: { profile: OWN_PYTHON }, wanted: byVerdicts, profile: { packs: [{ language: "go" }] } },
    "bits",
  ],
  [
    "such a result and another validator",
    { statement: { profile: OWN_PYTHON }, wanted: byVerdicts, validator: { program: { language: "cpp" } } },
    "verdicts",
  ],
  [
    "such a result and another pack",
    {
      statement: { profile: OWN_PYTHON },
      wanted: byVerdicts,
      profile: { packs: [{ language: "go" }, { language: "python3" }] },
    },
    "verdicts",
  ],
] as const) {
  test(`running again: with ${what}, the ${comparison} are compared`, async () => {
    const text = comparison === "bits" ? "AC 5 d" : "AC 5";
    const { limits, ...compared } = await rerunOf(given);
    assert.deepEqual(
      [compared, limits.length],
      [{ certified: text, found: text, holds: true, outcome: "equal", comparison }, 1],
    );
  });
}

for (const [what, given, certified, found = certified] of [
  ["a keyed digest", { digestKey: SOURCE_KEY }, "AC 5 d", `AC 5 ${keyedDigest(SOURCE_KEY, "id", "d")}`],
  [
    "other values that count",
    { hasTestValues: true, statement: { testValues: [1] } },
    "AC 5 d values [1]",
    "AC 5 d values []",
  ],
  ["equal values that count", { hasTestValues: true }, "AC 5 d"],
  ["other values that do not count", { statement: { testValues: [1] } }, "AC 5 d"],
  [
    "other subtasks",
    { addsSubtasks: true, results: [{ groupScoresMicros: [5] }] },
    "AC 5 d subtasks []",
    "AC 5 d subtasks [5]",
  ],
  ["the longest time", { measure: "time" }, "AC 5 d"],
  ["the most memory", { measure: "memory" }, "AC 5 d"],
  ["another time", { measure: "time", statement: { costMax: 6 } }, "AC 5 d time 6", "AC 5 d time 7"],
  ["another time in another sandbox", { measure: "time", statement: { costMax: 6 }, wanted: byVerdicts }, "AC 5"],
  ["another time that does not rank", { statement: { costMax: 6, memoryBytesMax: 1 } }, "AC 5 d"],
] as const) {
  test(`running again: ${what}: "${certified}" is ${certified === found ? "confirmed" : "contradicted"}`, async () => {
    const compared = await rerunOf(given);
    assert.deepEqual([compared.certified, compared.found, compared.holds], [certified, found, certified === found]);
  });
}

const scored = (scoreMicros, verdict = "AC") => ({ verdict, scoreMicros });

test("running again: another score is near a limit if looser or stricter limits give the certified one, or pass it", async () => {
  for (const [results, outcome] of [
    [[scored(3), scored(5)], "near-limit"],
    [[scored(3), scored(6)], "near-limit"],
    [[scored(8), scored(8), scored(4)], "near-limit"],
    [[scored(3), scored(4)], "different"],
    [[scored(3), scored(5, "WA")], "different"],
    [[scored(8), scored(0, "JE")], "different"],
    [[scored(3), { groupScoresMicros: [5] }], "different"],
  ])
    assert.equal(
      (await rerunOf({ results, wanted: byVerdicts, addsSubtasks: true })).outcome,
      outcome,
      JSON.stringify(results),
    );
  assert.equal(
    (await rerunOf({ results: [scored(3), {}], wanted: byVerdicts, measure: "time", statement: { costMax: 6 } }))
      .outcome,
    "near-limit",
  );
  assert.deepEqual((await rerunOf({ results: [scored(3)], wanted: byVerdicts })).limits.slice(1), [
    { timeMs: 2002, memoryMiB: 127, outputMiB: 8 },
    { timeMs: 501, memoryMiB: 81, outputMiB: 8 },
  ]);
});

test("running again: a sandbox reproduces a contest with its own profile, and another only by the recorded parts", () => {
  const judge = {
    ...PROFILE,
    parts: [
      { name: "meter", value: "1" },
      { name: "python-compiler", value: "1" },
    ],
  };
  const own = { ...PROFILE, parts: { meter: "1", "python-compiler": "1" } };
  for (const [sandbox, manifest, record, expected] of [
    [own, { judgeProfile: "own" }, null, true],
    [own, {}, null, false],
    [own, {}, judge, true],
    [{ ...own, parts: { ...own.parts, "python-compiler": "2" } }, {}, judge, false],
    [{ ...own, sandbox: "docker" }, {}, { ...judge, sandbox: "docker" }, false],
    [{ ...own, packs: [{ language: "python3" }], packParts: { python3: {} } }, { judgeProfile: "own" }, null, false],
  ])
    assert.equal(reproduces(sandbox, { manifest, judge: record }, "python3"), expected);
});
