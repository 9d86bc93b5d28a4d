/** The operations of the page's problem editor. */
import * as v from "valibot";
import { operationOn } from "../api/operations/operation.ts";
import { flag, integer, language, text } from "../api/operations/schemas.ts";
import { TIME_LIMIT_MS_MAX } from "../packages/index.ts";
import type { ContestSetup } from "./contest-setup.ts";
import { FORM_TESTS_MAX, SOURCE_CHARACTERS_MAX, TYPED_BYTES_MAX } from "./problem-form.ts";
import { allow, line } from "./upload-operations.ts";

const PREVIEWED_SAMPLES_MAX = 20;

const operation = operationOn<ContestSetup>();

/** Null for a new problem. */
const problem = v.nullable(line);
const source = text(SOURCE_CHARACTERS_MAX);
const solution = v.object({ language, source });
const testFile = v.object({ from: v.picklist(["upload", "package"]), path: line });
/** Null if no test file was typed or dropped. */
const upload = v.nullable(line);
const timeMs = v.nullable(integer(1, TIME_LIMIT_MS_MAX));
const typed = v.pipe(v.string(), v.maxLength(TYPED_BYTES_MAX));

export const EDITOR_OPERATIONS = {
  "problem-form": operation({
    request: v.object({ problem: line }),
    allow,
    run: async ({ editor }, request) => ({ type: "problem-form", form: await editor.form(request.problem) }),
  }),
  /** The unsaved problem as contestants would read it. */
  "preview-form": operation({
    request: v.object({
      problem,
      name: line,
      statement: source,
      timeMs,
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
  /** Writes a package and adds it to the contest. The model solution generates the answers that are null. */
  "save-problem": operation({
    request: v.object({
      problem,
      upload,
      name: v.pipe(text(200), v.trim(), v.minLength(1)),
      statement: source,
      timeMs,
      tolerance: v.nullable(v.pipe(v.number(), v.gtValue(0), v.maxValue(1))),
      isCaseSensitive: flag,
      solution: v.nullable(solution),
      tests: v.pipe(
        v.array(v.object({ isSample: flag, input: testFile, answer: v.nullable(testFile) })),
        v.maxLength(FORM_TESTS_MAX),
      ),
    }),
    allow,
    run: async (setup, request) => ({ type: "saved", problem: await setup.saveProblem(request) }),
  }),
};
