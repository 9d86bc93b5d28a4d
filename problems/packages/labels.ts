/** The letters that other tools have given to a contest's problems. */
import { lstat, readFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeText, plainText } from "../../protocol/model/text.ts";
import { ifMissing } from "../../system/files/index.ts";
import { YAML_BYTES_MAX } from "./bounds.ts";
import { INI, parseIni } from "./domjudge-ini.ts";
import type { Warn } from "./errors.ts";
import { sharedLatexIn } from "./preambles.ts";

export interface Lettering {
  /** The file that says so. */
  readonly file: string;
  /** By the problem's name, in the contest's order. */
  readonly labels: ReadonlyMap<string, string>;
}

export interface ProblemFolder {
  readonly name: string;
  readonly directory: string;
}

/** A, B, …, Z, AA, AB, … */
export function labelAt(index: number): string {
  const last = String.fromCharCode(65 + (index % 26));
  return index < 26 ? last : labelAt(Math.floor(index / 26) - 1) + last;
}

/** `wanted` if it is free, or else the first free letter from the next position on. */
export function freeLabel(taken: readonly string[], wanted = labelAt(taken.length)): string {
  let label = wanted;
  for (let index = taken.length; taken.includes(label); index += 1) label = labelAt(index);
  return label;
}

export function inOrder(file: string, names: readonly string[]): Lettering {
  return { file, labels: new Map([...new Set(names)].map((name, index) => [name, labelAt(index)])) };
}

/** What the problems' own settings say, or else the booklet in `folder`. */
export async function letteringOf(
  folder: string,
  problems: readonly ProblemFolder[],
  warn: Warn,
): Promise<Lettering | undefined> {
  if (problems.length < 2) return undefined;
  const found = [
    await fromSettings(problems, INI, (text) => parseIni(text).get("short-name") ?? parseIni(text).get("probid")),
    await fromSettings(problems, "problem.json", (text) => /"problem_label"\s*:\s*"(\w+)"/.exec(text)?.[1]),
    ...(await fromBooklets(folder, new Set(problems.map(({ name }) => name)))),
  ];
  const [used, ...others] = found.filter((each) => each !== undefined);
  for (const { file, labels } of others)
    if (problems.some(({ name }) => labels.get(name) !== used?.labels.get(name)))
      warn({ file, message: `gives the problems other letters than ${used?.file}, whose letters are used` });
  return used;
}

/** Problems that were collected from several contests have letters that repeat, or only a few have any. */
export function fromOwnLabels(
  file: string,
  stated: readonly (readonly [name: string, label: string | undefined])[],
): Lettering | undefined {
  const known = stated.flatMap(([name, label]) => (label === undefined ? [] : [[name, label.toUpperCase()] as const]));
  if (known.length < 2 || 2 * known.length <= stated.length) return undefined;
  if (new Set(known.map(([, label]) => label)).size < known.length) return undefined;
  return { file, labels: new Map(known.toSorted(([, a], [, b]) => a.localeCompare(b, "en"))) };
}

async function fromSettings(
  problems: readonly ProblemFolder[],
  file: string,
  read: (text: string) => string | undefined,
): Promise<Lettering | undefined> {
  const stated: [string, string | undefined][] = [];
  for (const { name, directory } of problems)
    stated.push([name, /^(?:\w+-)?([A-Za-z]\d?)$/.exec(read(await settingsText(directory, file)) ?? "")?.[1]]);
  return fromOwnLabels(file, stated);
}

/** Empty if there is no such text file. */
export async function settingsText(folder: string, file: string): Promise<string> {
  const info = await lstat(join(folder, file)).catch(ifMissing(undefined));
  if (info?.isFile() !== true || info.size > YAML_BYTES_MAX) return "";
  const bytes = await readFile(join(folder, file));
  const decoded = decodeText(bytes);
  // Letters and short names are ASCII in any code page.
  return plainText(decoded.type === "text" ? decoded.text : bytes.toString("latin1"));
}

async function fromBooklets(folder: string, names: ReadonlySet<string>): Promise<Lettering[]> {
  const found: Lettering[] = [];
  for (const { file, text } of await sharedLatexIn(folder)) {
    const { withoutComments } = await import("../statements/index.ts");
    const included = includedBy(withoutComments([{ text, type: "tex" }]).join(""), names);
    if (2 * new Set(included.filter((name) => names.has(name))).size > names.size) found.push(inOrder(file, included));
  }
  return found;
}

/** The problems that a booklet includes. Those that the folder lacks count too, because they have taken a letter. */
function includedBy(booklet: string, names: ReadonlySet<string>): string[] {
  for (const [, list = ""] of booklet.matchAll(/\\foreach ?\\\w{1,30} in ?\{([^{}]{1,5000})\}/g)) {
    const items = list.split(/[,\s%]+/).filter((item) => item !== "");
    if (items.some((item) => names.has(item))) return items;
  }
  const calls = Array.from(
    booklet.matchAll(/\\(\w{0,20}(?:problem|task|input|include|import)\w{0,20})\*?\{([^{}]{1,200})\}/gi),
    ([, command = "", path = ""]) => ({ command, parts: path.replace(/\.tex$/, "").split("/") }),
  );
  const first = calls.find(({ parts }) => parts.some((part) => names.has(part)));
  if (first === undefined) return [];
  const at = first.parts.findIndex((part) => names.has(part));
  const alike = calls.filter(({ command, parts }) => command === first.command && parts.length === first.parts.length);
  // `\input{rules}` is no problem, but `\input{sum/problem}` and `\includeproblem{sum}` are.
  const isProblem = (parts: readonly string[]): boolean => {
    if (names.has(parts[at] ?? "") || /problem|task/i.test(first.command)) return true;
    return at < parts.length - 1 && parts.at(-1) === first.parts.at(-1);
  };
  return alike.filter(({ parts }) => isProblem(parts)).map(({ parts }) => parts[at] ?? "");
}
