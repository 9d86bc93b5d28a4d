/**
 * What contestants see of `data/sample/` (format 2025-09, "Sample data"): the files made for showing come before those
 * that are judged.
 */
import type { PackageFile, RenderedSample } from "./model.ts";
import { decodeStatementFile } from "./text.ts";

const FOLDER = "data/sample/";
/** A page shows samples for reading; whole files are among the attachments' downloads. */
const SHOWN_BYTES_MAX = 64 * 1024;
const SAMPLES_MAX = 100;
const TURNS_MAX = 2_000;
const INPUTS = [".in.statement", ".in"];
const ANSWERS = [".out", ".ans.statement", ".ans"];

export function samplesOf(files: readonly PackageFile[]): RenderedSample[] {
  const byPath = new Map(files.filter(({ path }) => path.startsWith(FOLDER)).map((file) => [file.path, file.bytes]));
  const names = new Set<string>();
  for (const path of byPath.keys()) {
    const name = /^(.+?)\.(?:in|interaction)(?:\.statement)?$/.exec(path)?.[1];
    if (name !== undefined) names.add(name);
  }
  return [...names]
    .toSorted(byName)
    .slice(0, SAMPLES_MAX)
    .map((path) => sample(path, byPath));
}

/** `2` before `10`, as people number them. */
function byName(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true }) || (a < b ? -1 : 1);
}

function sample(path: string, files: ReadonlyMap<string, Uint8Array>): RenderedSample {
  const name = path.slice(FOLDER.length);
  const interaction = files.get(`${path}.interaction`);
  if (interaction !== undefined) return { type: "interaction", name, turns: turnsOf(decodeStatementFile(interaction)) };
  const input = first(path, INPUTS, files);
  const answer = first(path, ANSWERS, files);
  return { type: "run", name, input: input.text, answer: answer.text, cut: input.cut || answer.cut };
}

function first(
  path: string,
  endings: readonly string[],
  files: ReadonlyMap<string, Uint8Array>,
): { text: string; cut: boolean } {
  const bytes =
    endings.map((ending) => files.get(path + ending)).find((each) => each !== undefined) ?? new Uint8Array();
  const cut = bytes.length > SHOWN_BYTES_MAX;
  return { text: decodeStatementFile(cut ? startOf(bytes) : bytes), cut };
}

/** Up to the last whole line, or at least the last whole character. */
function startOf(bytes: Uint8Array): Uint8Array {
  const lineEnd = bytes.lastIndexOf(0x0a, SHOWN_BYTES_MAX - 1);
  if (lineEnd >= 0) return bytes.subarray(0, lineEnd + 1);
  let end = SHOWN_BYTES_MAX;
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.subarray(0, end);
}

/**
 * Lines with `<` come from the judge, and those with `>` from the submission. Consecutive lines from one side form a
 * turn, and `---` separates passes.
 */
function turnsOf(text: string): Extract<RenderedSample, { type: "interaction" }>["turns"] {
  const turns: { from: "judge" | "submission"; text: string; pass: number }[] = [];
  let pass = 1;
  for (const line of text.split("\n")) {
    if (line.startsWith("---")) pass += 1;
    const from = line.startsWith("<") ? "judge" : line.startsWith(">") ? "submission" : undefined;
    if (from === undefined) continue;
    const last = turns.at(-1);
    if (last?.from === from && last.pass === pass) last.text += `\n${line.slice(1)}`;
    else if (turns.length < TURNS_MAX) turns.push({ from, text: line.slice(1), pass });
  }
  return turns;
}
