/** The problems, language packs and solutions in an archive. */
import assert from "node:assert/strict";
import { createReadStream, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { after, test } from "node:test";
import { hashOf, hashOfText } from "../../../protocol/model/index.ts";
import { revisedKeyOf, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { encodePack, openPack } from "../../../sandbox/packs/index.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { BundleAudit } from "../../../src/archive/bundle-audit.ts";
import { bundlesIn } from "../../../src/archive/collect.ts";
import {
  auditArchive,
  auditDirectory,
  exportArchive,
  packageMaterials,
  setMaterials,
  storePackageMaterials,
} from "../../../src/archive/index.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { packProblem } from "../../../src/node/packing/index.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { verifier } from "../../support/signers.ts";
import { PACKAGE, writeTree } from "../../support/trees.ts";
import { archiveOf, readRecords, recordsIn, storeOf } from "./archives.ts";

const { directory: shared, cleanUp } = await auditDirectory();
after(cleanUp);
const files = new BundleFiles(path.join(shared, "bundles"));
const FOLDER = await writeTree(path.join(shared, "hello"), PACKAGE);

/** One bundle stands for a first version, replaced tests and secret tests, each with its own kind of key. */
const [STATEMENT_KEY, LOGGED_KEY] = ["statement", "logged"].map(secretKeyFor);
const KEY = revisedKeyOf({}, LOGGED_KEY, STATEMENT_KEY, true);
const { openBundle, sealedBundle, contentHash } = await packProblem(
  { id: "hello", name: "Hello", directory: FOLDER, key: KEY },
  files,
);
const PACK = encodePack({ language: "go", version: "Go 1", sources: [] }, new Map());
writeFileSync(path.join(shared, "pack"), PACK);
const PACK_ENTRY = {
  language: "go",
  version: "Go 1",
  hash: openPack(path.join(shared, "pack")).hash,
  bundle: await files.add([PACK]),
  profile: contentHash,
};

const made = new ContestLogBuilder({
  participants: 5,
  submissions: 0,
  perBlock: 1,
  problems: [{ key: KEY, entry: plainProblem("hello", { openBundle, sealedBundle, package: contentHash }) }],
  manifest: { packs: [PACK_ENTRY], languages: ["cpp", "python3", "go"] },
});
const store = storeOf(made);
const RECORDS = await recordsIn(store, { files }, { bundles: true });

async function audit(t, source) {
  const directory = path.join(await temporaryDirectory(t), "audit");
  const bytes = Array.isArray(source) ? Readable.from([await archiveOf(source)]) : createReadStream(source);
  return { directory, ...(await auditArchive(bytes, { verifier, directory })) };
}

test("bundles: the open one, the sealed one and the pack follow the log, and the audit unpacks them", async (t) => {
  assert.equal(
    RECORDS.map(({ name }) => name).join(" "),
    "manifest roster keys log bundle chunk bundle chunk bundle chunk",
  );
  const { audited, directory } = await audit(t, RECORDS);
  const packs = [{ language: "go", hash: PACK_ENTRY.hash, path: path.join(directory, "go.pack") }];
  assert.deepEqual([audited.bundles, audited.opened, audited.packs, audited.remarks], [3, 1, packs, []]);
  assert.equal(readFileSync(path.join(directory, "problems", "hello@0", "data", "secret", "1.ans"), "utf8"), "hello\n");
  assert.deepEqual(await recordsIn(store, { files }, { bundles: true, packs: false }), RECORDS.slice(0, -2));
});

const changed = (index, change) =>
  RECORDS.with(index, { ...RECORDS.at(index), payload: change(RECORDS.at(index).payload) });

for (const [records, outcome] of [
  [RECORDS.slice(0, 4), "the archive holds no bundles: no verdict can be re-executed"],
  [RECORDS.slice(0, -2), "the archive names its language packs, but does not include them"],
  [RECORDS.toSpliced(2, 1), "the key of problem A was not released: its bundle stays encrypted"],
  [RECORDS.slice(0, 6), "bundle: the bundle of problem A is missing"],
  [RECORDS.slice(0, -1), "bundle-cut: the bundle of the go pack is truncated"],
  [RECORDS.toSpliced(4, 2), "bundle: the bundle of problem A does not match the manifest"],
  [
    changed(5, (bytes) => Uint8Array.from(bytes).with(0, bytes[0] ^ 1)),
    "bundle: chunk 0 of the bundle of problem A was changed",
  ],
] as const) {
  test(`bundles: the audit says "${outcome}"`, async (t) => {
    const { audited, fault } = await audit(t, records);
    assert.equal(audited?.remarks.join() ?? `${fault.code}: ${fault.reason}`, outcome);
  });
}

test("bundles: one that the node lacks, or has only in part, stops the export", async () => {
  for (const lacking of [{ index: async () => undefined }, { index: async () => ({}), isComplete: async () => false }])
    await assert.rejects(recordsIn(store, { files: lacking }, { bundles: true }), {
      code: "DIKAST_ARCHIVE_INCOMPLETE",
      message: "the bundle of hello is not at this node yet; wait for it, or leave the bundles out",
    });
});

test("bundles: a revision with secret tests has a statement and a locked bundle, or only the locked one", () => {
  const secretTests = { bundle: "tests" };
  const revisions = new Map([
    [
      "hello",
      [
        { sealedBundle: "statement", secretTests },
        { sealedBundle: null, secretTests },
      ],
    ],
  ]);
  const about = { problem: "hello", sealed: true };
  assert.deepEqual(bundlesIn(RECORDS[0].payload, { revisions }), [
    { ...about, revision: 0, bundle: openBundle, sealed: false },
    { ...about, revision: 0, bundle: sealedBundle },
    { ...about, revision: 1, bundle: "statement", isStatementOnly: true },
    { ...about, revision: 1, bundle: "tests", locked: secretTests },
    { ...about, revision: 2, bundle: "tests", locked: secretTests },
  ]);
  assert.deepEqual(bundlesIn(Uint8Array.of(0), { revisions }), []);
});

/** Returns the folders of the opened problems, and the remarks. */
async function auditBundle(t, wanted, { key, revisions = [], testsKey, named = contentHash } = {}) {
  const directory = await temporaryDirectory(t);
  const remarks = [];
  const all = { problem: "hello", revision: revisions.length, bundle: sealedBundle, sealed: true, ...wanted };
  const bundles = new BundleAudit({
    directory,
    manifest: {
      problems: [
        { id: "other", package: hashOfText("other") },
        { id: "hello", label: "A", package: named },
      ],
    },
    contents: { revisions: new Map([["hello", revisions]]) },
    keys: new Map([["hello", key]]),
    secrets: { testsKey: () => testsKey },
    wanted: [all],
    remark: (text) => remarks.push(text),
  });
  await bundles.onBundle((await files.index(all.bundle)).encoded);
  for await (const chunk of files.chunks(all.bundle)) await bundles.onChunk(chunk);
  bundles.onEnd();
  const problems = path.join(directory, "problems");
  return [...(existsSync(problems) ? readdirSync(problems) : []), ...remarks];
}

const WRONG = hashOfText("another content");
const locked = { content: contentHash, keyHash: hashOf(testsKeyOf(KEY, contentHash)) };

for (const [what, wanted, known, outcome] of [
  ["a statement of secret tests", { isStatementOnly: true }, { key: KEY, named: null }, ["hello@0.statement"]],
  [
    "replaced tests with a logged key",
    {},
    { revisions: [{}, { key: KEY, package: contentHash }], named: WRONG },
    ["hello@2"],
  ],
  [
    "replaced tests with the first key",
    {},
    { key: KEY, revisions: [{ key: null, package: null }], named: WRONG },
    ["hello@1"],
  ],
  [
    "tests that were replaced before the start",
    {},
    { key: STATEMENT_KEY, revisions: [{ key: LOGGED_KEY, isEarly: true }] },
    ["hello@1"],
  ],
  ["secret tests with their key", { locked }, { testsKey: KEY, named: WRONG }, ["hello@0"]],
  ["secret tests without their key", { locked }, { key: KEY }, []],
  [
    "a pack that is none",
    { sealed: false, pack: PACK_ENTRY },
    {},
    ["the bundle of the go pack is not the pack that the manifest names"],
  ],
] as const) {
  test(`bundles: the audit of ${what}`, async (t) => {
    assert.deepEqual(await auditBundle(t, wanted, known), outcome);
  });
}

test("bundles: one that its key does not open, or that has other content than was promised, fails the audit", async (t) => {
  for (const [wanted, known] of [
    [{}, { key: LOGGED_KEY }],
    [{}, { key: KEY, named: WRONG }],
    [{}, { key: KEY, revisions: [{ package: WRONG }] }],
    [{ locked: { content: WRONG } }, { testsKey: KEY }],
  ])
    await assert.rejects(auditBundle(t, wanted, known), ({ fault }) =>
      /^bundle: the bundle of problem A cannot be decrypted: \w/.test(`${fault.code}: ${fault.reason}`),
    );
});

test("bundles: one of several chunks is checked chunk by chunk", async (t) => {
  const bundle = await files.add([new Uint8Array(1024 * 1024 + 1)]);
  assert.deepEqual(await auditBundle(t, { bundle, sealed: false }), []);
});

const textsOf = (materials) =>
  materials.map(({ problem, path: inside, file }) => [problem, inside, readFileSync(file, "utf8")]);
const PUBLISHED = ["submissions/accepted/hello.py", "solution/solution.en.tex"].map((name) => [
  "hello",
  name,
  PACKAGE[name],
]);

test("materials: accepted solutions and editorials replace those of an archive, and the audit says that they are unsigned", async (t) => {
  const file = path.join(await temporaryDirectory(t), "archive");
  assert.equal(
    await exportArchive({ store, files }, file, { sources: true, bundles: true }),
    readFileSync(file).length,
  );
  await setMaterials(file, () => Readable.from([{ path: "old", bytes: Uint8Array.of(1) }]));
  assert.equal(await setMaterials(file, () => packageMaterials(FOLDER)), readFileSync(file).length);
  assert.equal((await readRecords(readFileSync(file))).length, RECORDS.length + 2);
  const { audited, directory } = await audit(t, file);
  assert.deepEqual(
    [textsOf(audited.materials), audited.materials[1].file],
    [PUBLISHED, path.join(directory, "materials", "1")],
  );
  assert.deepEqual(audited.remarks, [
    "the archive includes reference solutions or editorials; no signature covers them",
  ]);
});

test("materials: a legacy package's editorials are found beside its statement", async (t) => {
  const directory = await temporaryDirectory(t);
  const editorials = ["solution.en-GB.md", "solution.pdf", "solution.tex"];
  const others = ["problem.tex", "solution.tex.bak", "solution.py", "old/problem_statement/solution.tex"];
  const tree = Object.fromEntries([...editorials, ...others].map((name) => [`problem_statement/${name}`, name]));
  const legacy = await writeTree(path.join(directory, "legacy"), { "problem.yaml": "name: Old\n", ...tree });
  const problems = [
    { id: "hello", package: { directory: FOLDER } },
    { id: "old", package: { directory: legacy } },
  ];
  const stored = await storePackageMaterials({ problems }, path.join(directory, "new"));
  assert.deepEqual(textsOf(stored), [...PUBLISHED, ...editorials.map((name) => ["old", `solution/${name}`, name])]);
  assert.equal(stored[0].file, path.join(directory, "new", "package-materials", "0"));
});
