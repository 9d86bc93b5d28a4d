/** A zip of tests is a subfolder of the problem whose folder it is in. */
import { cp, readdir, realpath, rm } from "node:fs/promises";
import { basename, join, parse } from "node:path";
import { isClutter } from "../../../protocol/model/clutter.ts";
import { isSampleName, pairFiles } from "../../../protocol/model/test-file-names.ts";
import { move } from "../../../system/files/index.ts";
import { unpackPackageZip } from "../archive/index.ts";
import { isIrrelevant } from "../leftovers.ts";
import { SOURCE } from "./draft.ts";
import { type Format, formatOf } from "./formats.ts";
import { STATEMENT, testFilesIn, TESTS } from "./test-folders.ts";

/** Where these formats expect their tests. DMOJ's settings name their own archive. */
const TEST_FOLDERS: Partial<Record<Format["type"], RegExp>> = {
  package: /^(?:test)?data$/,
  polygon: /^tests$/,
  tps: /^tests$/,
  cms: /^(?:in|out)put$/,
};

/** Returns a copy of the folder in which its zips of tests are unpacked, or undefined if it has none. */
export async function withTestsUnpacked(
  folder: string,
  format: Format | undefined,
  newFolder: () => Promise<string>,
): Promise<string | undefined> {
  const unpacked: { readonly zip: string; readonly from: string; readonly to: string }[] = [];
  for (const [zip, to] of await zipsOfTests(folder, format)) {
    const from = await unpackPackageZip(join(folder, zip), await newFolder());
    if (format === undefined && (await isWholeProblem(from))) return undefined;
    // Unpacking enters a lone folder, but `secret` is a part of a package's tests.
    unpacked.push({ zip, from: basename(from) === "secret" ? join(from, "..") : from, to });
  }
  if (unpacked.length === 0) return undefined;
  const copy = join(await newFolder(), basename(await realpath(folder)));
  // The work folder may be a hidden one inside this folder.
  for (const name of (await readdir(folder)).filter((each) => !isClutter(each)))
    await cp(join(folder, name), join(copy, name), { recursive: true, verbatimSymlinks: true });
  for (const { zip, from, to } of unpacked) {
    await rm(join(copy, zip));
    await move(from, join(copy, to));
  }
  return (await formatOf(copy)) === undefined ? undefined : copy;
}

/** Each zip with the folder that it stands for. */
async function zipsOfTests(folder: string, format: Format | undefined): Promise<(readonly [string, string])[]> {
  const entries = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !isClutter(name));
  const names = entries.map(({ name }) => name);
  const zips = entries
    .filter((entry) => entry.isFile() && /\.zip$/i.test(entry.name))
    .map(({ name }) => [name, parse(name).name] as const)
    .filter(([, stem]) => !names.includes(stem));
  if (zips[0] === undefined) return [];
  if (format !== undefined && format.type !== "plain")
    return zips.filter(([, stem]) => TEST_FOLDERS[format.type]?.test(stem));
  // Beside hidden tests, a zip is a copy of them.
  if (pairFiles((await testFilesIn(folder)).paths).pairs.some(({ name }) => !isSampleName(name))) return [];
  const named = zips.filter(
    ([, stem]) => TESTS.test(stem) || isSampleName(stem.toLowerCase()) || /^(?:in|out)puts?$/i.test(stem),
  );
  const isProblem = names.some((name) => !isIrrelevant(name) && (SOURCE.test(name) || STATEMENT.test(name)));
  // Several zips with names of their own are problems, even beside a booklet.
  if (zips.length - named.length > (isProblem ? 1 : 0)) return [];
  // So is one such zip beside the folder of another problem.
  for (const entry of named.length === 0 ? entries : []) {
    const mayBeProblem = entry.isDirectory() && !isSampleName(entry.name.toLowerCase());
    if (mayBeProblem && (await formatOf(join(folder, entry.name))) !== undefined) return [];
  }
  // Hydro's settings come in the zip, and are looked for under this name.
  const [[only, stem], other] = [zips[0], zips[1]];
  const isAllTests = other === undefined && !isSampleName(stem.toLowerCase()) && !names.includes("testdata");
  return isAllTests ? [[only, "testdata"]] : named;
}

async function isWholeProblem(folder: string): Promise<boolean> {
  const type = (await formatOf(folder))?.type ?? "plain";
  if (type !== "plain" && type !== "hydro") return true;
  return (await readdir(folder)).some(
    (name) => name === "problem.yaml" || (STATEMENT.test(name) && !isIrrelevant(name)),
  );
}
