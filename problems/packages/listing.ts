/** Adds problems to the file that lists a contest's problems, and leaves the rest of its text as it is. */
import { join } from "node:path";
import { isMap, isScalar, isSeq, parseDocument, type YAMLSeq } from "yaml";
import { bareWord } from "../../protocol/model/index.ts";
import { writeAtomic } from "../../system/files/index.ts";
import { labelAt } from "./contest.ts";
import { readContestFile } from "./contest-files.ts";
import { CONTEST_KEYS, type ProblemEntry, readProblemset } from "./contest-yaml/index.ts";
import { ContestError, type Fail } from "./errors.ts";

export interface AddedProblem {
  readonly id: string;
  /** It gets this label if that is free. */
  readonly label?: string | undefined;
}

type Fields = Readonly<Record<string, string | number>>;

const badValue: Fail = (message, position) => {
  throw new ContestError("DIKAST_CONTEST_BAD_VALUE", message, position);
};

/**
 * Returns the file that has changed. A folder without a list needs no change, because it uses every package.
 * @throws ContestError if the list cannot be read or extended
 */
export async function addToProblemList(root: string, problems: readonly AddedProblem[]): Promise<string | undefined> {
  for (const name of ["contest", "problems", "problemset"] as const) {
    const found = await readContestFile(root, name, () => {});
    if (found === undefined || readProblemset(found.text, found.file, badValue) === undefined) continue;
    const text = problems.reduce((before, problem) => withProblem(before, found.file, problem), found.text);
    if (text === found.text) return undefined;
    await writeAtomic(join(root, found.file), text);
    return found.file;
  }
  return undefined;
}

function withProblem(text: string, file: string, problem: AddedProblem): string {
  const entries = readProblemset(text, file, badValue) ?? [];
  const listed = entries.flatMap(({ id, otherIds }) => [id, ...otherIds]);
  if (listed.some((id) => id.toLowerCase() === problem.id.toLowerCase())) return text;
  const list = listIn(text);
  const changed = list === undefined ? text : withItem(text, list, fieldsOf(problem, entries));
  if (readProblemset(changed, file, badValue)?.at(-1)?.id !== problem.id)
    badValue("its list of problems has a form that cannot be extended", { file });
  return changed;
}

function fieldsOf({ id, label: wanted }: AddedProblem, entries: readonly ProblemEntry[]): Fields {
  const taken = new Set(entries.map(({ label }, index) => label ?? labelAt(index)));
  let label = wanted ?? labelAt(entries.length);
  for (let index = entries.length; taken.has(label); index += 1) label = labelAt(index);
  // One entry without an ordinal would undo the order of the others.
  const ordinals = entries.flatMap(({ ordinal }) => ordinal ?? []);
  return {
    id,
    ...(label !== labelAt(entries.length) && { label }),
    ...(ordinals.length === entries.length && { ordinal: Math.max(...ordinals) + 1 }),
  };
}

function listIn(text: string): YAMLSeq.Parsed | undefined {
  const { contents } = parseDocument(text);
  const keys = CONTEST_KEYS.problems.map(bareWord);
  const list = isMap(contents)
    ? contents.items.find(({ key }) => isScalar(key) && keys.includes(bareWord(key.source)))?.value
    : contents;
  return isSeq(list) ? list : undefined;
}

/** The list keeps its style and indentation, because a script may append to it next. */
function withItem(text: string, { items, range: [start], flow }: YAMLSeq.Parsed, fields: Fields): string {
  const end = items.at(-1)?.range[1] ?? start;
  if (flow === true) {
    const isName = isScalar(items[0]) && Object.keys(fields).length === 1;
    return `${text.slice(0, end)}, ${JSON.stringify(isName ? fields["id"] : fields)}${text.slice(end)}`;
  }
  const indent = text.slice(text.lastIndexOf("\n", start) + 1, start);
  const lines = Object.entries(fields).map(
    ([key, value], index) => `\n${indent}${index === 0 ? "-" : " "} ${key}: ${value}`,
  );
  const lineEnd = `${text}\n`.indexOf("\n", end - 1);
  return text.slice(0, lineEnd) + lines.join("") + text.slice(lineEnd);
}
