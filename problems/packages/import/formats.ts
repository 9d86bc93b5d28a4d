/** Recognizes a problem's format from the names of its files. */
import { open, readdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { ifError } from "../../../system/errors/index.ts";
import { exists, ifMissing } from "../../../system/files/index.ts";
import { FORMAT_NAMES } from "../../../protocol/model/problem-summary.ts";
import { pairFiles } from "../../../protocol/model/test-file-names.ts";
import { INI } from "../domjudge-ini.ts";
import { hasPackageFolders } from "../without-yaml.ts";
import { testFilesIn } from "./test-folders.ts";

export type Format =
  | { readonly type: Exclude<keyof typeof FORMAT_NAMES, "fps"> }
  | { readonly type: "unsupported"; readonly name: string };

/** Formats that are recognized by all of these names but cannot be imported. */
const UNSUPPORTED: readonly (readonly [name: string, ...files: string[]])[] = [
  ["UOJ", "problem.conf"],
  ["Sinol (SIO2)", "config.yml", "prog"],
  ["rbx", "problem.rbx.yml"],
  ["BOCA", "description", "limits", "compare"],
  ["SYZOJ", "data.yml"],
  ["Vijos", "config.ini", "Input"],
  ["QDUOJ", "problem.json", "testcase"],
  ["Terry", "task.yaml", "managers"],
  ["ejudge", "problem.cfg"],
  ["JudgeGirl", "subtasks.py", "judge"],
];

/** Returns undefined if the folder is not a problem, though it may contain some. */
export async function formatOf(folder: string): Promise<Format | undefined> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(ifMissing([]));
  const marked = await markedFormatOf(folder);
  if (marked !== undefined) return marked;
  // A misnamed settings file is reported by name, and a contest's folder is not a problem.
  if (entries.some(({ name }) => /^(?:problem\.(?:ya?ml|xml\.txt)|contest\.ya?ml)/i.test(name))) return undefined;
  if (await hasMarkedProblem(folder)) return undefined;
  if (pairFiles((await testFilesIn(folder)).paths).pairs.length === 0) return undefined;
  const hasConfig = entries.some(({ name }) => /^config\.ya?ml$/.test(name));
  return { type: hasConfig || (await exists(join(folder, "testdata", "config.yaml"))) ? "hydro" : "plain" };
}

/** Beside packages, `samples/A/1.in` is the contestants' copy of a sample, and not another problem. */
export async function isFolderOfSamples(folder: string): Promise<boolean> {
  if (!/^samples?(?:[-_ ]?(?:data|tests))?$/i.test(basename(folder))) return false;
  if ((await markedFormatOf(folder)) !== undefined || (await hasMarkedProblem(folder))) return false;
  return await hasMarkedProblem(dirname(folder));
}

async function hasMarkedProblem(folder: string): Promise<boolean> {
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(ifMissing([])))
    if (entry.isDirectory() && (await markedFormatOf(join(folder, entry.name))) !== undefined) return true;
  return false;
}

/** The format that the folder's settings files or subfolders name. */
async function markedFormatOf(folder: string): Promise<Format | undefined> {
  const names = new Set(await readdir(folder).catch(ifMissing([])));
  const has = (...wanted: readonly string[]): boolean => wanted.every((name) => names.has(name));
  if (has("problem.yaml")) return { type: has("testdata") && !has("data") ? "hydro" : "package" };
  if (has(INI, "data")) return { type: "package" };
  if (has("problem.xml") && !(await isFps(join(folder, "problem.xml")))) return { type: "polygon" };
  const foreign = UNSUPPORTED.find(([, ...files]) => has(...files));
  if (foreign !== undefined) return { type: "unsupported", name: foreign[0] };
  if (has("info.toml", "task.md")) return { type: "library-checker" };
  if (has("PROBLEM")) return { type: "rime" };
  if (has("spec.cpp")) return { type: "tcframe" };
  if (has("task.yaml") || (has("task.yaml.orig") && !has("task.toml"))) return { type: "cms" };
  if (["subtasks.json", "subtasks", "tests"].some((name) => has("problem.json", name))) return { type: "tps" };
  if (has("init.yml")) return { type: "dmoj" };
  if (has("task.toml")) return { type: "unsupported", name: "task-maker before it has written task.yaml" };
  return has("data", "submissions") && (await hasPackageFolders(folder)) ? { type: "package" } : undefined;
}

export async function isFps(file: string): Promise<boolean> {
  return /\.(?:xml|fps)$/i.test(file) && /<fps[\s>]/.test((await headOf(file, 2_048)).replaceAll("\0", ""));
}

/** The first bytes of a file, one character each. */
export async function headOf(file: string, bytes: number): Promise<string> {
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(bytes), 0, bytes, 0);
    return buffer.toString("latin1", 0, bytesRead);
  } catch (error) {
    return ifError(["EISDIR"], "")(error);
  } finally {
    await handle.close();
  }
}

/** Says how to use a folder that is in another format. The sentence follows the folder's name. */
export async function importAdvice(folder: string): Promise<string | undefined> {
  const format = await formatOf(folder);
  if (format === undefined || format.type === "package") return undefined;
  if (format.type === "unsupported") return unsupportedFormat(format.name);
  return `is ${FORMAT_NAMES[format.type]}; keep it outside the contest's folder and convert it with "dikast contest import FOLDER CONTEST", or drop it on the setup page`;
}

export function unsupportedFormat(name: string): string {
  return `is in the format of ${name}, which is not supported; its tests can be imported from a folder that has only those`;
}
