/** What each of a problem's bundles holds, and what the manifest says about the problem. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { filesFor, scanPackage } from "../../../../problems/packages/audiences/index.ts";
import { hashOf } from "../../../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX, SUBMITTED_BYTES_MAX } from "../../../../protocol/model/messages/evaluation.ts";
import { testsOf } from "../../../../protocol/model/problem.ts";
import { SEALING_OVERHEAD_BYTES, statementKeyOf, testsKeyOf } from "../../../../protocol/model/secrecy.ts";
import { openSealed, packContestProblem, PROBLEM_FILE } from "../../../../src/node/packing/index.ts";
import { completedKeys, loadKeys, saveKeys } from "../../../../src/node/packing/key-file.ts";
import { pretestsOf, statementPartOf, withoutInteractiveSamples } from "../../../../src/node/packing/secret-parts.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeFolder } from "../../../support/folders.ts";
import { collect } from "../../../support/streams.ts";
import { byGrader, byPoints, group, LIMITS, problemWith, testCase } from "../../../support/test-groups.ts";
import { readTree } from "../../../support/trees.ts";

const idsOf = ({ root }) => testsOf(root).map(({ id }) => id);
const SAMPLE = testCase("sample/1", { validatorArgs: ["hint"], inputValidatorArgs: [] });
const subtask = (name, requirePass, ...tests) => group(`secret/${name}`, byPoints("sum", 1, { requirePass }), ...tests);
const GROUPS = [
  group("sample", byGrader(), SAMPLE),
  group(
    "secret",
    byPoints("sum", 3),
    subtask("a", [], "secret/a/1", "secret/a/10"),
    subtask("b", [], "secret/b/1"),
    subtask("c", ["secret/a", "secret/b", "sample"], "secret/c/1"),
  ),
];

test("pretests: the named tests and groups are left out, with the requirements on them", () => {
  const whole = problemWith(GROUPS, { validatorScore: "required" });
  const { problem } = pretestsOf(whole, ["secret/a/1", "secret/b"]);
  assert.deepEqual(
    problem,
    problemWith(
      [
        GROUPS[0],
        group(
          "secret",
          byPoints("sum", 3),
          subtask("a", [], "secret/a/10"),
          subtask("c", ["secret/a", "sample"], "secret/c/1"),
        ),
      ],
      { validatorScore: "required" },
    ),
  );
  assert.deepEqual(pretestsOf(whole, []).problem, whole);
  const noPoints = byGrader({ acceptScoreMicros: 0 });
  assert.deepEqual(pretestsOf(whole, ["secret"]).problem, {
    ...whole,
    validatorScore: "never",
    root: group("", noPoints, group("sample", noPoints, SAMPLE)).group,
  });
});

const program = { language: "python3", files: ["solve.py"] };
const [CHECKER, INTERACTOR] = ["custom", "interactive"].map((type) => ({ type, program }));
const STAND_IN = { type: "interactive", program: { language: "cpp", files: [] } };
const RULES = { instances: 2, io: "pipes" };
const communication = { ...RULES, checker: program };
const HIDDEN = { hasSecretValidator: true };
const [WITH_HINT, WITHOUT_HINT] = [["hint"], []].map((validatorArgs) => [testCase("sample/1", { validatorArgs })]);

/** The problem, whether samples may interact, what contestants see, the samples, and the number of hidden files. */
for (const [name, own, isAllowed, shown, samples, hiddenFiles] of [
  ["the default validator is public", {}, false, {}, WITH_HINT, 0],
  ["a checker is secret", { validator: CHECKER }, false, HIDDEN, WITHOUT_HINT, 0],
  ["a checker stays secret if interactive samples are allowed", { validator: CHECKER }, true, HIDDEN, WITHOUT_HINT, 0],
  [
    "an interactor is secret with its samples",
    { validator: INTERACTOR, communication },
    undefined,
    { validator: STAND_IN, communication: RULES, ...HIDDEN },
    [],
    2,
  ],
  [
    "an interactor is public if that is allowed",
    { validator: INTERACTOR, communication },
    true,
    { validator: INTERACTOR, communication },
    WITH_HINT,
    0,
  ],
  [
    "samples of several passes cannot run",
    { validator: CHECKER, passesMax: 2 },
    false,
    { passesMax: 2, ...HIDDEN },
    [],
    1,
  ],
] as const) {
  test(`statement bundle: ${name}`, async () => {
    const { problem, audience } = statementPartOf(
      problemWith(GROUPS, { ...own, grader: program, validatorScore: "required" }),
      isAllowed,
    );
    assert.deepEqual(problem, problemWith([group("sample", byGrader(), ...samples)], shown));
    const all = ["1.ans", "1.in", "1.interaction"].map((file) => `data/sample/${file}`);
    await using written = await writeFolder(Object.fromEntries(all.map((file) => [file, "1"])));
    const files = await filesFor(await scanPackage(written.directory), { problem, audience });
    assert.deepEqual(
      all.filter((file) => files.some((each) => each.path === file)),
      all.slice(hiddenFiles),
    );
  });
}

test("statement bundle: only an interactive problem can withhold its samples", () => {
  const marks = [CHECKER, INTERACTOR].map(
    (validator) => withoutInteractiveSamples(problemWith([], { validator })).hasSecretValidator,
  );
  assert.deepEqual(marks, [undefined, true]);
});

const FILES = [
  "data/sample/1.in",
  "data/sample/1.ans",
  "data/secret/1.in",
  "data/secret/1.ans",
  "data/secret/2.in",
  "data/secret/2.ans",
  "other/extra",
  "other/input",
  "other/check.py",
  "other/given.py",
  "other/unused",
];
const folder = await writeFolder(Object.fromEntries(FILES.map((file) => [file, "1"])));
after(folder[Symbol.asyncDispose]);
const KEY = new Uint8Array(32).fill(5);
const SMALL = [group("sample", byGrader(), "sample/1"), group("secret", byGrader(), "secret/1", "secret/2")];

async function entryOf({ problem = {}, read = {}, ...settings } = {}, options = {}, bundles = new Map()) {
  async function add(source) {
    const bytes = await collect(source);
    bundles.set(hashOf(bytes), bytes);
    return hashOf(bytes);
  }
  const whole = {
    id: "p",
    label: "A",
    name: "Title",
    package: { directory: folder.directory, problem: problemWith(SMALL, problem), scoreRangeMicros: {}, ...read },
    ...settings,
  };
  return await packContestProblem(whole, KEY, { add }, options);
}

const scoring = (min, max, objective) => ({
  problem: { type: "scoring" },
  read: { scoreRangeMicros: { min, max }, objective },
});
const limited = (limits) => ({ problem: { limits: { ...LIMITS, ...limits } } });
const OPTIMIZING = { optimization: { objective: "min" } };
const SECRET = { evaluators: "organizers" };

const ENTRIES = [
  [
    "the defaults",
    {},
    {
      name: "Title",
      sealedTitle: undefined,
      balloon: undefined,
      languages: undefined,
      submissionsMax: null,
      sourceBytesMax: 1024,
      expectedCostMs: 1_000,
      rootKeyHash: undefined,
      finalTests: undefined,
      secretTests: undefined,
    },
  ],
  [
    "the contest's settings",
    {
      name: "x".repeat(201),
      submissionsMax: 5,
      scorePrecision: 0,
      pointsMicros: 7,
      problem: { languages: ["python3", "c"] },
    },
    { name: "x".repeat(200), submissionsMax: 5, scorePrecision: 0, pointsMicros: 7, languages: ["c", "python3"] },
  ],
  ["a colour in two words", { color: "light blue" }, { balloon: "lightblue" }],
  ["a colour's code before its name", { rgb: "#ff0000", color: "blue" }, { balloon: "#ff0000" }],
  ["no colour in another alphabet", { color: "синий" }, { balloon: undefined }],
  [
    "bounded limits",
    limited({ codeKiB: 10 ** 6, timeMs: 10 ** 7 }),
    { sourceBytesMax: SOURCE_BYTES_MAX, expectedCostMs: 3_600_000 },
  ],
  [
    "room for sealing at a secret level",
    limited({ codeKiB: 10 ** 6 }),
    { sourceBytesMax: SOURCE_BYTES_MAX - SEALING_OVERHEAD_BYTES, rootKeyHash: hashOf(KEY), finalTests: undefined },
    SECRET,
  ],
  [
    "relative points for an optimization",
    { problem: OPTIMIZING },
    { pointsMicros: 100_000_000, fullScoreMicros: null, optimization: "min", finalTests: undefined },
  ],
  [
    "answer files",
    { problem: { ...OPTIMIZING, outputOnly: [] } },
    {
      languages: ["text"],
      outputOnly: { groups: [] },
      sourceBytesMax: SUBMITTED_BYTES_MAX - SEALING_OVERHEAD_BYTES,
      finalTests: undefined,
    },
    SECRET,
  ],
  ["a score to minimize", scoring(2, 9, "min"), { pointsMicros: 7, fullScoreMicros: 7, worstScoreMicros: 9 }],
  [
    "a score to minimize from below zero",
    { ...scoring(-2, 9, "min"), pointsMicros: 1 },
    { pointsMicros: 1, fullScoreMicros: 9, worstScoreMicros: 9 },
  ],
  ["no full score for a maximum of zero", scoring(-2, 0, "max"), { pointsMicros: 0, fullScoreMicros: null }],
] as const;

for (const [name, settings, expected, options] of ENTRIES) {
  test(`manifest entry: ${name}`, async () => {
    const entry = await entryOf(settings, options);
    assert.deepEqual(Object.fromEntries(Object.keys(expected).map((field) => [field, entry[field]])), expected);
  });
}

test("manifest entry: a score to minimize needs a worst one above its best", async () => {
  for (const [min, max] of [
    [undefined, 9],
    [0, undefined],
    [9, 9],
    [-2, 0],
  ])
    await assert.rejects(entryOf(scoring(min, max, "min")), { code: "DIKAST_PACKAGE_BAD_VALUE" });
});

test("packing: at a secret level the statement, the pretests and the final tests each have their own key and files", async (t) => {
  const [bundles, out, progress] = [new Map(), await temporaryDirectory(t), []];
  const options = {
    ...SECRET,
    hidesTitle: true,
    onProgress: ({ doneBytes, totalBytes }) => progress.push(doneBytes / totalBytes),
  };
  const entry = await entryOf(
    {
      problem: { ...OPTIMIZING, validator: { type: "interactive", program: { files: ["other/check.py"] } } },
      finalTests: ["secret/2"],
      interactiveSamples: false,
    },
    options,
    bundles,
  );
  async function opened(bundle, key) {
    await openSealed([bundles.get(bundle)], key, path.join(out, bundle));
    const {
      [PROBLEM_FILE]: described,
      ".dikast/audience": _audience,
      ...files
    } = await readTree(path.join(out, bundle));
    const problem = JSON.parse(described);
    return [
      idsOf(problem).length,
      Object.keys(files).length,
      problem.optimization.averageOnly,
      problem.hasSecretValidator,
    ];
  }
  const locked = ({ bundle, content }) => opened(bundle, testsKeyOf(KEY, content));
  assert.deepEqual(await opened(entry.sealedBundle, statementKeyOf(KEY, entry)), [0, 0, undefined, true]);
  assert.deepEqual(
    [await locked(entry.secretTests), await locked(entry.finalTests)],
    [
      [2, 5, true, true],
      [3, 7, undefined, undefined],
    ],
  );
  assert.deepEqual(
    [entry.name, "sealedTitle" in entry, progress.at(-1), progress.filter((share) => share === 1).length],
    ["Problem A", true, 1, 3],
  );
});

test("packing: files outside the usual folders are included if judging reads them", async (t) => {
  const [bundles, out] = [new Map(), path.join(await temporaryDirectory(t), "out")];
  const { root } = problemWith([testCase("sample/1", { extraFiles: ["other/extra"] })]);
  const problem = {
    root,
    ...OPTIMIZING,
    outputOnly: [{ inputFile: "other/input" }],
    communication: { checker: { files: ["other/check.py"] } },
    includes: [{ files: ["other/given.py"] }],
  };
  const statementKey = new Uint8Array(32);
  const { sealedBundle } = await entryOf({ problem }, { statementKey }, bundles);
  await openSealed([bundles.get(sealedBundle)], statementKey, out);
  assert.deepEqual(
    Object.keys(await readTree(out))
      .filter((file) => file.startsWith("other/"))
      .sort(),
    ["other/check.py", "other/extra", "other/given.py", "other/input"],
  );
});

test("key file of problems: it is sorted and versioned, keeps known keys, and refuses anything else", async (t) => {
  const file = path.join(await temporaryDirectory(t), "keys");
  assert.equal(await loadKeys(file), undefined);
  const keys = completedKeys(
    ["b", "c", "a"],
    new Map([
      ["c", KEY],
      ["gone", KEY],
    ]),
  );
  await saveKeys(file, keys);
  const saved = JSON.parse(readFileSync(file, "utf8"));
  assert.deepEqual(
    [saved.version, Object.keys(saved.keys), saved.keys.c, await loadKeys(file)],
    [1, ["a", "b", "c"], "05".repeat(32), keys],
  );
  assert.notDeepEqual(keys.get("a"), keys.get("b"));
  for (const change of [{ version: 2 }, { keys: { a: "05" } }, { keys: { a: 5 } }]) {
    writeFileSync(file, JSON.stringify({ ...saved, ...change }));
    await assert.rejects(loadKeys(file), {
      code: "DIKAST_BUNDLE_KEYS_DAMAGED",
      message: /is not a dikast key file; move it away/,
    });
  }
});
