/** Every request that scripts can make; `openapi.json` describes the same ones. */
import type { OperationError } from "../../../api/service/index.ts";
import { limitFault } from "../../../ledger/scheduling/limits.ts";
import { readProgram } from "../../../model/index.ts";
import { ToolsError, tooMuch } from "../answers.ts";
import type { ToolsBackend } from "../backend.ts";
import type { Scope } from "../tokens/index.ts";
import { bodyOf } from "./body.ts";
import { boardObject, questionObject, type RestObject, submissionObject, timeOf } from "./shapes.ts";
import { streamSubmission } from "./stream.ts";
import type { RestRequest } from "./request.ts";

export interface RestAnswer {
  readonly status: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Route {
  readonly method: "GET" | "POST";
  /** Below the base URL, as in `openapi.json`. */
  readonly path: string;
  readonly scope: Scope;
  /** Undefined: it has answered by itself. */
  readonly answer: (request: RestRequest) => Promise<RestAnswer | undefined>;
}

const LISTED_DEFAULT = 100;
const LISTED_MAX = 10_000;

export const ROUTES: readonly Route[] = [
  { method: "GET", path: "/status", scope: "read", answer: status },
  { method: "GET", path: "/problems", scope: "read", answer: problems },
  { method: "GET", path: "/problems/{problem}", scope: "read", answer: problem },
  { method: "GET", path: "/board", scope: "read", answer: board },
  { method: "GET", path: "/submissions", scope: "read", answer: submissions },
  { method: "POST", path: "/submissions", scope: "submit", answer: submit },
  { method: "GET", path: "/submissions/{submission}", scope: "read", answer: submission },
  { method: "GET", path: "/submissions/{submission}/events", scope: "read", answer: streamSubmission },
  { method: "GET", path: "/questions", scope: "read", answer: questions },
  { method: "POST", path: "/questions", scope: "submit", answer: askQuestion },
];

function ok(body: unknown): RestAnswer {
  return { status: 200, body };
}

async function status({ backend }: RestRequest): Promise<RestAnswer> {
  const { status: now } = await backend.service.ask("status", {});
  return ok({
    contest: now.name,
    phase: now.phase,
    starts: timeOf(now.startsAt),
    ends: timeOf(now.endsAt),
    paused: now.paused,
    frozen: now.frozen,
    waiting: now.pending,
    judged: now.judged,
    own_waiting: now.outbox,
  });
}

async function problems({ backend }: RestRequest): Promise<RestAnswer> {
  const { problems: known } = await backend.service.ask("problems", {});
  return ok(known.map(({ id, label, name, state }) => ({ id, label, name, open: state === "open" })));
}

async function problem({ backend, id }: RestRequest): Promise<RestAnswer> {
  const { page } = await backend.service.ask("problem-page", { problem: id });
  return ok({
    id: page.id,
    label: page.label,
    name: page.name,
    languages: page.languages,
    time_limit: page.limits.timeMs / 1000,
    memory_limit: page.limits.memoryMiB * 2 ** 20,
    statements: page.statements.map((each) => ({
      language: each.language,
      title: each.title,
      html: each.format === "html" ? each.html : null,
    })),
    samples: page.samples.flatMap((sample) =>
      sample.type === "run" ? [{ name: sample.name, input: sample.input, answer: sample.answer }] : [],
    ),
  });
}

async function board({ backend }: RestRequest): Promise<RestAnswer> {
  const { board: shown } = await backend.service.ask("board", {});
  if (shown === null) throw new ToolsError(404, "the contest has no board yet");
  return ok(boardObject(shown));
}

async function submissions({ backend, query }: RestRequest): Promise<RestAnswer> {
  const wanted = Number(query.get("limit") ?? LISTED_DEFAULT);
  if (!Number.isSafeInteger(wanted) || wanted < 1 || wanted > LISTED_MAX)
    throw new ToolsError(400, `\`limit\` is no number from 1 to ${LISTED_MAX}`);
  const { status: own } = await backend.service.ask("status", {});
  const found = await backend.service.ask("submissions", { of: own.node, countMax: wanted });
  const { costPerVirtualMs } = backend.knowledge();
  return ok(found.submissions.map((view) => submissionObject(view, costPerVirtualMs)));
}

async function submission({ backend, id }: RestRequest): Promise<RestAnswer> {
  const found = await backend.service.ask("submission", { submission: id as never });
  return ok(submissionObject(found.submission, backend.knowledge().costPerVirtualMs));
}

/** 201 with the place in the queue: how many verdicts the contest owes, this one counted. */
async function submit({ backend, request }: RestRequest): Promise<RestAnswer> {
  const { fields, files } = await bodyOf(request);
  const { problem: wanted, language } = fields;
  if (typeof wanted !== "string") throw new ToolsError(400, "`problem` is missing: its letter or short name");
  if (language !== undefined && typeof language !== "string") throw new ToolsError(400, "`language` is no text");
  const [main, ...companions] = files;
  if (main === undefined) throw new ToolsError(400, "there is no file in the request");
  const program = readProgram([main, ...companions], language);
  if (program.type === "refused") throw new ToolsError(400, program.reason.replace("Say --language", "Say `language`"));
  const { status: before } = await backend.service.ask("status", {});
  mayFollow(backend, before.node, wanted);
  const [first, ...others] = program.files.map(({ filename, source }) => ({
    filename,
    source: Buffer.from(source).toString("base64"),
  }));
  const { submission: id } = await backend.service.ask("submit", {
    problem: wanted,
    language: program.language,
    ...(first as { filename: string; source: string }),
    companions: others,
  });
  const place = before.pending + before.undelivered + 1;
  return { status: 201, body: { id, place }, headers: { location: `/rest/submissions/${id}` } };
}

/** The contest may want a pause between two submissions; its leader would refuse this one later. */
function mayFollow(backend: ToolsBackend, submitter: string, named: string): void {
  const now = backend.contest();
  if (now === null) return;
  const { manifest } = now.ledger.basis;
  const found = manifest.problems.find(({ id, label }) => id === named || label.toLowerCase() === named.toLowerCase());
  const given = { submitter: submitter as never, problem: found?.id ?? named, at: now.at };
  const fault = limitFault(now.ledger.limits, manifest, given);
  if (fault?.code === "too-fast")
    throw tooMuch("the contest wants a pause between two submissions", fault.waitMs / 1000);
}

async function questions({ backend }: RestRequest): Promise<RestAnswer> {
  const { notices, questions: asked } = await backend.service.ask("clarifications", {});
  return ok({
    notices: notices.map(({ id, at, problem: about, text }) => ({ id, time: timeOf(at), problem: about, text })),
    questions: asked.map(questionObject),
  });
}

/** Answered once the question is stored here: it is delivered for as long as that takes. */
async function askQuestion({ backend, request }: RestRequest): Promise<RestAnswer> {
  const { fields } = await bodyOf(request);
  const { text, problem: about = null } = fields;
  if (typeof text !== "string") throw new ToolsError(400, "`text` is missing");
  if (about !== null && typeof about !== "string") throw new ToolsError(400, "`problem` is no text");
  const { promise, resolve, reject } = Promise.withResolvers<RestObject>();
  const onNews = ({ id }: { readonly id: string }): void => resolve({ id });
  backend.service.ask("ask", { problem: about, text }, { onNews }).then(onNews, reject);
  const { id } = await promise.catch((error: unknown) => {
    // For submissions the same code is the contest's own limit, which no waiting changes.
    throw (error as OperationError).code === "DIKAST_TOO_MANY" ? tooMuch((error as OperationError).message, 60) : error;
  });
  return { status: 201, body: { id } };
}

/** Codes of the node's operations that say something about the request. */
const STATUSES: Readonly<Record<string, number>> = {
  DIKAST_UNKNOWN_SUBMISSION: 404,
  DIKAST_UNKNOWN_PROBLEM: 404,
  DIKAST_PROBLEM_SEALED: 409,
  DIKAST_NOT_JOINED: 409,
  DIKAST_NOT_STARTED: 409,
  DIKAST_PAUSED: 409,
  DIKAST_ENDED: 409,
  DIKAST_DISQUALIFIED: 403,
  DIKAST_TOO_MANY: 403,
  DIKAST_NOT_A_PARTICIPANT: 403,
  DIKAST_NOT_A_MEMBER: 403,
  DIKAST_SOURCE_TOO_LARGE: 413,
};

/** The answer of a node with too much to do, with the time to wait. */
const PRESSURE_S: Readonly<Record<string, number>> = {
  DIKAST_API_BUSY: 1,
  DIKAST_OUTBOX_FULL: 10,
};

/** The node's refusal as an answer; others are thrown on. */
export function refusalOf(error: unknown): unknown {
  const { code, message } = (error ?? {}) as Partial<OperationError>;
  if (error instanceof ToolsError || typeof code !== "string" || !code.startsWith("DIKAST_")) return error;
  const seconds = PRESSURE_S[code];
  if (seconds !== undefined) return tooMuch(message ?? code, seconds);
  return code === "DIKAST_FAILURE" ? error : new ToolsError(STATUSES[code] ?? 400, message ?? code);
}
