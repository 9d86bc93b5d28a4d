/** A node's store as an archive, submissions, an event feed, a contest package and earlier states. */
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { readZip, SUBMISSION_ZIP } from "../../../problems/packages/archive/index.ts";
import { codec, committed, encodeBody, encodeMessage, fromHex, STORED } from "../../../protocol/model/index.ts";
import { resultOf } from "../../../src/archive/files.ts";
import {
  exportArchive,
  exportContestPackage,
  exportFeed,
  exportSubmissions,
  pastIn,
  storedSource,
} from "../../../src/archive/index.ts";
import { ContestLogBuilder, MADE_STARTS_AT } from "../../support/contest-maker.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { archiveOf, recordsIn, storeOf } from "./archives.ts";

const HOUR_MS = 3_600_000;
const made = new ContestLogBuilder({ participants: 5, submissions: 0, perBlock: 2 });
made.pass(150_000);
made.submit(2);
made.finalize();
made.submit(1);
const { ledger } = made.audit;
const ids = [...ledger.submissions.keys()];
const [PARTICIPANT] = ledger.maps.members.keys();
const { organizer, rules } = ledger.basis.manifest;
const LOG = made.writes.filter(({ key }) => key.startsWith(STORED.log));
const [FIRST, SECOND] = LOG.map(({ value }) => codec.decode(committed, value, 1e6));

/** It is in its freeze, has shared ranks, and one of its teams is in a division. */
const frozen = new ContestLogBuilder({
  participants: 5,
  submissions: 0,
  perBlock: 1,
  manifest: { rules: { ...rules, freezeMs: HOUR_MS, sharedRanks: true } },
});
frozen.order({ type: "teams", teams: [{ id: PARTICIPANT, revision: 1, displayName: "team 0", division: "Juniors" }] });
frozen.pass(4.5 * HOUR_MS);
frozen.submit(1);

const fileIn = async (t) => path.join(await temporaryDirectory(t), "export");
const textOf = (bytes) => new TextDecoder().decode(bytes);

test("exporting: a block that is stored twice is exported once, and the caller learns how old the results are", async () => {
  const overlapping = codec.encode(committed, { ...SECOND, blocks: [...FIRST.blocks, ...SECOND.blocks] });
  const ages = [];
  const store = storeOf(made, { [`${LOG[0].key}+`]: LOG[0].value, [LOG[1].key]: overlapping });
  assert.deepEqual(await recordsIn(store, { onAge: (age) => ages.push(age.final) }), await recordsIn(storeOf(made)));
  assert.deepEqual(ages, [true]);
});

for (const [what, changes, message] of [
  ["no manifest", { [STORED.manifest]: undefined }, "this node does not have the contest's member list yet"],
  ["no member list", { [STORED.roster]: undefined }, "this node does not have the contest's member list yet"],
  ["a damaged manifest", { [STORED.manifest]: Uint8Array.of(0) }, "the stored member list is damaged"],
  [
    "a block for a manifest",
    { [STORED.manifest]: encodeMessage(FIRST.blocks[0]) },
    "the stored member list is damaged",
  ],
  ["a damaged group of blocks", { [LOG[1].key]: Uint8Array.of(0) }, "the stored log is damaged"],
  [
    "a damaged block",
    { [LOG[0].key]: codec.encode(committed, { ...FIRST, blocks: [{ ...FIRST.blocks[0], body: Uint8Array.of(0) }] }) },
    "the stored log is damaged",
  ],
  ["a gap in the log", { [LOG[1].key]: undefined }, /^the stored log is invalid at block \d: \w/],
] as const) {
  test(`exporting: a store with ${what} is refused, and leaves the earlier file as it was`, async (t) => {
    const file = await fileIn(t);
    writeFileSync(file, "earlier");
    const source = { store: storeOf(made, changes) };
    const refusal = { code: "DIKAST_ARCHIVE_INCOMPLETE", message };
    await assert.rejects(exportArchive(source, file, { sources: true, bundles: false }), refusal);
    await assert.rejects(exportSubmissions(source, file), refusal);
    assert.deepEqual([readdirSync(path.dirname(file)), readFileSync(file, "utf8")], [["export"], "earlier"]);
  });
}

test("exporting: a participant is told where to export instead, and an erased source is told from a lost one", async (t) => {
  await assert.rejects(
    exportSubmissions({ store: storeOf(frozen), reader: PARTICIPANT, at: frozen.at }, await fileIn(t)),
    {
      code: "DIKAST_ARCHIVE_REFUSED",
      message: /hidden verdicts; export from the organizer's node or a sage's \(--data-dir\), or see/,
    },
  );
  const store = storeOf(made, { [STORED.body + ids[0]]: new Uint8Array(), [STORED.body + ids[2]]: undefined });
  const missing = [];
  const source = { store, onMissing: (...args) => missing.push(args) };
  const records = await recordsIn(store, source);
  await exportSubmissions(source, await fileIn(t));
  assert.deepEqual([records.at(-3).payload, records.at(-1).payload], [fromHex(ids[0]), fromHex(ids[2])]);
  assert.deepEqual(missing, [
    [ids[0], true],
    [ids[2], false],
    [ids[0], true],
    [ids[2], false],
  ]);
  assert.deepEqual(await archiveOf(await recordsIn(store)), await archiveOf(records));
});

test("exporting submissions: each has a file under its problem and team, with its minute, verdict and extra files", async (t) => {
  const file = await fileIn(t);
  const companions = [{ filename: "util.py", source: Uint8Array.of(120) }];
  const body = {
    problem: "sum",
    language: "python3",
    filename: "b.py",
    source: Uint8Array.of(98),
    companions,
    nonce: new Uint8Array(16),
    at: 1,
  };
  const stored = encodeMessage({ ...FIRST.blocks[0], kind: "submission", body: encodeBody("submission", body) });
  const store = storeOf(made, { [STORED.body + ids[1]]: stored });
  const bytes = await exportSubmissions({ store }, file, (team, logged) => (team === PARTICIPANT ? "Ann" : logged));
  const files = await readZip(readFileSync(file), SUBMISSION_ZIP);
  const [first, second, third] = ids.map((id) => id.slice(0, 8));
  assert.deepEqual(
    [...files.keys()].map((name) => name.replace(/-\w{6}\//, "/")),
    [
      `A/Ann/0002m-AC-${first}-main.py`,
      `A/team_1/0002m-AC-${second}-b.py`,
      `A/team_1/0002m-AC-${second}-b.py.files/util.py`,
      `A/team_2/0300m-practice-AC-${third}-main.py`,
      "submissions.csv",
    ],
  );
  assert.deepEqual([[...files.values()].slice(1, 3).map(textOf), bytes], [["b", "x"], readFileSync(file).length]);
  assert.equal(await storedSource(store, "unknown"), undefined);
});

const resultWith = (problems, statement, override) =>
  resultOf({ rules: { type: "ioi" }, problems }, { problem: "sum", statement, override });

test("exporting submissions: an override without points keeps the score, and relative points are not listed", () => {
  const problem = { id: "sum", pointsMicros: 100e6, fullScoreMicros: 10e6 };
  const half = { verdict: "WA", scoreMicros: 5e6 };
  assert.deepEqual(resultWith([{ id: "other" }, problem], half, { verdict: "TLE", pointsMicros: null }), {
    verdict: "TLE",
    pointsMicros: 50e6,
  });
  assert.deepEqual(resultWith([problem], null, { verdict: "WA" }), { verdict: "WA", pointsMicros: 0 });
  for (const problems of [[], [{ ...problem, optimization: "max" }]])
    assert.deepEqual(resultWith(problems, half), { verdict: "WA" });
});

async function feedOf(t, log, source, division) {
  const file = await fileIn(t);
  const { bytes, ...summary } = await exportFeed({ store: storeOf(log), at: 0, ...source }, file, "2023-06", division);
  const text = readFileSync(file, "utf8");
  assert.equal(bytes, Buffer.byteLength(text));
  const events = text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  return { summary, dataOf: (wanted) => events.filter(({ type }) => type === wanted).map(({ data }) => data) };
}

const appearance = async () => ({ formalName: "The Final", problems: {}, organizations: [], groups: [] });

test("event feed: it has the finalized contest under its formal name, even if this machine's clock is behind", async (t) => {
  const { summary, dataOf } = await feedOf(t, made, { appearance });
  assert.deepEqual([summary, dataOf("contest")[0].formal_name], [{ frozen: false, finalized: true }, "The Final"]);
  assert.ok(dataOf("state").at(-1).ended);
});

test("event feed: a participant's lacks the frozen verdicts, and notes say how the resolver's order may differ", async (t) => {
  const ranks =
    "the Contest API cannot express shared ranks: the feed's awards are right, but the resolver's order may differ";
  const divisions = "the feed ranks the teams without a division; export the others with --division";
  for (const [reader, verdicts] of [
    [PARTICIPANT, 0],
    [organizer, 1],
    [undefined, 1],
  ]) {
    const { summary, dataOf } = await feedOf(t, frozen, { reader }, "juniors");
    assert.deepEqual(
      [summary, dataOf("judgements").length],
      [{ frozen: verdicts === 0, finalized: false, notes: [ranks] }, verdicts],
    );
  }
  assert.deepEqual((await feedOf(t, frozen, {})).summary.notes, [ranks, divisions]);
  await assert.rejects(feedOf(t, frozen, {}, "Seniors"), { code: "DIKAST_ARCHIVE_REFUSED", message: /Seniors/ });
});

const PACKAGE_OPTIONS = { version: "2023-06", programVersion: "1.2.3", costPerVirtualMs: 4 };

test("contest package: an organizer's has every endpoint, the feed and the sources that the node has", async (t) => {
  const directory = await fileIn(t);
  mkdirSync(directory);
  const source = { store: storeOf(made, { [STORED.body + ids[0]]: undefined }), reader: organizer, at: 0, appearance };
  assert.deepEqual(await exportContestPackage(source, directory, PACKAGE_OPTIONS), {
    frozen: false,
    finalized: true,
    sources: 1,
  });
  const read = (...names) => readFileSync(path.join(directory, ...names));
  const [api, contest, state, submissions, judgements] = ["api", "contest", "state", "submissions", "judgements"].map(
    (name) => JSON.parse(textOf(read(`${name}.json`))),
  );
  assert.deepEqual(
    [api.provider.version, contest.formal_name, judgements[0].max_run_time],
    ["1.2.3", "The Final", 0.25],
  );
  assert.deepEqual([submissions.map(({ files = [] }) => files.length), Boolean(state.ended)], [[0, 1], true]);
  const files = await readZip(read("submissions", "2", "files.zip"), SUBMISSION_ZIP);
  assert.equal(textOf(files.get("main.py")), "print(1)\n".repeat(20));
  assert.match(textOf(read("event-feed.ndjson")), /^(\{.*\}\n){10,}$/);
  await assert.rejects(exportContestPackage(source, directory, PACKAGE_OPTIONS), {
    code: "DIKAST_ARCHIVE_REFUSED",
    message: `${directory} is not empty; choose a new folder`,
  });
});

test("contest package: a participant's has no sources, and a failure leaves nothing behind", async (t) => {
  const directory = await fileIn(t);
  const source = { store: storeOf(frozen), at: 0 };
  const failing = { ...source, appearance: () => Promise.reject(new Error("unreadable")) };
  await assert.rejects(exportContestPackage(failing, directory, PACKAGE_OPTIONS), /unreadable/);
  assert.deepEqual(readdirSync(path.dirname(directory)), []);
  assert.deepEqual(await exportContestPackage({ ...source, reader: PARTICIPANT }, directory, PACKAGE_OPTIONS), {
    frozen: true,
    finalized: false,
    sources: 0,
  });
  assert.equal((await exportContestPackage(source, `${directory}-own`, PACKAGE_OPTIONS)).sources, 1);
});

test("earlier states: the log is folded up to a block, also past a repeated or unreadable group", async () => {
  const store = storeOf(made, { [`${LOG[0].key}+`]: LOG[0].value, [`${LOG[0].key}-`]: Uint8Array.of(0) });
  const states = await Promise.all([0, 1, 2, 3, LOG.length, LOG.length + 1].map((blocks) => pastIn(store, blocks)));
  assert.deepEqual(
    states.map((past) => past && [past.ledger.submissions.size, past.ledger.judged]),
    [[0, 0], [0, 0], [2, 0], [2, 2], [3, 3], undefined],
  );
  assert.deepEqual([states[4].head, states[1].ledger.blockAt], [made.audit.chain.committed.head.hash, MADE_STARTS_AT]);
  assert.equal(new Set(states.map((past) => past?.head)).size, states.length);
});

test("exporting submissions: the list has the team's division, and a late one without a verdict is pending", async (t) => {
  const listOf = async (store) => {
    const file = await fileIn(t);
    await exportSubmissions({ store }, file);
    return textOf((await readZip(readFileSync(file), SUBMISSION_ZIP)).get("submissions.csv"));
  };
  assert.match(await listOf(storeOf(frozen)), /,Juniors\b/);
  assert.match(await listOf(storeOf(made, { [LOG.at(-1).key]: undefined })), /,300,practice-pending\r\n$/);
});
