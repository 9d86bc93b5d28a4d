/** The field types that requests share, and the one place where a request is validated. */
import * as v from "valibot";
import { fromBase64 } from "../../../protocol/model/base64.ts";
import { readDisplayName } from "../../../protocol/model/display-name.ts";
import { type Hash, LANGUAGES, type NodeId, parseHash, parseNodeId } from "../../../protocol/model/index.ts";
import { malformed } from "../client/errors.ts";
import { SUBMISSION_LANGUAGES } from "../../../protocol/model/language-table.ts";

/** @throws ApiError that names the first invalid field */
export function parseRequest<Schema extends v.GenericSchema>(schema: Schema, request: unknown): v.InferOutput<Schema> {
  const result = v.safeParse(schema, request, { abortEarly: true, message: describe });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const field = v.getDotPath(issue);
  const problem = issue.input === undefined ? "is missing" : issue.message;
  throw malformed(`${field === null ? "the request" : `\`${field}\``} ${problem}`);
}

/** Never repeats the input, which may be large or secret. */
function describe({ type, expected, requirement, input }: v.BaseIssue<unknown>): string {
  const unit = typeof input === "string" ? "characters" : "items";
  if (type === "max_length") return `must have at most ${String(requirement)} ${unit}`;
  if (type === "min_length") return requirement === 1 ? "must not be empty" : `must have more ${unit}`;
  if (type === "min_value") return `must be at least ${String(requirement)}`;
  if (type === "max_value") return `must be at most ${String(requirement)}`;
  if (type === "picklist") return `must be one of ${expected?.replaceAll(/[()]/g, "").replaceAll(" |", ",")}`;
  return `must be ${EXPECTED[type] ?? "valid"}`;
}

const EXPECTED: Readonly<Record<string, string>> = {
  array: "a list",
  boolean: "true or false",
  integer: "a whole number",
  number: "a number",
  object: "an object",
  string: "a string",
};

export const nothing = v.object({});

/** Released versions read every value other than `true` as false. */
export const flag = v.fallback(v.nullish(v.boolean(), false), false);

export function integer(min: number, max = Number.MAX_SAFE_INTEGER) {
  return v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
}

const unicode = v.check((value: string) => value.isWellFormed(), "must be valid Unicode");

/** For text whose length a state machine limits. */
export const anyText = v.pipe(v.string(), unicode);

export function text(lengthMax: number) {
  return v.pipe(v.string(), v.maxLength(lengthMax), unicode);
}

/** A person's or a machine's name. */
export const name = v.pipe(text(60), v.trim(), v.minLength(1));

/** A name on the scoreboard, read as `--name` reads it. */
export const displayName = v.pipe(
  name,
  v.check((value) => readDisplayName(value) !== undefined, "must be visible, and have no control characters"),
  v.transform((value) => readDisplayName(value) as string),
);

export const hash = v.pipe(
  v.string(),
  v.check((value) => parseHash(value) !== undefined, "must be an id of 64 hex digits"),
  v.transform((value) => parseHash(value) as Hash),
);

export const nodeId = v.pipe(
  v.string(),
  v.check((value) => parseNodeId(value) !== undefined, "must be a node id"),
  v.transform((value) => parseNodeId(value) as NodeId),
);

/** Each machine that an organizer has ever had can be one reason. */
const REASONS_MAX = 300;

/** The fields of `Overruling`, for a step that cannot be undone. */
export const overruling = {
  force: v.optional(v.boolean(), false),
  despite: v.optional(v.pipe(v.array(text(100)), v.maxLength(REASONS_MAX), v.readonly())),
};

/** A problem's letter or short name; see `problemId`. */
export const problem = v.pipe(text(100), v.description("The problem's letter or short name."));

export const language = v.picklist(LANGUAGES);
/** Also `text`, for the answers to an output-only problem. */
export const submissionLanguage = v.picklist(SUBMISSION_LANGUAGES);

export const base64 = v.pipe(
  v.string(),
  // Node also accepts the URL-safe alphabet, which clients may rely on.
  v.transform((value) =>
    typeof Buffer === "undefined" ? fromBase64(value) : new Uint8Array(Buffer.from(value, "base64")),
  ),
);

export const ofSubmission = v.object({ submission: v.pipe(hash, v.description("The submission's id.")) });

/** No file system has longer names, and where one reports such a name as missing, a recursive `mkdir` never returns. */
const NAME_LENGTH_MAX = 255;

/** Only a node validates this field. Browsers load the file too, so it cannot import `node:path`. */
export const absolutePath = v.pipe(
  text(4096),
  v.excludes("\0", "must not contain a NUL character"),
  v.check((value) => process.getBuiltinModule("node:path").isAbsolute(value), "must be an absolute path"),
  v.check(
    (value) => value.split(/[/\\]/).every((name) => name.length <= NAME_LENGTH_MAX),
    `must not contain a name of more than ${NAME_LENGTH_MAX} characters`,
  ),
);
