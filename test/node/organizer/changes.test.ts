/** How a contest's folder differs from the contest that was created from it. */
import assert from "node:assert/strict";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { hashOf, type Manifest, openManifest } from "../../../src/model/index.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { fastSigner, fastVerifier } from "../../../src/node/identity/index.ts";
import {
  changesSince,
  loadOrganized,
  moveSage,
  organize,
  type OrganizedContest,
} from "../../../src/node/organizer/index.ts";
import { readContest } from "../../../src/packages/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { PACKAGE, type Tree, writeTree } from "../../support/trees.ts";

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

async function made(context: TestContext, more = ""): Promise<Made> {
  const root = await temporaryDirectory(context);
  const other = { ...PACKAGE, "problem.yaml": String(PACKAGE["problem.yaml"]).replaceAll("4c2a1d04", "4c2a1d05") };
  const tree = { "contest.yaml": YAML + more, ...inFolder("hello", PACKAGE), ...inFolder("bye", other) };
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
    overrides: { clusterSize: 3 },
  });
  const manifest = openManifest(fastVerifier, organized.contest, organized.manifest) ?? assert.fail();
  return { folder, data, organized, manifest };
}

async function changesOf({ folder, data, manifest }: Made): Promise<readonly string[]> {
  const { files = {} } = (await loadOrganized(data)) ?? assert.fail();
  const contest = await readContest(folder);
  const compared = { manifest, files, contest, languages: ["python3", "cpp"], overrides: { clusterSize: 3 } } as const;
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

test("changes: a problem less: the list is told, not every setting of it", async (t) => {
  const contest = await made(t);
  await writeTree(contest.folder, { "contest.yaml": YAML.replace("hello, bye", "bye") });
  assert.deepEqual(await changesOf(contest), ["problems: A hello, B bye → A bye"]);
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
  const { manifest } = await made(context, "scoreboard_freeze_duration: 0\nindividual_window: 0:00:00\n");
  assert.deepEqual([manifest.rules.freezeMs, manifest.windowMs, manifest.evaluators], [null, undefined, "all"]);
});

test("organize: an individual window: it implies secret tests, and refuses another level", async (context) => {
  const { manifest } = await made(context, "individual_window: 90m\n");
  assert.deepEqual([manifest.windowMs, manifest.evaluators], [5_400_000, "organizers"]);
  await assert.rejects(made(context, "individual_window: 90m\nevaluators: all\n"), /needs "evaluators: organizers"/);
});
