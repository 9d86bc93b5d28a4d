/** The problem editor's form, and the requests that it makes. */
import { signal } from "@preact/signals";
import type { ProblemForm, StoredTestFile, TestFileReference } from "../../../../src/api/operations/index.ts";
import { isSampleName, pairFiles, testFileOf } from "../../../../src/model/test-file-names.ts";
import { decodeText, withPlainLineEnds } from "../../../../src/model/text.ts";
import { call } from "../../../node.ts";
import { type Dropped, upload } from "../upload.ts";

/** These match the node's limits. A larger test is listed with its size. */
export const TYPED_BYTES_MAX = 16 * 1024;
export const TESTS_MAX = 500;

/** A test's input or answer. */
export type Data =
  | { readonly type: "typed"; readonly text: string; readonly isGenerated?: true }
  | { readonly type: "dropped"; readonly text: string | null; readonly file: File }
  | ({ readonly type: "stored" } & StoredTestFile)
  /** An answer that is too large to show. It is generated again on saving. */
  | { readonly type: "deferred"; readonly text: null };

export interface TestRow {
  readonly key: number;
  readonly isSample: boolean;
  readonly input: Data;
  readonly answer: Data;
}

export interface Form extends Omit<ProblemForm, "tests" | "solution"> {
  /** Null for a new problem. */
  readonly problem: string | null;
  readonly solution: NonNullable<ProblemForm["solution"]>;
  readonly tests: readonly TestRow[];
  readonly isChanged: boolean;
}

export const EMPTY: Data = { type: "typed", text: "" };
const NO_SOLUTION = { language: "python3", source: "" } as const;

/** Null while the editor is closed. It is kept here so that it survives a visit to another view. */
export const form = signal<Form | null>(null);

let lastKey = 0;

export function newRow(isSample: boolean, input = EMPTY, answer = EMPTY): TestRow {
  lastKey += 1;
  return { key: lastKey, isSample, input, answer };
}

export function edit(change: (old: Form) => Partial<Form>): void {
  if (form.value !== null) form.value = { ...form.value, ...change(form.value), isChanged: true };
}

export function openNew(): void {
  const settings = { name: "", statement: "", timeMs: null, tolerance: null, isCaseSensitive: false };
  form.value = {
    ...settings,
    problem: null,
    solution: NO_SOLUTION,
    tests: [newRow(true), newRow(false)],
    isChanged: false,
  };
}

/** @throws NodeError */
export async function openSaved(problem: string): Promise<void> {
  const saved = (await call("problem-form", { problem })).form;
  const tests = saved.tests.map(({ isSample, input, answer }) =>
    newRow(isSample, { type: "stored", ...input }, { type: "stored", ...answer }),
  );
  form.value = { ...saved, problem, solution: saved.solution ?? NO_SOLUTION, tests, isChanged: false };
}

export function isBlank(data: Data): boolean {
  return data.type === "typed" && data.text === "";
}

/** A generated answer is stale once its input or the solution changes. */
export function withoutGenerated(row: TestRow): TestRow {
  const { answer } = row;
  const isGenerated = answer.type === "deferred" || (answer.type === "typed" && answer.isGenerated === true);
  return isGenerated ? { ...row, answer: EMPTY } : row;
}

export async function textOf(file: File): Promise<string | null> {
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
  return decoded.type === "refused" ? null : withPlainLineEnds(decoded.text);
}

/** Pairs files by name. A file without a partner becomes an input, unless its name says that it is an answer. */
export async function rowsOf(files: readonly Dropped[]): Promise<{ rows: TestRow[]; unused: readonly string[] }> {
  const byPath = new Map(files.map(({ path, file }) => [path, file]));
  const { pairs, unpaired } = pairFiles([...byPath.keys()]);
  const named =
    pairs.length + unpaired.length > 0
      ? unpaired
      : [...byPath.keys()].filter((path) => /(?:\.txt|^[^.]*)$/i.test(path));
  const inputs = named.filter((path) => testFileOf(path).role !== "answer");
  const tests = [...pairs, ...inputs.map((input) => ({ name: testFileOf(input).name, input, answer: "" }))];
  tests.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const dataAt = async (path: string): Promise<Data> => {
    const file = byPath.get(path);
    byPath.delete(path);
    if (file === undefined) return EMPTY;
    return { type: "dropped", file, text: file.size > TYPED_BYTES_MAX ? null : await textOf(file) };
  };
  const rows = [];
  for (const { name, input, answer } of tests)
    rows.push(newRow(isSampleName(name), await dataAt(input), await dataAt(answer)));
  return { rows, unused: [...byPath.keys()] };
}

export function isUsed({ input, answer }: TestRow): boolean {
  return !isBlank(input) || !isBlank(answer);
}

/** Collects the files that a request has to upload. */
class Attachments {
  readonly #files: Dropped[] = [];

  add(data: Data): TestFileReference {
    if (data.type === "stored") return { from: "package", path: data.path };
    const path = `${this.#files.length}.txt`;
    this.#files.push({ path, file: data.type === "dropped" ? data.file : new File([data.text ?? ""], path) });
    return { from: "upload", path };
  }

  async send(): Promise<string | null> {
    return this.#files.length === 0 ? null : await upload(this.#files, () => {});
  }
}

/** Fills in the answers of these rows. @throws NodeError */
export async function generateAnswers({ problem, solution, tests }: Form, rows: readonly TestRow[]): Promise<void> {
  const files = new Attachments();
  const wanted = rows.map((row) => ({ number: tests.indexOf(row) + 1, input: files.add(row.input) }));
  const { answers } = await call("generate-answers", { problem, solution, tests: wanted, upload: await files.send() });
  const generated = new Map(rows.map((row, at) => [row, answers[at] ?? null]));
  // Rows that were edited in the meantime are new objects, so they are left alone.
  const filled = (row: TestRow): TestRow => {
    const text = generated.get(row);
    if (text === undefined) return row;
    return { ...row, answer: text ? { type: "typed", text, isGenerated: true } : { type: "deferred", text: null } };
  };
  edit((now) => (now.solution === solution ? { tests: now.tests.map(filled) } : {}));
}

/** @throws NodeError */
export async function save({ tests, solution, isChanged: _isChanged, ...rest }: Form): Promise<void> {
  const files = new Attachments();
  const used = tests.filter(isUsed);
  // The node's messages number the tests that it gets.
  edit(() => ({ tests: used.length > 0 ? used : tests }));
  const saved = used.map(({ isSample, input, answer }) => ({
    isSample,
    input: files.add(input),
    answer: isBlank(answer) || answer.type === "deferred" ? null : files.add(answer),
  }));
  const model = solution.source.trim() === "" ? null : solution;
  await call("save-problem", { ...rest, solution: model, tests: saved, upload: await files.send() });
}
