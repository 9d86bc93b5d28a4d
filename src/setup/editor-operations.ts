/** The operations of the page's problem editor. */
import * as v from "valibot";
import type { ProblemBasics } from "../api/operations/types.ts";
import { operationOn } from "../api/operations/operation.ts";
import { flag, integer, language, text } from "../api/operations/schemas.ts";
import { STARTER_BYTES_MAX } from "../model/starter-code.ts";
import { TIME_LIMIT_MS_MAX } from "../packages/index.ts";
import type { ProblemEditor, SavedProblem } from "./problem-editor.ts";
import { FORM_TESTS_MAX, SOURCE_CHARACTERS_MAX, TYPED_BYTES_MAX } from "./problem-form.ts";
import { allow, line } from "./upload-operations.ts";

const PREVIEWED_SAMPLES_MAX = 20;

const IMAGES_MAX = 50;
const SUBTASKS_MAX = 50;
/** The most that a WebAssembly program can address. */
const MEMORY_MIB_MAX = 4_096;

export interface SavedChange {
  readonly problem: string;
  /** True if a running contest's verdicts may differ now. */
  readonly changesVerdicts: boolean;
}

/** A draft, or a running contest. */
export interface EditorTarget {
  readonly editor: ProblemEditor;
  /** A draft returns only the problem's id. */
  saveProblem(form: SavedProblem): Promise<string | SavedChange>;
  saveBasics(problem: string, basics: Omit<ProblemBasics, "hasChecker">): Promise<SavedChange>;
}

const operation = operationOn<EditorTarget>();

/** Null for a new problem. */
const problem = v.nullable(line);
const source = text(SOURCE_CHARACTERS_MAX);
const solution = v.object({ language, source });
const testFile = v.object({ from: v.picklist(["upload", "package"]), path: line });
/** Null if no test file was typed or dropped. */
const upload = v.nullable(line);
const timeMs = v.nullable(integer(1, TIME_LIMIT_MS_MAX));
const tolerance = v.nullable(v.pipe(v.number(), v.gtValue(0), v.maxValue(1)));
const imageName = v.pipe(
  text(100),
  v.regex(/^\w[\w-]*\.(?:png|jpe?g|gif|svg|webp)$/i, "must be a PNG, JPEG, GIF, SVG or WebP file with a plain name"),
);
const typed = v.pipe(v.string(), v.maxLength(TYPED_BYTES_MAX));

export const EDITOR_OPERATIONS = {
  "problem-form": operation({
    request: v.object({ problem: line }),
    allow,
    run: async ({ editor }, request) => ({ type: "problem-form", form: await editor.form(request.problem) }),
  }),
  /** What can be edited of any package. `isEditable` says whether `problem-form` can open it instead. */
  "problem-basics": operation({
    request: v.object({ problem: line }),
    allow,
    run: async ({ editor }, request) => ({ type: "problem-basics", ...(await editor.basics(request.problem)) }),
  }),
  "save-basics": operation({
    request: v.object({
      problem: line,
      statements: v.pipe(v.array(v.object({ file: line, text: source })), v.maxLength(100)),
      timeMs,
      memoryMiB: integer(1, MEMORY_MIB_MAX),
      tolerance,
    }),
    allow,
    run: async (target, { problem: id, ...basics }) => ({ type: "saved", ...(await target.saveBasics(id, basics)) }),
  }),
  /** The unsaved problem as contestants would read it. */
  "preview-form": operation({
    request: v.object({
      problem,
      name: line,
      statement: source,
      timeMs,
      /** Images that have not been saved yet. The page shows its own copies. */
      images: v.optional(v.pipe(v.array(imageName), v.maxLength(IMAGES_MAX)), []),
      samples: v.pipe(v.array(v.object({ input: typed, answer: typed })), v.maxLength(PREVIEWED_SAMPLES_MAX)),
    }),
    allow,
    run: async ({ editor }, request) => ({ type: "preview", page: await editor.preview(request) }),
  }),
  /** An answer is null if it is too large to show. Saving generates it again. */
  "generate-answers": operation({
    request: v.object({
      problem,
      upload,
      solution,
      tests: v.pipe(v.array(v.object({ number: integer(1), input: testFile })), v.maxLength(FORM_TESTS_MAX)),
    }),
    allow,
    run: async ({ editor }, request) => ({ type: "answers", answers: await editor.answers(request) }),
  }),
  /** Runs the generator once. `line` has its arguments, separated by spaces. */
  "generate-input": operation({
    request: v.object({ generator: solution, line: text(1_000) }),
    allow,
    run: async ({ editor }, request) => ({ type: "input", text: await editor.input(request.generator, request.line) }),
  }),
  /** Writes a package and adds it to the contest. The model solution generates the answers that are null. */
  "save-problem": operation({
    request: v.object({
      problem,
      upload,
      name: v.pipe(text(200), v.trim(), v.minLength(1)),
      statement: source,
      timeMs,
      tolerance,
      memoryMiB: v.nullish(integer(1, MEMORY_MIB_MAX), null),
      subtasks: v.optional(v.pipe(v.array(integer(1, 1_000_000)), v.maxLength(SUBTASKS_MAX)), []),
      starter: v.nullish(v.object({ language, source: text(STARTER_BYTES_MAX / 4) }), null),
      generator: v.nullish(solution, null),
      /** New images. Those that the package has are kept. */
      images: v.optional(v.pipe(v.array(v.object({ name: imageName, file: testFile })), v.maxLength(IMAGES_MAX)), []),
      isCaseSensitive: flag,
      solution: v.nullable(solution),
      tests: v.pipe(
        v.array(
          v.object({
            isSample: flag,
            subtask: v.optional(integer(0), 0),
            input: testFile,
            answer: v.nullable(testFile),
          }),
        ),
        v.maxLength(FORM_TESTS_MAX),
      ),
    }),
    allow,
    run: async (target, request) => {
      const saved = await target.saveProblem(request);
      return { type: "saved", ...(typeof saved === "string" ? { problem: saved, changesVerdicts: false } : saved) };
    },
  }),
};
