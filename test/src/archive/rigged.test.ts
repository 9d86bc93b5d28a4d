/** `dikast audit` on archives that a dishonest organizer has signed. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { readPackage } from "../../../problems/packages/index.ts";
import { checkText, packed, signedBoardOf, unpacked } from "../../../protocol/contest/index.ts";
import { boardHashOf } from "../../../protocol/ledger/administration/orders.ts";
import { nextFindings } from "../../../protocol/ledger/facts/finalizing.ts";
import { receiptOf } from "../../../protocol/ledger/receipts.ts";
import { codec, encodeMessage, signMessage } from "../../../protocol/model/index.ts";
import { VOUCHER_KIND, voucherShape } from "../../../protocol/model/messages/voucher.ts";
import { FakeSandbox } from "../../../sandbox/fake/index.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { auditDirectory } from "../../../src/archive/index.ts";
import { withOwnReceipts } from "../../../src/guest-client/receipts.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { audit as auditInLibrary } from "../../../src/library/audit.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { packProblem, PROBLEM_FILE } from "../../../src/node/packing/index.ts";
import { publishArchive } from "../../../src/site/index.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { run } from "../../support/in-process.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { signerNamed } from "../../support/signers.ts";
import { PACKAGE, writeTree } from "../../support/trees.ts";
import { archiveOf, recordsIn, storeOf } from "./archives.ts";

const { directory, cleanUp } = await auditDirectory();
after(cleanUp);
const files = new BundleFiles(path.join(directory, "bundles"));
const key = secretKeyFor("statement");
const folder = await writeTree(path.join(directory, "hello"), PACKAGE);
const extra = { [PROBLEM_FILE]: Buffer.from(JSON.stringify((await readPackage(folder)).problem)) };
const { openBundle, sealedBundle, contentHash } = await packProblem(
  { id: "hello", name: "Hello", directory: folder, key, extra },
  files,
);
let serial = 0;

/** Every program prints nothing, so its true verdict is WA. */
const contestWith = (verdict, options = {}) =>
  new ContestLogBuilder({
    participants: 5,
    submissions: 1,
    perBlock: 1,
    problems: [{ key, entry: plainProblem("hello", { openBundle, sealedBundle, package: contentHash }) }],
    manifest: { judgeProfile: new FakeSandbox().profile.hash },
    verdict: () => verdict,
    ...options,
  });

function saved(content) {
  const file = path.join(directory, `file-${(serial += 1)}`);
  writeFileSync(file, content);
  return file;
}

const exported = async (made, parts = { bundles: true }) =>
  saved(await archiveOf(await recordsIn(storeOf(made), { files }, parts)));
const audit = async (...args) => await run("audit", "--sandbox", "fake", ...args);

function finalizedAs(certified, final) {
  const made = contestWith(certified);
  const { ledger } = contestWith(final).audit;
  made.finalize(boardHashOf(signedBoardOf(ledger.standings)), () => nextFindings(ledger, ledger.facts));
  return made;
}

test("audit: a team is disqualified: it is named, but not called a liar", async () => {
  const made = contestWith("WA");
  const [{ submitter }] = made.audit.ledger.submissions.values();
  made.order({ type: "disqualify", node: submitter, out: true, reason: "copied" });
  made.finalize();
  const { code, stdout } = await audit(await exported(made));
  assert.equal(code, 0, stdout);
  assert.match(stdout, /: disqualified/);
  assert.doesNotMatch(stdout, /have lied/);
});

test("audit: a wrong answer is finalized as accepted: it is run again without being asked, and fails", async () => {
  const file = await exported(finalizedAs("WA", "AC"));
  const { code, stdout } = await audit(file);
  assert.equal(code, 3);
  assert.match(
    stdout,
    /false: team 0, A, \w{8}: has another verdict \(WA → AC\); .* disproves it; same rank after all changes; signed by/,
  );
  assert.match(stdout, /changed ranks:\n {2}team 1: 1 → 2\n.*the results fail the audit/s);
  assert.partialDeepStrictEqual((await audit(file, "--json", "--reexecute", "all")).lines, [
    { ok: false, fault: { code: "results" }, differences: [{ status: "false" }] },
    { certified: "AC 1000000", found: "WA 0" },
  ]);
  assert.partialDeepStrictEqual(await auditInLibrary(file), { ok: false, code: "results" });
});

test("audit: the final verdict is the true one: a run proves it, and without the tests it stays unexplained", async () => {
  const made = finalizedAs("AC", "WA");
  const proved = await audit(await exported(made), "--json", "--reexecute", "all");
  assert.partialDeepStrictEqual(proved, { code: 0, lines: [{ ok: true, differences: [{ status: "proved" }] }] });
  const { code, stdout } = await audit(await exported(made, { bundles: false }), "--reexecute", "all");
  assert.equal(code, 3);
  assert.match(stdout, /unexplained: team 0.*could not verify 1 differing verdict: the archive lacks/s);
});

test("audit: a signed decision is listed on one line, and passes", async () => {
  const made = contestWith("AC");
  made.order({ type: "dismiss", submission: [...made.audit.ledger.submissions.keys()][0], reason: "a\ncopy" });
  made.finalize();
  const { code, stdout } = await audit(await exported(made));
  assert.equal(code, 0);
  assert.match(stdout, /decided: team 0, A, \w{8}: dismissed .*"a.copy"/);
});

test("audit: the results lack a late decision that changes a rank: they are incomplete, but nothing fails", async () => {
  const made = contestWith("AC", { submissions: 2 });
  const { ledger } = made.audit;
  made.finalize();
  const [first] = ledger.submissions.keys();
  made.order({ type: "dismiss", submission: first, reason: "" });
  const file = await exported(made);
  const { code, stdout } = await audit(file);
  assert.deepEqual([code, /the results are incomplete/.test(stdout), /is valid/.test(stdout)], [0, true, false]);
  assert.partialDeepStrictEqual(await auditInLibrary(file), { ok: true, incomplete: true });
  assert.partialDeepStrictEqual((await audit(file, "--json")).lines, [{ ok: true, incomplete: true }]);
});

test("website: a team has solved a problem in extra time, and was sanctioned: that counts, without a name or reason", async () => {
  const made = contestWith("AC");
  const [{ submitter: node }] = made.audit.ledger.submissions.values();
  made.order({ type: "extra-time", node, extraMs: 600_000, reason: "dyslexia" });
  made.order({ type: "extend", byMs: -1, durationMs: 1 });
  made.order({ type: "adjust", node, pointsMicros: 0, penaltyMinutes: 5, reason: "a phone" });
  made.finalize();
  const choices = { isAnonymous: false, sources: "none", now: 2e12 };
  const { record } = await publishArchive(await exported(made), path.join(directory, "site"), choices);
  assert.doesNotMatch(JSON.stringify(record), /dyslexia|a phone/);
  const extraTime = record.check.differences.find(({ type }) => type === "extra-time");
  assert.doesNotMatch(JSON.stringify([extraTime, record.rules.extraMs]), new RegExp(`${node}|team 0`));
  assert.partialDeepStrictEqual(unpacked(packed(record)), [{ submitter: node, afterEnd: true }]);
});

const TRUE = contestWith("AC", { submissions: 2, finalize: true });
const REWRITTEN = contestWith("AC", { finalize: true });
const DROPPED = [...TRUE.audit.ledger.submissions.values()][1];

function voucherBy(name) {
  const about = { guest: DROPPED.submitter, displayName: "Ann", at: DROPPED.at, startedAt: null };
  const body = codec.encode(voucherShape, { ...about, submission: receiptOf(DROPPED, undefined) });
  return Buffer.from(encodeMessage(signMessage(signerNamed(name), TRUE.contest, VOUCHER_KIND, body))).toString(
    "base64",
  );
}

test("audit: a rewritten log is valid on its own, and a contestant's archive exposes it", async () => {
  const [published, own] = [await exported(REWRITTEN), await exported(TRUE, { sources: false })];
  assert.equal((await audit(published)).code, 0);
  const { code, stdout } = await audit(published, "--against", own);
  assert.equal(code, 3);
  assert.match(stdout, /second version of the final results.*team 1, \w{8}: it has a receipt, but is not in the/s);
  const earlier = await exported(contestWith("AC"));
  for (const [one, other] of [
    [own, own],
    [own, earlier],
    [earlier, own],
  ]) {
    const agreed = await audit(one, "--against", other);
    assert.equal(agreed.code, 0);
    assert.equal(/ends earlier\n.*practice continued after the export/.test(agreed.stdout), one === earlier);
  }
});

test("audit: a browser's receipts expose it too, however they were saved, and forged ones are refused", async () => {
  const published = await exported(REWRITTEN);
  const receipts = saved(Buffer.from(`\ufeff${voucherBy("made sage")}\r\n`, "utf16le"));
  assert.partialDeepStrictEqual(await audit(published, "--against", receipts, "--json"), {
    code: 3,
    lines: [{ against: { contradictions: [{ type: "dropped-receipt", submission: DROPPED.id }] } }],
  });
  assert.equal((await audit(await exported(TRUE), "--against", receipts)).code, 0);
  for (const content of [voucherBy("a sore loser"), "not receipts", ""]) {
    const { code, stderr } = await audit(published, "--against", saved(content));
    assert.deepEqual([code, /cannot be used/.test(stderr)], [2, true]);
  }
});

test("guest: the host's results lack or delay a submission that the browser has a receipt for: it says so", () => {
  const kept = new Map();
  const storage = {
    getItem: (name) => kept.get(name) ?? null,
    setItem: (name, text) => kept.set(name, text),
    removeItem: (name) => kept.delete(name),
    names: () => [...kept.keys()],
  };
  const store = new GuestStore(storage, TRUE.contest);
  const checked = (...receipts) => {
    const check = { receipts, differences: [], unexplained: 0, endsAt: DROPPED.at + 1000 };
    const reply = withOwnReceipts({ check, evidence: [] }, store, [{ id: "hello", label: "A" }]);
    return checkText(reply.check, undefined, "host");
  };
  const keep = (id, sentAt) =>
    store.keep({ id, message: "", view: { submission: id, problem: "hello", sentAt, refusal: null } });
  keep(DROPPED.id, DROPPED.at);
  keep("practice", DROPPED.at + 2000);
  assert.match(checked(), /^Your submission does not count\. A has not been delivered\./);
  store.received(DROPPED.id);
  const counted = { submission: DROPPED.id, counts: true, at: DROPPED.at };
  assert.equal(checked(counted), "The host checked the final results, and your submission counts.");
  assert.match(checked({ ...counted, at: DROPPED.at + 60_000 }), /^A counts 1 min later than you sent it\./);
  assert.match(checked(), /A is missing from the results/);

  // A signed receipt holds even if the host names an earlier end.
  store.copies.addVoucher({ submission: DROPPED.id, receipt: voucherBy("made sage") });
  const { check } = withOwnReceipts({ check: { receipts: [], endsAt: 0 }, evidence: [] }, store, []);
  assert.partialDeepStrictEqual(check.receipts, [{ submission: DROPPED.id, counts: false }]);
});
