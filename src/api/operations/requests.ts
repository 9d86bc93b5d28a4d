/** The requests that a live node, an archive and a static website all accept. Browsers load this file too. */
import * as v from "valibot";
import { COMPANIONS_MAX, FILENAME, VERDICTS } from "../../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX, SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import { base64, hash, integer, language, nodeId, problem, submissionLanguage, text } from "./schemas.ts";

/** A seed must fit into the `int` that a generator reads it into. */
const SEED_MAX = 1_000_000_000;
export const GUEST_LIST_MAX = 1_000;

const sourceFile = v.object({
  filename: text(255),
  source: v.pipe(
    base64,
    v.check((bytes) => bytes.length <= SUBMITTED_BYTES_MAX, "must be at most 1 MiB, or 4 MiB for answer files"),
  ),
});

const plainFilename = v.pipe(text(100), v.regex(FILENAME, "may contain only letters, digits, ., _, + and -"));

const program = {
  language,
  files: v.pipe(
    v.array(v.object({ filename: plainFilename, source: base64 })),
    v.minLength(1),
    v.maxLength(COMPANIONS_MAX + 1),
    v.check(
      (files) => new Set(files.map(({ filename }) => filename)).size === files.length,
      "must have distinct names",
    ),
    v.check(
      (files) => files.reduce((sum, { source }) => sum + source.length, 0) <= SOURCE_BYTES_MAX,
      "must total at most 1 MiB",
    ),
    v.transform((files) => files.map(({ filename, source }) => ({ name: filename, bytes: source }))),
  ),
};

const helper = v.pipe(
  v.object(program),
  v.transform(({ files, ...rest }) => ({ ...rest, sources: files })),
);

export const testRunRequest = v.pipe(
  v.object({
    /** Null runs the program without a problem, under the limits of `dikast run`. */
    problem: v.nullish(problem, null),
    ...program,
    /** Null runs all samples. An interactor receives custom input as the test's input. */
    input: v.nullish(v.string(), null),
    /** With `input`: the answer that the output is judged against. Without it, any output is accepted. */
    answer: v.optional(v.string()),
    /** Repeats one run to explain it, and returns no runs. */
    explain: v.optional(
      v.object({
        verdict: v.picklist(VERDICTS),
        sample: v.optional(text(500), ""),
        check: v.optional(v.boolean(), false),
        profile: v.optional(v.boolean(), false),
      }),
    ),
    /** Runs one batch of a stress test instead. */
    stress: v.optional(
      v.object({ brute: helper, generator: helper, firstSeed: integer(1, SEED_MAX), casesMax: integer(1, SEED_MAX) }),
    ),
  }),
  v.transform(({ files, input, ...rest }) => ({
    ...rest,
    sources: files,
    input: input === null ? null : new TextEncoder().encode(input),
  })),
);

export const submitRequest = v.object({
  problem,
  language: submissionLanguage,
  ...sourceFile.entries,
  /** Extra files beside the main one. */
  companions: v.optional(v.pipe(v.array(sourceFile), v.maxLength(COMPANIONS_MAX)), []),
  /** If a request is repeated with the same key and program, it returns the first one's submission. */
  idempotencyKey: v.optional(text(100)),
});

export const submissionsRequest = v.object({
  of: v.nullish(nodeId, null),
  countMax: v.optional(integer(1, 10_000), GUEST_LIST_MAX),
});

export const testDetailRequest = v.object({
  submission: hash,
  test: text(500),
  explain: v.optional(v.boolean(), false),
});
