/** Archives: reproducible, audited offline, and any byte that was changed is found. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { fc } from "../../support/properties.ts";
import {
  type ArchiveRecord,
  auditArchive,
  type AuditOptions,
  type AuditResult,
  exportSubmissions,
  readArchive,
  recordsOf,
  writeArchive,
} from "../../../src/archive/index.ts";
import { FakeSandbox } from "../../../sandbox/fake/index.ts";
import { storeJudgeRecord } from "../../../src/node/runtime/judge-record.ts";
import { codec, type Hash, hashOf, memberListCertificate, sha256, STORED } from "../../../protocol/model/index.ts";
import { nextFindings } from "../../../protocol/ledger/facts/finalizing.ts";
import { boardHashOf } from "../../../protocol/ledger/administration/orders.ts";
import { signedBoardOf } from "../../../protocol/contest/index.ts";
import { namedSourceKeys } from "../../../protocol/model/secrecy.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { fastSigner, fastVerifier } from "../../../src/node/identity/index.ts";
import { packContestProblem } from "../../../src/node/packing/index.ts";
import { unpackPackageZip } from "../../../problems/packages/archive/index.ts";
import { readContest } from "../../../problems/packages/index.ts";
import { ContestLogBuilder, type MadeProblem, MADE_STARTS_AT } from "../../support/contest-maker.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { MemoryStore } from "../../support/memory-store.ts";
import { bundlesIn } from "../../../src/archive/collect.ts";

const EVERYTHING = { sources: true, bundles: true };
let directory: string;
let files: BundleFiles;
let archive: Uint8Array;
let store: MemoryStore;
let maker: ContestLogBuilder;

async function bytesOf(from: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of from) parts.push(part);
  return new Uint8Array(Buffer.concat(parts));
}

async function* streamOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += 10_000) yield bytes.subarray(from, from + 10_000);
}

/** Most audits here are of the same archive with one byte changed, so each signature is verified only once. */
const verified = new Map<string, boolean>();
const verifier = {
  verify(digest, signature, signer) {
    const key = Buffer.concat([digest, signature]).toString("hex") + signer;
    if (!verified.has(key)) verified.set(key, fastVerifier.verify(digest, signature, signer));
    return verified.get(key);
  },
};

let audits = 0;
async function audit(bytes: Uint8Array, options: Partial<AuditOptions> = {}): Promise<AuditResult> {
  audits += 1;
  const own = path.join(directory, `audit ${audits}`);
  const result = await auditArchive(streamOf(bytes), { verifier, directory: own, ...options });
  await rm(own, { recursive: true, force: true });
  return result;
}

/** With an end that fits what comes before it, as a forger would make it. */
function resealed(bytes: Uint8Array): Uint8Array {
  const end = bytes.length - 37;
  const made = bytes.slice();
  made.set(sha256(bytes.subarray(0, end)), end + 5);
  return made;
}

before(async () => {
  directory = await mkdtemp(path.join(tmpdir(), "dikast-audit-test-"));
  files = new BundleFiles(path.join(directory, "bundles"));
  const contest = await readContest(fileURLToPath(new URL("../../../examples/demo", import.meta.url)));
  const problems: MadeProblem[] = [];
  for (const problem of contest.problems.filter(({ id }) => id === "majority")) {
    const key = hashOf(new TextEncoder().encode(problem.id));
    const bytes = new Uint8Array(Buffer.from(key, "hex"));
    problems.push({ key: bytes, entry: await packContestProblem(problem, bytes, files) });
  }
  maker = new ContestLogBuilder({
    participants: 11,
    submissions: 12,
    perBlock: 3,
    problems,
    finalize: true,
    verdict: (index) => (index % 3 === 0 ? "WA" : "AC"),
  });
  store = new MemoryStore();
  await store.write(maker.writes);
  archive = await bytesOf(writeArchive(recordsOf({ store, files }, EVERYTHING)));
});

after(async () => {
  await rm(directory, { recursive: true, force: true });
});

test("archive: one contest, twice: the same bytes; everything in it holds", async () => {
  const again = await bytesOf(writeArchive(recordsOf({ store, files }, EVERYTHING)));
  assert.deepEqual(again, archive);
  const result = await audit(archive, { contest: maker.contest, reexecute: 5 });
  assert.ok(result.ok, JSON.stringify(result));
  const { log, sources, opened, remarks, kept, voids } = result.audited;
  assert.equal(log.submissions.length, 12);
  assert.equal(sources, 12);
  assert.equal(opened, 1);
  assert.equal(kept.length, 5);
  assert.deepEqual(remarks, []);
  assert.deepEqual(voids, {});
  assert.notEqual(log.finalized, null);
  assert.equal(log.finalized?.board, log.boardHash);
  assert.equal(log.board.rows.filter(({ solved }) => solved === 1).length, 8);
});

async function auditOfLog(made) {
  const own = new MemoryStore();
  await own.write(made.writes);
  return await audit(await bytesOf(writeArchive(recordsOf({ store: own, files }, { sources: true, bundles: false }))));
}

const ONE_SUBMISSION = { participants: 11, submissions: 1, perBlock: 1, manifest: { protocol: 6 } };

for (const [what, lie] of Object.entries({
  language: { receiptLanguage: "cpp" },
  login: { sourceLogin: { key: fastSigner(secretKeyFor("login")).id, signature: new Uint8Array(64) } },
}))
  test(`archive: a receipt names another ${what} than its source: the audit fails until the jury has ruled on it`, async () => {
    const made = new ContestLogBuilder({ ...ONE_SUBMISSION, ...lie });
    assert.equal((await auditOfLog(made)).ok, false);
    const [[submission, { submitter }]] = made.audit.ledger.submissions;
    for (const out of [true, false]) {
      made.order({ type: "disqualify", node: submitter, out, reason: "x" });
      assert.equal((await auditOfLog(made)).ok, out);
    }
    made.order({
      type: "override",
      submission,
      ruling: { type: "open", verdict: "WA", pointsMicros: null, reason: "x" },
    });
    assert.match((await auditOfLog(made)).audited.remarks.join(), /does not match its receipt/);
  });

const ROOT = secretKeyFor("root");
const SECRET_PROBLEM = plainProblem("sum", {
  rootKeyHash: hashOf(ROOT),
  secretTests: { bundle: hashOf(ROOT), content: hashOf(ROOT), keyHash: hashOf(ROOT) },
  ...namedSourceKeys(ROOT, () => fastSigner(ROOT).id),
});

for (const manifest of [{ evaluators: "organizers", problems: [SECRET_PROBLEM] }, { evaluators: "all" }]) {
  test(`archive: judged by ${manifest.evaluators}: the organizer has finalized another scoreboard: the audit fails`, async () => {
    const outcomes = [];
    for (const board of [undefined, hashOf(Uint8Array.of(1))]) {
      const made = new ContestLogBuilder({ participants: 5, submissions: 0, perBlock: 1, manifest });
      made.finalize(board);
      const result = await auditOfLog(made);
      outcomes.push(result.ok ? "valid" : result.fault.code);
    }
    assert.deepEqual(outcomes, ["valid", "board"]);
  });
}

test("archive: the organizer has finalized a wrong answer as accepted: the audit names the submission", async () => {
  const [made, claimed] = ["WA", "AC"].map(
    (verdict) => new ContestLogBuilder({ participants: 5, submissions: 1, perBlock: 1, verdict: () => verdict }),
  );
  const { ledger } = claimed.audit;
  made.finalize(boardHashOf(signedBoardOf(ledger.standings)), () => nextFindings(ledger, ledger.facts));
  const [id] = ledger.submissions.keys();
  const { comparison } = (await auditOfLog(made)).audited;
  assert.partialDeepStrictEqual(comparison.differences, [{ submission: id, change: "WA → AC", basis: "none" }]);
});

test("archive: a late submission has a false receipt: that is only remarked on, because the scoreboard is right", async () => {
  const made = new ContestLogBuilder({ ...ONE_SUBMISSION, submissions: 0, receiptLanguage: "cpp" });
  made.pass(18_000_000);
  made.submit(1);
  const result = await auditOfLog(made);
  assert.ok(result.ok, JSON.stringify(result));
  assert.match(result.audited.remarks.join(), /does not match its receipt, but it came after the end/);
});

test("archive: the node ran with the contest's judge profile: its parts are recorded and checked", async () => {
  const { profile } = new FakeSandbox();
  const made = new ContestLogBuilder({
    participants: 11,
    submissions: 0,
    perBlock: 3,
    manifest: { judgeProfile: profile.hash as Hash },
  });
  const own = new MemoryStore();
  await own.write(made.writes);
  await storeJudgeRecord(own, new FakeSandbox({ version: "upgraded" }).profile);
  await storeJudgeRecord(own, profile);
  const bytes = await bytesOf(writeArchive(recordsOf({ store: own, files }, { sources: true, bundles: false })));
  const result = await audit(bytes);
  assert.ok(result.ok, JSON.stringify(result));
  assert.deepEqual(result.audited.judge?.parts, [{ name: "fake", value: "1" }]);
  assert.match(result.audited.judge.build, /^\d+\.\d+\.\d+/);
  const part = Buffer.from(bytes).indexOf("fake");
  const other = Buffer.from(bytes).indexOf("fake", part + 1);
  for (const at of [part, other]) {
    const changed = await audit(resealed(bytes.with(at, "m".charCodeAt(0))));
    assert.equal(changed.ok ? "valid" : changed.fault.code, "judge");
  }
});

test("archive: without sources and bundles: the log is still valid, and a remark names what is missing", async () => {
  const bytes = await bytesOf(writeArchive(recordsOf({ store, files }, { sources: false, bundles: false })));
  const result = await audit(bytes);
  assert.ok(result.ok, JSON.stringify(result));
  assert.equal(result.audited.remarks.length, 2);
});

test("archive: of another contest than expected: refused", async () => {
  const result = await audit(archive, { contest: hashOf(new Uint8Array()) });
  assert.ok(!result.ok);
  assert.equal(result.fault.code, "other-contest");
});

test("archive: the node's member list is missing, damaged or not signed: the export names the cause", async () => {
  const stored = maker.writes.find(({ key }) => key === STORED.roster).value;
  const certificate = codec.decode(memberListCertificate, stored, stored.length);
  const unsigned = codec.encode(memberListCertificate, { ...certificate, ballot: certificate.ballot + 1 });
  for (const [value, cause] of [
    [undefined, /does not have the contest's member list/],
    [stored.subarray(1), /member list is damaged/],
    [unsigned, /member list is invalid/],
  ])
    await assert.rejects(auditOfLog({ writes: [...maker.writes, { key: STORED.roster, value }] }), cause);
});

test("archive: a problem was replaced twice: the bundles of all three versions are wanted, with their revisions", () => {
  const manifest = maker.writes.find(({ key }) => key === STORED.manifest).value;
  const revisions = new Map([["majority", [{ sealedBundle: "first" }, { sealedBundle: "second" }]]]);
  const sealed = bundlesIn(manifest, { revisions }).filter((wanted) => wanted.sealed);
  assert.deepEqual(
    sealed.map(({ revision, bundle }) => [revision, bundle]),
    [
      [0, maker.audit.ledger.basis.manifest.problems[0].sealedBundle],
      [1, "first"],
      [2, "second"],
    ],
  );
});

test("archive: any byte changed: found", async () => {
  await fc.assert(
    fc.asyncProperty(fc.nat(archive.length - 1), fc.integer({ min: 1, max: 255 }), async (at, change) => {
      const damaged = archive.slice();
      damaged[at] = (damaged[at] as number) ^ change;
      assert.equal((await audit(damaged)).ok, false, `byte ${at}`);
    }),
    { numRuns: 60 },
  );
});

test("archive: any byte changed by an attacker who also recomputes the file's hash: it is still detected", async () => {
  await fc.assert(
    fc.asyncProperty(fc.nat(archive.length - 38), fc.integer({ min: 1, max: 255 }), async (at, change) => {
      const damaged = archive.slice();
      damaged[at] = (damaged[at] as number) ^ change;
      assert.equal((await audit(resealed(damaged))).ok, false, `byte ${at}`);
    }),
    { numRuns: 150 },
  );
});

test("archive: every byte of the parts before the bundles, with the hash recomputed: detected (each 211th one)", async () => {
  let end = 0;
  for await (const { name, offset } of readArchive(streamOf(archive))) {
    end = offset;
    if (name === "bundle") break;
  }
  for (let at = 0; at < end; at += 211) {
    const damaged = archive.slice();
    damaged[at] = (damaged[at] as number) ^ 1;
    assert.equal((await audit(resealed(damaged))).ok, false, `byte ${at}`);
  }
});

test("archive: cut off anywhere, or with something behind its end: found", async () => {
  for (const length of [0, 10, 40, 1000, archive.length - 38, archive.length - 1]) {
    assert.equal((await audit(archive.subarray(0, length))).ok, false, `${length} bytes`);
  }
  assert.equal((await audit(new Uint8Array([...archive, 0]))).ok, false);
});

type Made = Pick<ArchiveRecord, "name" | "payload">;

const forgeries: readonly (readonly [string, (records: readonly Made[]) => readonly Made[], RegExp])[] = [
  ["a block left out", (records) => without(records, "log", 3), /^(gap|wrong-previous)$/],
  ["two blocks swapped", (records) => swapped(records, "log"), /^gap$/],
  ["a source left out", (records) => without(records, "source", 2), /^source$/],
  ["two sources swapped", (records) => swapped(records, "source"), /^source$/],
  ["a bundle's chunk left out", (records) => without(records, "chunk", 1), /^bundle/],
  ["no roster", (records) => records.filter(({ name }) => name !== "roster"), /^order$/],
  ["two manifests", (records) => [records[0] as Made, ...records], /^order$/],
  ["the last source left out", (records) => without(records, "source", 11), /^source$/],
];

function without(records: readonly Made[], name: string, index: number): readonly Made[] {
  const found = records.filter((record) => record.name === name)[index];
  return records.filter((record) => record !== found);
}

function swapped(records: readonly Made[], name: string): readonly Made[] {
  const [one, two] = records.filter((record) => record.name === name).slice(1, 3);
  return records.map((record) => (record === one ? (two as Made) : record === two ? (one as Made) : record));
}

for (const [what, forge, code] of forgeries) {
  test(`archive: ${what}: found`, async () => {
    const records: Made[] = [];
    for await (const { name, payload } of readArchive(streamOf(archive))) records.push({ name, payload });
    async function* forged(): AsyncGenerator<Made> {
      yield* forge(records);
    }
    const result = await audit(await bytesOf(writeArchive(forged())));
    assert.ok(!result.ok);
    assert.match(result.fault.code, code);
  });
}

test("archive: sources are missing at the node: the archive lists them, everything else is there", async () => {
  const bodies = maker.writes.filter(({ key }) => key.startsWith("session/body/")).map(({ key }) => key);
  const lost = bodies[3]?.slice("session/body/".length) ?? assert.fail();
  const lacking = new MemoryStore();
  await lacking.write(maker.writes.filter(({ key }) => key !== bodies[3]));
  const missing: string[] = [];
  const source = { store: lacking, files, onMissing: (submission: string) => void missing.push(submission) };
  const result = await audit(await bytesOf(writeArchive(recordsOf(source, EVERYTHING))), { reexecute: "all" });
  assert.ok(result.ok, JSON.stringify(result));
  assert.deepEqual([missing, result.audited.sources, result.audited.kept.length], [[lost], 11, 11]);
  assert.match(result.audited.remarks.join(), new RegExp(`source of submission ${lost} .* is missing`));

  const zip = path.join(directory, "submissions.zip");
  await exportSubmissions(source, zip);
  const unpacked = await unpackPackageZip(zip, path.join(directory, "submissions")).catch(() => undefined);
  assert.ok(unpacked !== undefined);
  const list = await readFile(path.join(unpacked, "submissions.csv"), "utf8");
  assert.match(list, new RegExp(`^\\(source missing\\),${lost},`, "m"));
  assert.equal(list.trim().split("\n").length, 13);
});

test("archive: a participant's node hands on no sources while the contest runs, and nothing while the board is frozen", async () => {
  const made = new ContestLogBuilder({ participants: 5, submissions: 2, perBlock: 2 });
  const frozen = new ContestLogBuilder({
    participants: 5,
    submissions: 2,
    perBlock: 2,
    manifest: { rules: { ...made.audit.ledger.basis.manifest.rules, freezeMs: 3_600_000 } },
  });
  const { durationMs, organizer } = made.audit.ledger.basis.manifest;
  const participant = [...made.audit.ledger.maps.members.keys()][0] ?? assert.fail();
  const exported = async (from: ContestLogBuilder, minute: number, reader: typeof organizer, sources: boolean) => {
    const kept = new MemoryStore();
    await kept.write(from.writes);
    const source = { store: kept, files, reader, at: MADE_STARTS_AT + minute * 60_000 };
    if (sources) await exportSubmissions(source, path.join(directory, "handed-on.zip"));
    await bytesOf(writeArchive(recordsOf(source, { sources, bundles: false })));
  };
  const end = durationMs / 60_000;
  await assert.rejects(exported(made, 10, participant, true), /the contest runs, .*--no-sources/);
  await exported(made, 10, participant, false);
  await exported(made, 10, organizer, true);
  await exported(made, end, participant, true);
  for (const minute of [end - 10, end + 10])
    await assert.rejects(exported(frozen, minute, participant, false), /the scoreboard is frozen/);
  await exported(frozen, end - 10, organizer, true);
});

function lying(lie: Partial<ConstructorParameters<typeof ContestLogBuilder>[0]>): () => ContestLogBuilder {
  return () => new ContestLogBuilder({ participants: 11, submissions: 4, perBlock: 2, ...lie });
}

test("audit: a leader that assigns tasks to the wrong cluster: its assignments are void, and it is excluded", () => {
  const { audit: found } = lying({ cluster: (wanted) => 1 - wanted })();
  const refused = found.voids.get("assignment: not-least-loaded") ?? 0;
  assert.ok(refused > 0);
  assert.deepEqual([...found.ledger.excluded], [found.ledger.central?.leader]);
  const waiting = [...found.ledger.submissions.values()].filter(({ phase }) => phase === "accepted");
  assert.equal(waiting.length, refused);
});

test("audit: protocol 6: a receipt from before its term, or from the future: found", () => {
  const manifest = { protocol: 6 };
  assert.throws(lying({ manifest, receiptAt: () => MADE_STARTS_AT - 120_000 }), /receipt-time/);
  assert.throws(lying({ manifest, receiptAt: (at) => at + 10_000 }), /receipt-time/);
});
