/** What a running node says about damage, and how it checks the problems that it has unpacked. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { rmSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { DamageReport, FINDINGS_FILE, REPAIR_ADVICE } from "../../../../src/node/runtime/damage.ts";
import { inspectUnpacked, noteChecksum } from "../../../../src/node/runtime/unpacked-checksum.ts";
import { bytesBelow, readProblem } from "../../../../src/node/runtime/unpacked-problem.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeFolder } from "../../../support/folders.ts";

const finding = (outcome, more = {}) => ({ file: outcome, problem: "is damaged", outcome, ...more });

async function reportOf(t, findings, { repair = null, live = null } = {}) {
  const directory = await temporaryDirectory(t);
  if (findings.length > 0) FINDINGS_FILE.writeSync(directory, findings);
  const onChange = t.mock.fn();
  const report = new DamageReport(directory, { status: () => ({ repair }), participant: { live } }, onChange);
  return { report, directory, changes: () => onChange.mock.callCount(), stored: () => FINDINGS_FILE.read(directory) };
}

test("damage report: each outcome has its sentence, and dismissing leaves nothing to report", async (t) => {
  const { report, directory, stored, changes } = await reportOf(
    t,
    ["repaired", "from-backup", "fetching", "records-lost", "lost"].map((outcome) => finding(outcome)),
  );
  const { findings, ...view } = report.view();
  assert.deepEqual(findings, [
    "repaired is damaged; it was repaired, and nothing is lost",
    "from-backup is damaged; it was restored from the backup",
    "fetching is damaged; it holds a problem or a language, which this node cannot judge with until another node or a backup supplies it",
    "records-lost is damaged; recent submissions, registrations or roster changes that no other machine had may be lost",
    "lost is damaged; there is no other copy, so what it held must be entered again",
  ]);
  assert.deepEqual(view, { isRepairing: true, missing: null, advice: null, keptIn: path.join(directory, "damaged") });
  report.dismiss();
  assert.deepEqual([report.view(), stored(), changes()], [null, [], 1]);
});

const NOON = new Date(2026, 0, 2, 12).getTime();

for (const [repair, missing] of [
  [
    { blocks: 3, blocksBefore: 5, completeUntil: NOON },
    "this node has only 3 of the 5 blocks of the contest log, so submissions and results after 2026-01-02 12:00:00 are missing",
  ],
  [
    { blocks: 0, blocksBefore: 5, completeUntil: null, isStuck: true },
    "this node has only 0 of the 5 blocks of the contest log, so submissions and results are missing",
  ],
  [{ blocks: 5, blocksBefore: 5, completeUntil: NOON }, "this node may lack what happened after 2026-01-02 12:00:00"],
  [{ blocks: -1, blocksBefore: null, completeUntil: null }, "this node may lack what happened so far"],
] as const) {
  test(`damage report: ${missing}`, async (t) => {
    const view = (await reportOf(t, [], { repair: { ...repair, isIncomplete: true } })).report.view();
    assert.deepEqual(
      [view.isRepairing, view.missing, view.advice],
      [true, missing, repair.isStuck ? REPAIR_ADVICE : null],
    );
    assert.equal((await reportOf(t, [], { repair })).report.view(), null);
  });
}

test("damage report: missing sources are mentioned only after records were lost", async (t) => {
  const rest = "is missing; verdicts still count, but rejudging needs the source";
  for (const [outcome, size, expected] of [
    ["records-lost", 1, [`the source code of 1 submission ${rest}`]],
    ["records-lost", 2, [`the source code of 2 submissions ${rest}`]],
    ["records-lost", 0, []],
    ["lost", 2, []],
  ] as const) {
    const view = (
      await reportOf(t, [finding("repaired"), finding(outcome)], { live: { uncollected: { size } } })
    ).report.view();
    assert.deepEqual([view.findings.slice(2), view.isRepairing], [expected, false]);
  }
});

test("damage report: a bundle that arrives is repaired, and after a stop nothing is written", async (t) => {
  const findings = [
    finding("fetching", { bundle: "a" }),
    finding("fetching", { bundle: "b" }),
    finding("fetching"),
    finding("from-backup", { bundle: "c" }),
  ];
  const { report, stored, changes } = await reportOf(t, findings);
  const asked = [];
  await report.fetchBundles(async (bundle) => asked.push(bundle) === 1);
  report.stop();
  report.dismiss();
  assert.deepEqual(
    [asked, stored(), changes()],
    [["a", "b"], findings.with(0, { ...findings[0], outcome: "repaired" }), 1],
  );
});

const submission = (problem, voters, index) => ({
  id: `${index}`.padEnd(64, "0"),
  problem,
  verdict: voters && { voters },
});

test("damage report: new damage replaces the finding about its file, and names up to 20 verdicts that this node signed", async (t) => {
  const all = [
    ...Array.from({ length: 21 }, (_, index) => submission("many", ["self"], index)),
    submission("one", ["self"], 7),
    submission("one", ["other"], 8),
    submission("none", null, 9),
  ];
  const { report, stored } = await reportOf(t, [finding("repaired", { bundle: "a" })], {
    live: { ledger: { submissions: all } },
  });
  report.report({ type: "bundle", bundle: "a" }, "self");
  for (const [bundle, problem, mayHaveBeenUsed] of [
    ["b", "one", false],
    ["c", "none", true],
    ["d", "many", true],
    ["e", "one", true],
    ["e", "one", false],
  ])
    report.report({ type: "tests", bundle, problem, mayHaveBeenUsed }, "self");
  const [bundle, unused, unsigned, many, one, ...more] = stored();
  assert.deepEqual(bundle, {
    file: "bundles/a.bundle",
    problem: "is damaged or missing",
    outcome: "fetching",
    bundle: "a",
  });
  assert.deepEqual(
    [unused, unsigned.doubt, more],
    [
      { file: "problems/b", problem: "had a damaged or missing file of the problem one", outcome: "repaired" },
      undefined,
      [],
    ],
  );
  assert.match(many.doubt, /verdicts of (\d{8}, ){19}\d{8} and 1 more; /);
  assert.equal(
    one.doubt,
    "it was repaired, but an earlier version of dikast may have used it for the verdicts of 70000000; the organizer should run `dikast rejudge --problem one`",
  );
});

test("unpacked problems: a folder is intact, damaged or outdated by the record in it, of this release or of 0.5.0", async () => {
  await using folder = await writeFolder({ b: "B", a: "A", ".dikast/checksum": "" });
  const { directory } = folder;
  const write = (name, text) => writeFileSync(path.join(directory, name), text);
  const inspectWith = (record) => write(".dikast/checksum", record) ?? inspectUnpacked(directory);
  const older = hash("sha256", "\0a\0A\0b\0B");
  for (const record of ["", "files {", "files []", "other {}", `${older}0`, older])
    assert.deepEqual(await inspectWith(record), { state: "outdated" }, record);
  assert.deepEqual(await inspectWith("0".repeat(64)), { state: "damaged", mayHaveBeenUsed: true });
  const checksums = noteChecksum(
    directory,
    ["a", "b"].map((name) => ({ path: name, sha256: hash("sha256", name.toUpperCase(), "buffer") })),
  );
  write(".DS_Store", "");
  assert.deepEqual(await inspectUnpacked(directory), { state: "intact", checksums });
  for (const damage of [() => write("b", "b"), () => rmSync(path.join(directory, "b"))])
    assert.deepEqual(await (damage() ?? inspectUnpacked(directory)), { state: "damaged", mayHaveBeenUsed: false });
});

test("unpacked problems: their size counts every file, and a description above 16 MiB is not read", async () => {
  await using folder = await writeFolder({ "data/1.in": "123", ".dikast/problem.json": '{"id":"p"}' });
  assert.deepEqual([await bytesBelow(folder.directory), readProblem(folder.directory, "p")], [13, { id: "p" }]);
  truncateSync(path.join(folder.directory, ".dikast/problem.json"), 16 * 2 ** 20 + 1);
  assert.throws(() => readProblem(folder.directory, "p"), { message: "p: its description is too large" });
});
