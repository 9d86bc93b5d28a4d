/** What an audit reports: its figures and remarks, and for an invalid archive the place and the reason. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { after, test } from "node:test";
import * as model from "../../../protocol/model/index.ts";
import { namedSourceKeys } from "../../../protocol/model/secrecy.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { ageOfArchive, auditArchive, auditDirectory, noteLinesOf } from "../../../src/archive/index.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { forged, signerNamed, verifier } from "../../support/signers.ts";
import { archiveOf, recordsIn, storeOf } from "./archives.ts";

const { codec, decodeMessage, encodeBody, encodeMessage, fromHex, hashOf, signMessage, STORED } = model;
const [SAGE, HEIR] = ["made sage", "heir"].map(signerNamed);
const made = new ContestLogBuilder({ participants: 5, submissions: 3, perBlock: 3, finalize: true });
const ids = [...made.audit.ledger.submissions.keys()];
const RECORDS = await recordsIn(storeOf(made));
const [MANIFEST, ROSTER] = RECORDS;
const [LOG, SOURCES] = ["log", "source"].map((part) => RECORDS.filter(({ name }) => name === part));
const BEFORE_SOURCES = [MANIFEST, ROSTER, ...LOG];

const { directory, cleanUp } = await auditDirectory();
after(async () => {
  await cleanUp();
  assert.ok(!existsSync(directory));
});

async function audit(records, options = {}) {
  return await auditArchive(Readable.from([await archiveOf(records)]), { verifier, directory, ...options });
}

const auditedOf = async (log, options) => (await audit(await recordsIn(storeOf(log)), options)).audited;
const signed = (signer, kind, body) => signMessage(signer, made.contest, kind, encodeBody(kind, body));
const recordOf = (name, payload = Uint8Array.of(0)) => ({ name, payload });
const withForgedSignature = ({ name, payload }) => recordOf(name, encodeMessage(forged(decodeMessage(payload))));
const keysBy = (signer) => recordOf("keys", encodeMessage(signed(signer, "problem-keys", { keys: [] })));

function seatsBy(signer) {
  const transfer = signed(signer, "authority", {
    seat: SAGE.id,
    serial: 1,
    to: HEIR.id,
    addresses: [],
    at: 1,
    roster: null,
  });
  return recordOf("seats", encodeBody("authorities", { messages: [transfer] }));
}

test("audit: a valid archive is reported with its figures, and with its progress on the way", async () => {
  const [offsets, checks] = [[], []];
  const counting = { verify: (...args) => checks.push(args) > 0 };
  const { ok, audited } = await audit(RECORDS, { verifier: counting, onProgress: (offset) => offsets.push(offset) });
  const { log, ledger, manifest, entries, comparison, ...figures } = audited;
  assert.deepEqual(figures, {
    contest: made.contest,
    judge: null,
    titles: new Map(),
    blocks: 5,
    terms: 1,
    voids: {},
    signatures: checks.length,
    sources: 3,
    opened: 0,
    bundles: 0,
    packs: [],
    remarks: [],
    materials: [],
    kept: [],
    differing: [],
  });
  assert.deepEqual([comparison.differences, comparison.ranks], [[], []]);
  assert.equal(
    Object.entries(entries).join(" "),
    "assignment,3 cluster-leader,1 fact,2 order,1 receipt,3 term,1 verdict,3",
  );
  assert.deepEqual(
    [ok, manifest.name, log.submissions.length, offsets.length],
    [true, "made contest", 3, RECORDS.length],
  );
  assert.deepEqual([ageOfArchive(audited), noteLinesOf(audited)], [{ final: true, asOf: made.at - 10 }, []]);
  ledger.facts.late.add("a submission from a room that was cut off");
  assert.deepEqual(noteLinesOf(audited), ["work has arrived that the final results do not include"]);
});

const certificate = codec.decode(model.memberListCertificate, ROSTER.payload, 1e6);
const UNSIGNED_ROSTER = recordOf("roster", codec.encode(model.memberListCertificate, { ...certificate, ballot: 1 }));
const missing = (id) => recordOf("source", fromHex(id));

/** The last record is the one at fault, unless the fault is in the part "file". */
const FAULTS = [
  [[recordOf("judge")], "judge", "the judge profile is malformed"],
  [[recordOf("manifest")], "manifest", "the manifest is malformed"],
  [[withForgedSignature(MANIFEST)], "manifest", "the organizer's signature on the manifest is invalid"],
  [[MANIFEST, MANIFEST], "order", "a second manifest record"],
  [[seatsBy(SAGE)], "order", "there is no manifest"],
  [[], "order", "there is no manifest", "file"],
  [[MANIFEST, recordOf("seats")], "seats", "the transfers of authority are malformed"],
  [[MANIFEST, seatsBy(HEIR)], "seats", `a transfer of authority by ${HEIR.id} is invalid`],
  [[MANIFEST, keysBy(SAGE)], "order", "there is no member list"],
  [[MANIFEST, recordOf("roster")], "roster", "the member list is malformed"],
  [[MANIFEST, UNSIGNED_ROSTER], "roster", "no majority of the sages signed this member list"],
  [[MANIFEST, ROSTER, seatsBy(SAGE)], "order", "a seats record is out of order"],
  [[MANIFEST, ROSTER, recordOf("keys")], "keys", "the keys are malformed"],
  [
    [MANIFEST, ROSTER, recordOf("keys", encodeMessage({ ...decodeMessage(keysBy(SAGE).payload), kind: "order" }))],
    "keys",
    "the keys are malformed",
  ],
  [
    [MANIFEST, ROSTER, recordOf("keys", encodeMessage({ ...decodeMessage(MANIFEST.payload), kind: "problem-keys" }))],
    "keys",
    "the keys are malformed",
  ],
  [[MANIFEST, ROSTER, withForgedSignature(keysBy(SAGE))], "keys", "the signature on the keys is invalid"],
  [[MANIFEST, ROSTER, keysBy(HEIR)], "keys", "no sage signed the keys"],
  [[MANIFEST, ROSTER, keysBy(SAGE), keysBy(SAGE)], "order", "a second keys record"],
  [[MANIFEST, ROSTER, recordOf("log")], "log", "the log is malformed"],
  [[MANIFEST, ROSTER, LOG[0], LOG[2]], "gap", /^block \d: \w/],
  [[MANIFEST, ROSTER, recordOf("source")], "source", "a source is malformed"],
  [[MANIFEST, ROSTER, recordOf("source", MANIFEST.payload)], "source", "a source is malformed"],
  [[MANIFEST, ROSTER, SOURCES[0]], "source", `submission ${ids[0]} comes where none should`],
  [[MANIFEST, ROSTER, missing(ids[0])], "source", `submission ${ids[0]} is missing where none should come`],
  [[...BEFORE_SOURCES, SOURCES[1]], "source", `submission ${ids[1]} comes where ${ids[0]} should`],
  [[...BEFORE_SOURCES, missing(ids[1])], "source", `submission ${ids[1]} is missing where ${ids[0]} should come`],
  [
    [...BEFORE_SOURCES, withForgedSignature(SOURCES[0])],
    "source",
    `the submitter's signature on submission ${ids[0]} is invalid`,
  ],
  [[...BEFORE_SOURCES, SOURCES[0]], "source", `the source of submission ${ids[1]} is missing`, "file"],
  [[...BEFORE_SOURCES, SOURCES[0], LOG[0]], "order", "a log record is out of order"],
  [[MANIFEST, ROSTER, recordOf("chunk")], "order", "a chunk does not belong to any bundle"],
  [[MANIFEST, ROSTER, recordOf("bundle")], "bundle", "the bundle of no problem does not match the manifest"],
  [[MANIFEST, ROSTER, recordOf("material")], "material", "a solution or an editorial is malformed"],
];

for (const [records, code, reason, part = records.at(-1).name] of FAULTS) {
  test(`audit: ${records.map(({ name }) => name).join(", ")}: ${String(reason).replaceAll(/\w{40,}/g, "…")}`, async () => {
    const { ok, fault, blocks } = await audit(records, {
      verifier: records.length > 5 && !/signature/.test(reason) ? { verify: () => true } : verifier,
    });
    const offset = part === "file" ? -1 : (await archiveOf(records.slice(0, -1))).length - 37;
    const valid = records.slice(0, part === "file" ? undefined : -1).filter(({ name }) => name === "log");
    assert.deepEqual([ok, fault.code, fault.part, fault.offset, blocks], [false, code, part, offset, valid.length]);
    if (reason instanceof RegExp) assert.match(fault.reason, reason);
    else assert.equal(fault.reason, reason);
  });
}

test("audit: a damaged file and another contest are results, and a failure of the disk is an error", async () => {
  const fault = {
    code: "DIKAST_ARCHIVE_FORMAT",
    reason: "this file is not a contest archive",
    offset: 0,
    part: "file",
  };
  assert.deepEqual(await auditArchive(Readable.from([]), { verifier, directory }), { ok: false, blocks: 0, fault });
  assert.equal(
    (await audit(RECORDS, { contest: ids[0] })).fault.reason,
    `the archive belongs to contest ${made.contest}`,
  );
  const broken = new Readable({ read: () => broken.destroy(new Error("EIO")) });
  await assert.rejects(auditArchive(broken, { verifier, directory }), /EIO/);
});

test("audit: transfers of authority are exported if there are any, and the new holder may sign the keys", async () => {
  const [seats, keys] = [seatsBy(SAGE), keysBy(HEIR)];
  const records = await recordsIn(storeOf(made, { [STORED.seats]: seats.payload, [STORED.problemKeys]: keys.payload }));
  assert.deepEqual(records, [MANIFEST, seats, ROSTER, keys, ...LOG, ...SOURCES]);
  assert.equal((await audit(records.slice(0, 4))).ok, true);
  for (const none of [encodeBody("authorities", { messages: [] }), Uint8Array.of(0)])
    assert.deepEqual(await recordsIn(storeOf(made, { [STORED.seats]: none })), RECORDS);
});

const remarksOn = async (records) => (await audit(records)).audited.remarks;

test("audit: missing sources are remarked on, and an archive without submissions lacks none", async () => {
  assert.deepEqual(await remarksOn(BEFORE_SOURCES), ["the archive holds no sources: no verdict can be re-executed"]);
  assert.deepEqual(await remarksOn([...BEFORE_SOURCES, ...SOURCES.with(1, missing(ids[1]))]), [
    `the source of submission ${ids[1]} (team 1, problem A) is missing: it cannot be re-executed`,
  ]);
  assert.deepEqual(await remarksOn([MANIFEST, ROSTER]), []);
});

test("audit: submissions for re-execution are drawn without repeats, and stored in the order of the log", async () => {
  const trusting = { verify: () => true };
  for (const [reexecute, lots, bounds, chosen] of [
    [2, [1, 0], [2, 3], [0, 1]],
    [2, [1, 1], [2, 3], [1, 2]],
    [3, [], [], [0, 1, 2]],
    ["all", [], [], [0, 1, 2]],
  ]) {
    const asked = [];
    const random = (below) => lots[asked.push(below) - 1];
    const { kept } = (await audit(RECORDS, { reexecute, random, verifier: trusting })).audited;
    assert.deepEqual([kept.map(({ submission }) => ids.indexOf(submission.id)), asked], [chosen, bounds]);
    const { submission, ...stored } = kept.at(-1);
    const file = path.join(directory, "sources", `${submission.id}.0`);
    assert.deepEqual(stored, {
      files: [{ name: "main.py", file }],
      directory: path.join(directory, "problems", "sum@0"),
      sourceKey: undefined,
      digestKey: undefined,
      measure: undefined,
      hasTestValues: false,
      addsSubtasks: false,
    });
    assert.equal(readFileSync(file, "utf8"), `print(${chosen.at(-1)})\n`.repeat(20));
  }
});

const { rules: RULES } = made.audit.ledger.basis.manifest;

const verdict = (index) => (index === 0 ? "AC" : "WA");

for (const [what, manifest, expected] of [
  [
    "the time of a full solution",
    { rules: { ...RULES, tieBreak: "time" } },
    [{ measure: "time" }, { measure: undefined }],
  ],
  [
    "the subtasks",
    { rules: { ...RULES, type: "ioi", scoreMode: "max_subtask" } },
    [{ addsSubtasks: true, hasTestValues: false }],
  ],
  [
    "the values of tests",
    {
      rules: { ...RULES, type: "ioi" },
      problems: [plainProblem("sum", { optimization: "max", fullScoreMicros: null })],
    },
    [{ addsSubtasks: false, hasTestValues: true, measure: undefined }],
  ],
  [
    "the prices of 0.9.0",
    { judgeProfile: "3ea0abbcd3f818676d0f035f5396e52ec9d20a16324a205bdca2c4ff58f3001b" },
    [{ hadOtherPrices: true }],
  ],
  [
    "the prices of 0.10.0",
    { judgeProfile: "856ca05758ec33ddcfee4a76869afd7857fb744bda3c545ac481a09d0ebf7ae1" },
    [{ hadOtherPrices: true }],
  ],
] as const) {
  test(`audit: a re-execution is told if the contest depends on ${what}`, async () => {
    const log = new ContestLogBuilder({
      participants: 5,
      submissions: expected.length,
      perBlock: 2,
      manifest,
      verdict,
    });
    assert.partialDeepStrictEqual((await auditedOf(log, { reexecute: "all" })).kept, expected);
  });
}

test("audit: a false receipt is named, and is only a remark while no verdict of the peers counts", async () => {
  const log = new ContestLogBuilder({
    participants: 5,
    submissions: 1,
    perBlock: 1,
    manifest: { protocol: 6 },
    receiptLanguage: "cpp",
    verdict: () => "CE",
  });
  const text = `submission ${[...log.audit.ledger.submissions.keys()][0]} does not match its receipt`;
  const records = await recordsIn(storeOf(log));
  assert.partialDeepStrictEqual((await audit(records)).fault, { code: "source", reason: text });
  const { remarks } = (await audit(records.toSpliced(-2, 1))).audited;
  assert.deepEqual(remarks, [`${text}, and no verdict of the peers counts for it`]);
});

test("audit: a submission without a verdict is not re-executed", async () => {
  assert.deepEqual(
    (await audit([MANIFEST, ROSTER, LOG[0], LOG[1], ...SOURCES], { reexecute: "all" })).audited.kept,
    [],
  );
});

test("audit: at a secret level it names the problems whose keys it lacks, and refuses another contest's", async () => {
  const roots = new Map(["a", "b"].map((id) => [id, secretKeyFor(id)]));
  const problems = Array.from(roots, ([id, root]) => {
    const hash = hashOf(root);
    const secretTests = { bundle: hash, content: hash, keyHash: hash };
    return plainProblem(id, {
      label: id.toUpperCase(),
      rootKeyHash: hash,
      secretTests,
      ...namedSourceKeys(root, () => HEIR.id),
    });
  });
  const log = new ContestLogBuilder({
    participants: 5,
    submissions: 0,
    perBlock: 1,
    manifest: { evaluators: "organizers", problems },
  });
  const records = await recordsIn(storeOf(log));
  const noBundles = "the archive holds no bundles: no verdict can be re-executed";
  assert.deepEqual((await audit(records)).audited.remarks, [
    "the keys of A, B are not published: re-executing needs the organizer's key file (--keys)",
    noBundles,
  ]);
  assert.deepEqual((await audit(records, { keys: roots })).audited.remarks, [noBundles]);
  const keys = new Map(["a", "b"].map((id) => [id, secretKeyFor("other")]));
  assert.partialDeepStrictEqual((await audit(records, { keys })).fault, {
    code: "keys",
    reason: "the given key of a, b belongs to another contest",
  });
});
