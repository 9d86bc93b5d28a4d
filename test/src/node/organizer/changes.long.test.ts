/** How a contest's folder differs from the contest that was created from it. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { CONTEST_SETTINGS, PROBLEM_SETTINGS } from "../../../../protocol/contest/settings/index.ts";
import { hashOf, type Manifest, openManifest, validateManifest } from "../../../../protocol/model/index.ts";
import { BundleFiles } from "../../../../src/node/bundles/index.ts";
import { fastSigner, fastVerifier } from "../../../../src/node/identity/index.ts";
import {
  changesSince,
  loadOrganized,
  moveSage,
  openContestSource,
  organize,
  type OrganizedContest,
} from "../../../../src/node/organizer/index.ts";
import { packSettings, readContest, unpackSettings } from "../../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { releasedSample } from "../../../support/released.ts";
import { PACKAGE, type Tree, writeTree } from "../../../support/trees.ts";

const YAML = "name: Spring\nduration: 5:00:00\nregistration: token\nproblems: [hello, bye]\n";

function inFolder(name: string, tree: Tree): Tree {
  return Object.fromEntries(Object.entries(tree).map(([file, content]) => [`${name}/${file}`, content]));
}

interface Made {
  readonly folder: string;
  readonly data: string;
  readonly organized: OrganizedContest;
  readonly manifest: Manifest;
}

async function made(context: TestContext, yaml = YAML, { overrides = { clusterSize: 3 } } = {}): Promise<Made> {
  const root = await temporaryDirectory(context);
  const other = { ...PACKAGE, "problem.yaml": String(PACKAGE["problem.yaml"]).replaceAll("4c2a1d04", "4c2a1d05") };
  const tree = {
    "contest.yaml": yaml,
    "lib/a.h": "\n",
    "hello/data/secret/final/1.in": "x\n",
    "hello/data/secret/final/1.ans": "x\n",
    ...inFolder("hello", PACKAGE),
    ...inFolder("bye", other),
  };
  const folder = await writeTree(path.join(root, "spring"), tree);
  const data = path.join(root, "data");
  await writeTree(data, {});
  const organized = await organize({
    dataDirectory: data,
    files: new BundleFiles(path.join(data, "bundles")),
    contest: await readContest(folder),
    signer: fastSigner(secretKeyFor("organizer")),
    profile: { hash: hashOf(new Uint8Array()), languages: ["python3", "cpp"] },
    deterministic: true,
    listen: ["/ip4/127.0.0.1/tcp/0"],
    announce: [],
    nowMs: 0,
    overrides,
  });
  const manifest = openManifest(fastVerifier, organized.contest, organized.manifest) ?? assert.fail();
  return { folder, data, organized, manifest };
}

async function changesOf({ folder, data, manifest }: Made, overrides = { clusterSize: 3 }): Promise<readonly string[]> {
  const { files = {}, folderNames, problemKeys } = (await loadOrganized(data)) ?? assert.fail();
  const contest = await readContest(folder);
  const compared = {
    dataDirectory: data,
    manifest,
    files,
    folderNames,
    problemKeys,
    contest,
    languages: ["python3", "cpp"],
    overrides,
  } as const;
  return (await changesSince(compared)).map(({ setting, before, after }) => `${setting}: ${before} → ${after}`);
}

test("changes: none right after it was made; then each with its old and its new value", async (t) => {
  const contest = await made(t);
  assert.deepEqual(await changesOf(contest), []);
  await writeTree(contest.folder, {
    "contest.yaml": YAML.replace("5:00:00", "4:30:00").replace(
      "bye]",
      "bye]\nlanguages: [cpp]\nstart_time: 2027-01-16T10:00:00Z",
    ),
    "hello/data/secret/1.ans": "hallo\n",
    // What no contestant and no judge gets is no change.
    "bye/notes.txt": "more notes\n",
  });
  assert.deepEqual(await changesOf(contest), [
    "start_time: not set → 2027-01-16T10:00:00Z",
    "duration: 5:00:00 → 4:30:00",
    "languages: cpp, python3 → cpp",
    "A hello: files: as sealed → changed",
  ]);
});

test("changes: a removed problem: only the list is reported, not each of its settings", async (t) => {
  const contest = await made(t);
  await writeTree(contest.folder, { "contest.yaml": YAML.replace("hello, bye", "bye") });
  assert.deepEqual(await changesOf(contest), ["problems: A hello, B bye → A bye"]);
});

const OTHER_NODE = fastSigner(secretKeyFor("other")).id;
/** Lines that change a setting, for the rows whose kind and example do not give one. */
const EDITS = {
  name: "name: Autumn",
  penalty: "penalty_time: 10",
  duration: "duration: 4h",
  end: "end_time: 4:00:00",
  freezeDuration: "scoreboard_freeze_duration: 1h",
  allowed: `registration: allow-list\nallow_list: [${OTHER_NODE}]`,
  languages: "languages: [cpp]",
  rules: "scoreboard_type: score",
  sages: `sages: [{id: ${OTHER_NODE}, addresses: [/ip4/127.0.0.1/tcp/9]}]`,
  problems: "problems: [hello, bye]",
  id: "id: autumn",
};

function editOf(name, { keys: [key], kind, example, default: usual }): string {
  if (name in EDITS) return EDITS[name];
  if (example !== undefined) return `${key}: ${example}`;
  if (kind.type === "boolean") return `${key}: ${!usual}`;
  if (kind.type === "integer") return `${key}: ${kind.max}`;
  if (kind.type === "duration") return `${key}: ${(2 * usual) / 1000}s`;
  if (kind.type === "choice") return `${key}: ${Object.keys(kind.choices).find((choice) => choice !== usual)}`;
  return assert.fail(`give the row ${name} an example, or a line in EDITS`);
}

test("changes: every row of the table: an edit is reported, unless the setting is not signed", async (t) => {
  const contest = await made(t, "name: Spring\n", { overrides: {} });
  assert.deepEqual(await changesOf(contest, {}), []);
  for (const [name, row] of Object.entries(CONTEST_SETTINGS)) {
    const yaml = name === "name" ? editOf(name, row) : `name: Spring\n${editOf(name, row)}`;
    await writeTree(contest.folder, { "contest.yaml": `${yaml}\n` });
    const keys = (await changesOf(contest, {})).map((line) => line.split(":")[0]);
    if (name === "class") assert.deepEqual(keys, ["evaluators"]);
    else if (name === "hideScoreboard") assert.deepEqual(keys, ["scoreboard_freeze_duration", "evaluators"]);
    else if (row.storedIn === "folder") assert.deepEqual(keys, [], name);
    else if (row.storedIn === "another setting") assert.equal(keys.length, 1, name);
    else assert.ok(keys.includes(row.keys[0]), `${name} is not among ${keys.join(", ")}`);
  }
});

test("changes: every key of a problem that is packed into it: an edit is reported", async (t) => {
  const contest = await made(t);
  const [{ name: title }] = (await readContest(contest.folder)).problems;
  const values = { time_factors: "{cpp: 2}", input_file: "in.txt", output_file: "out.txt", final_tests: "[final]" };
  for (const {
    keys: [key],
  } of PROBLEM_SETTINGS) {
    if (["id", "label", "color", "rgb", "ordinal"].includes(key)) continue;
    const value = values[key] ?? "5";
    await writeTree(contest.folder, { "contest.yaml": YAML.replace("[hello,", `[{id: hello, ${key}: ${value}},`) });
    const before = key === "name" ? title : "not set";
    assert.deepEqual(await changesOf(contest), [`A hello: ${key}: ${before} → ${value}`]);
  }
});

test("organize: every row that the manifest holds: it is signed, also at its maximum, and survives packing", async (t) => {
  for (const [name, row] of Object.entries(CONTEST_SETTINGS)) {
    if (typeof row.storedIn === "string" || name === "problems") continue;
    const max = row.kind.max ?? (row.kind.maxMs && `${row.kind.maxMs / 1000}s`);
    const yaml = `${max === undefined ? editOf(name, row) : `${row.keys[0]}: ${max}`}\n`;
    const contest = await made(t, yaml, { overrides: {} });
    assert.deepEqual(await changesOf(contest, {}), [], name);
    const packed = unpackSettings(JSON.parse(JSON.stringify(packSettings(await readContest(contest.folder)))));
    const compared = { manifest: contest.manifest, files: {}, languages: ["python3", "cpp"], overrides: {} };
    const changes = await changesSince({
      ...compared,
      dataDirectory: contest.data,
      contest: { ...packed, entries: contest.manifest.problems, keys: new Map() },
    });
    assert.deepEqual(
      changes.filter(({ setting }) => !setting.endsWith(": files")),
      [],
      name,
    );
  }
});

test("packing: the settings of the contest that 0.3.0 packed: packed again, they are the same", async () => {
  using sample = releasedSample("23db08c");
  const packed = path.join(sample.directory, "contest.packed");
  const {
    version: _,
    id: _id,
    problems: _problems,
    ...released
  } = JSON.parse(readFileSync(path.join(packed, "contest.json"), "utf8"));
  const opened = await openContestSource(packed, sample.directory);
  const packedAgain = JSON.parse(JSON.stringify(packSettings(opened.contest)));
  assert.deepEqual(packedAgain, {
    ...released,
    network: { evaluators: "all", registration: "open", ...released.network },
  });
});

test("organizer: a sage that was moved: where it listens, and what invites name, is kept", async (t) => {
  const { data, organized } = await made(t);
  const moved = await moveSage(data, organized, { listen: ["/ip4/127.0.0.1/tcp/0"], announce: undefined });
  assert.notDeepEqual(moved.listen, organized.listen);
  assert.deepEqual(moved.addresses, moved.listen);
  const named = await moveSage(data, moved, { listen: undefined, announce: ["/dns4/example.org/tcp/9"] });
  assert.deepEqual([named.listen, named.addresses], [moved.listen, ["/dns4/example.org/tcp/9"]]);
  const loaded = await loadOrganized(data);
  assert.deepEqual([loaded?.addresses, loaded?.contest], [named.addresses, organized.contest]);
});

test("organize: a freeze or a window of 0: the contest has none", async (context) => {
  const { manifest } = await made(context, `${YAML}scoreboard_freeze_duration: 0\nindividual_window: 0:00:00\n`);
  assert.deepEqual([manifest.rules.freezeMs, manifest.windowMs, manifest.evaluators], [null, undefined, "solvers"]);
});

test("organize: an individual window: it implies secret tests, and refuses another level", async (context) => {
  const { manifest } = await made(context, `${YAML}individual_window: 90m\n`);
  assert.deepEqual([manifest.windowMs, manifest.evaluators], [5_400_000, "organizers"]);
  await assert.rejects(
    made(context, `${YAML}individual_window: 90m\nevaluators: all\n`),
    /needs "evaluators: organizers"/,
  );
});

test("checked_runs: only a manifest of protocol 4 may have it, and only if it is off", async (t) => {
  const { manifest } = await made(t);
  assert.equal("checkedRuns" in manifest, false);
  assert.equal(validateManifest({ ...manifest, checkedRuns: false }), undefined);
  const older = { ...manifest, protocol: 3, recoveryKey: undefined };
  assert.equal(validateManifest(older), undefined);
  assert.match(validateManifest({ ...older, checkedRuns: false }), /needs version 4/);
});
