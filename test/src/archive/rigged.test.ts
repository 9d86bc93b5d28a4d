/** `dikast audit` on archives that a dishonest organizer has signed. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { readPackage } from "../../../problems/packages/index.ts";
import { signedBoardOf } from "../../../protocol/contest/index.ts";
import { boardHashOf } from "../../../protocol/ledger/administration/orders.ts";
import { nextFindings } from "../../../protocol/ledger/facts/finalizing.ts";
import { receiptOf } from "../../../protocol/ledger/receipts.ts";
import { codec, encodeMessage, signMessage } from "../../../protocol/model/index.ts";
import { VOUCHER_KIND, voucherShape } from "../../../protocol/model/messages/voucher.ts";
import { FakeSandbox } from "../../../sandbox/fake/index.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { auditDirectory } from "../../../src/archive/index.ts";
import { withOwnReceipts } from "../../../src/guest-client/receipts.ts";
import { audit as auditInLibrary } from "../../../src/library/audit.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { packProblem, PROBLEM_FILE } from "../../../src/node/packing/index.ts";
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

test("audit: a wrong answer is finalized as accepted: it is run again without being asked, and fails", async () => {
  const file = await exported(finalizedAs("WA", "AC"));
  const { code, stdout } = await audit(file);
  assert.equal(code, 3);
  assert.match(
    stdout,
    /false: team 0, A, \w{8}: has another verdict \(WA → AC\); .* disproves it; same rank after all changes; signed by/,
  );
  assert.match(stdout, /changed ranks:\n {2}team 1 1 → 2\n.*the results fail the audit/s);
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
  const copies = [{ receipt: voucherBy("made sage") }];
  const checked = (...receipts) =>
    withOwnReceipts({ check: { receipts, differences: [], others: 0 }, evidence: [] }, copies).check;
  const counted = { submission: DROPPED.id, counts: true, at: DROPPED.at };
  assert.deepEqual(checked(counted), { receipts: [counted], differences: [], others: 0 });
  assert.deepEqual(checked().receipts, [{ submission: DROPPED.id, counts: false }]);
  assert.equal(checked({ ...counted, at: DROPPED.at + 60_000 }).differences[0].type, "moved");
});
