/** Recognizes a problem's format from the names of its files. */
import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { pairFiles } from "../../model/test-file-names.ts";

export const FORMAT_NAMES = {
  package: "a problem package",
  polygon: "a Polygon package",
  cms: "a CMS task",
  tps: "a TPS task",
  dmoj: "a DMOJ problem",
  hydro: "a Hydro problem",
  plain: "a plain folder of tests",
} as const;

export type Format =
  | { readonly type: keyof typeof FORMAT_NAMES }
  | { readonly type: "unsupported"; readonly name: string };

/** Formats that are recognized by all of these names but cannot be imported. */
const UNSUPPORTED: readonly (readonly [name: string, ...files: string[]])[] = [
  ["UOJ", "problem.conf"],
  ["Library Checker", "info.toml", "task.md"],
  ["Sinol (SIO2)", "config.yml", "prog"],
  ["rbx", "problem.rbx.yml"],
  ["Rime", "PROBLEM"],
  ["BOCA", "description", "limits", "compare"],
  ["SYZOJ", "data.yml"],
  ["Vijos", "config.ini", "Input"],
  ["QDUOJ", "problem.json", "testcase"],
  ["ejudge", "problem.cfg"],
];

/** Subfolders that belong to one problem's tests. Any other subfolder may be a problem of its own. */
const TEST_FOLDER =
  /^(?:tests?|test[-_ ]?(?:data|cases|set)|data|cases|samples?|examples?|secret|hidden|in|out|ans|inputs?|outputs?|answers?|expected|(?:subtask|group|batch|st|sub)[-_ ]?\d+)$/i;

/** Returns undefined if the folder is not a problem, though it may contain some. */
export async function formatOf(folder: string): Promise<Format | undefined> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const names = new Set(entries.map(({ name }) => name));
  const has = (...wanted: readonly string[]): boolean => wanted.every((name) => names.has(name));
  if (has("problem.yaml")) return { type: has("testdata") && !has("data") ? "hydro" : "package" };
  if (has("problem.xml") && !(await isFps(join(folder, "problem.xml")))) return { type: "polygon" };
  const foreign = UNSUPPORTED.find(([, ...files]) => has(...files));
  if (foreign !== undefined) return { type: "unsupported", name: foreign[0] };
  if (has("task.yaml")) return { type: "cms" };
  if (has("problem.json", "subtasks.json") || has("problem.json", "subtasks")) return { type: "tps" };
  if (has("init.yml")) return { type: "dmoj" };
  // A misnamed settings file is reported by name, and a contest's folder is not a problem.
  if (entries.some(({ name }) => /^(?:problem\.(?:ya?ml|xml\.txt)|contest\.ya?ml)/i.test(name))) return undefined;
  if (pairFiles(await testFilesIn(folder, "", 2)).pairs.length === 0) return undefined;
  return { type: has("config.yaml") ? "hydro" : "plain" };
}

async function testFilesIn(root: string, prefix: string, depth: number): Promise<string[]> {
  const files: string[][] = [];
  for (const entry of await readdir(join(root, prefix), { withFileTypes: true }).catch(() => [])) {
    if (!entry.isDirectory()) files.push([prefix + entry.name]);
    else if (depth > 0 && (prefix !== "" || TEST_FOLDER.test(entry.name)))
      files.push(await testFilesIn(root, `${prefix}${entry.name}/`, depth - 1));
  }
  return files.flat();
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
  } catch {
    return "";
  } finally {
    await handle.close();
  }
}

/** Says how to use a folder that is in another format. The sentence follows the folder's name. */
export async function importAdvice(folder: string): Promise<string | undefined> {
  const format = await formatOf(folder);
  if (format === undefined || format.type === "package") return undefined;
  if (format.type === "unsupported") return unsupportedFormat(format.name);
  return `is ${FORMAT_NAMES[format.type]}; convert it with "dikast contest import FOLDER CONTEST", or drop it on the setup page`;
}

export function unsupportedFormat(name: string): string {
  return `is in the format of ${name}, which is not supported; its tests can be imported from a folder that has only those`;
}
