/** Contests side by side in one data directory: places, choices, and what earlier versions stored. */
import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { StartupFiles } from "../../../../src/host/startup-files.ts";
import { type ContestId, hashOf } from "../../../../protocol/model/index.ts";
import {
  contestsIn,
  contestsNamed,
  freePlace,
  type Membership,
  membershipIn,
  placeOfContest,
  rootOf,
  saveMembership,
} from "../../../../src/node/config/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

function contest(name: string, usedAt: number): Membership {
  const id = hashOf(new TextEncoder().encode(name)) as ContestId;
  return { role: "participant", contest: id, sages: [], token: null, name, displayName: "Ada", usedAt, source: null };
}

const [SPRING, AUTUMN, WINTER] = [contest("Spring", 1), contest("Autumn", 3), contest("Winter", 2)];

test("contests: the first is in the directory itself, each further one has its own place; the last used comes first", async (t) => {
  const root = await temporaryDirectory(t);
  assert.equal(placeOfContest(root, SPRING.contest), root);
  for (const each of [SPRING, AUTUMN, WINTER]) {
    const place = placeOfContest(root, each.contest);
    await mkdir(place, { recursive: true });
    await saveMembership(place, each);
    assert.equal(placeOfContest(root, each.contest), place, "it is found again");
  }
  const found = contestsIn(root);
  assert.deepEqual(
    found.map(({ name }) => name),
    ["Autumn", "Winter", "Spring"],
  );
  assert.deepEqual(
    found.map(({ directory }) => path.dirname(directory) === path.join(root, "contests")),
    [true, true, false],
  );
  const named = (text: string): readonly (string | null | undefined)[] =>
    contestsNamed(root, text).map(({ name }) => name);
  assert.deepEqual(named("autumn"), ["Autumn"]);
  assert.deepEqual(named((WINTER.contest as string).slice(0, 8)), ["Winter"]);
  assert.deepEqual([named("Summer"), named((WINTER.contest as string).slice(0, 2))], [[], []]);
  // a user who names a place means its directory, which has the key.
  await writeFile(path.join(root, "key"), "");
  assert.equal(rootOf(found[0]?.directory ?? ""), root);
  assert.equal(rootOf(root), root);
});

test("contests: a sage's further contest is named after its folder, and never takes another one's place", async (t) => {
  const root = await temporaryDirectory(t);
  assert.equal(freePlace(root, "spring"), root);
  await saveMembership(root, SPRING);
  const first = freePlace(root, "../Herbst 2026!");
  assert.equal(path.relative(root, first), path.join("contests", "herbst-2026"));
  await mkdir(first, { recursive: true });
  assert.equal(path.relative(root, freePlace(root, "Herbst 2026")), path.join("contests", "herbst-2026-2"));
});

test("contests: damaged or meaningless files are not listed as contests", async (t) => {
  const root = await temporaryDirectory(t);
  const bad = [
    "",
    "{",
    "[]",
    '{"role":"king"}',
    JSON.stringify({ ...SPRING, contest: "../.." }),
    JSON.stringify({ ...SPRING, sages: [1] }),
  ];
  for (const text of bad) {
    await writeFile(path.join(root, "membership.json"), text);
    assert.equal(membershipIn(root), undefined, text);
    assert.deepEqual(contestsIn(root), []);
  }
  // As the first released version wrote it.
  const { role, contest: id, sages, token } = SPRING;
  await writeFile(path.join(root, "membership.json"), JSON.stringify({ role, contest: id, sages, token }));
  assert.equal(membershipIn(root)?.contest, SPRING.contest);
});

test("traces: what a node made goes away again; what was there, or is its owner's, stays", async (t) => {
  const above = await temporaryDirectory(t);
  const fresh = path.join(above, "a", "b");
  const traces = await StartupFiles.in(fresh);
  await mkdir(path.join(fresh, "store"));
  await writeFile(path.join(fresh, "key"), "");
  await traces.remove();
  await traces.removeFolders();
  assert.deepEqual(await readdir(above), []);

  const used = path.join(above, "used");
  await mkdir(used);
  await writeFile(path.join(used, "key"), "from before");
  const again = await StartupFiles.in(used);
  for (const name of ["notes.txt", "membership.json"]) await writeFile(path.join(used, name), "");
  await again.remove();
  await again.removeFolders();
  assert.deepEqual((await readdir(used)).sort(), ["key", "notes.txt"]);
});
