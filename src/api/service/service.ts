/**
 * What a running node does for people and tools, typed: each operation of `operations/` with its request, news and reply. The page's
 * HTTP server and the local socket only carry it.
 */
import { standingsView } from "../../../sessions/index.ts";
import { packed } from "../../contest/index.ts";
import { rejudgeable } from "../../ledger/administration/rejudging.ts";
import {
  fromMachine,
  type Fields,
  malformed,
  OperationError,
  type OperationHooks,
  problemIn,
  submissionIn,
} from "../answers.ts";
import { NodeEvents } from "./events.ts";
import { nodeInfo, type ServiceOptions } from "../handlers/node-info.ts";
import type { NewsOf, OperationName, PageEvent, ReplyOf, RequestOf } from "../operations/index.ts";
import { ORGANIZING } from "../organizing/answers.ts";
import { askForPrint, printRequestIn } from "../handlers/printing.ts";
import { trialOf } from "../trial-request.ts";
import { problemPage } from "../handlers/problem-page.ts";
import { proofOf } from "../handlers/proof.ts";
import { sourceOf } from "../handlers/source.ts";
import { traceOf } from "../handlers/trace.ts";

/** Checks the request itself: it may come from outside. */
type Answer<Name extends OperationName> = (
  options: ServiceOptions,
  request: Fields,
  hooks: OperationHooks<NewsOf<Name>>,
) => Promise<ReplyOf<Name>>;

const boardOf = fromMachine("board", "board");

const ANSWERS: { readonly [Name in OperationName]: Answer<Name> } = {
  node: async (options) => nodeInfo(options),
  status: fromMachine("status", "status"),
  problems: async ({ node }) => ({ type: "problems", problems: node.problems() }),
  "problem-page": async ({ node }, request) => ({
    type: "problem-page",
    page: await problemPage(node, problemIn(node, request)),
  }),
  submit: fromMachine("submit", "submitted"),
  try: async ({ node }, request, { signal, onNews }) => {
    const trial = trialOf(request);
    const { evaluating, queued } = node.status();
    onNews?.({ type: "try-progress", phase: evaluating + queued > 0 ? "waiting" : "compiling", done: 0, total: 0 });
    return await node.tryProgram(trial, {
      signal: signal ?? new AbortController().signal,
      onNews: (news) => onNews?.(news),
    });
  },
  submissions: fromMachine("submissions", "submissions"),
  submission: fromMachine("submission", "submission"),
  source: async ({ node }, request) => await sourceOf(node, submissionIn(request)),
  proof: async ({ node }, request) => ({ type: "proof", proof: await proofOf(node, submissionIn(request)) }),
  board: async (options, request, hooks) => {
    const { top } = request;
    if (top !== undefined && !(typeof top === "number" && top >= 0)) throw malformed("top is a number of rows");
    const reply = await boardOf(options, request, hooks);
    if (top === undefined || reply.board === null) return reply;
    return { ...reply, board: { ...reply.board, rows: reply.board.rows.slice(0, top) } };
  },
  trace: async ({ node }, request) => ({ type: "trace", trace: await traceOf(node, submissionIn(request)) }),
  standings: async ({ node }, request) => {
    const standings = standingsView(node.state);
    if (request["packed"] !== true) return { type: "standings", standings };
    return { type: "standings", standings: null, packed: standings === null ? null : packed(standings) };
  },
  peers: fromMachine("peers", "peers"),
  clarifications: fromMachine("clarifications", "clarifications"),
  ask: fromMachine("ask", "asked", "sent"),
  dispute: fromMachine("dispute", "disputed", "sent"),
  disputes: fromMachine("disputes", "disputes"),
  life: fromMachine("life", "life"),
  rejudgings: fromMachine("rejudgings", "rejudgings"),
  rejudging: fromMachine("rejudging", "rejudging"),
  order: fromMachine("order", "ordered", "sent"),
  print: async ({ node }, request) => ({ type: "printing", id: await askForPrint(node, printRequestIn(request)) }),
  ...ORGANIZING,
  rejudgeable: async ({ node }) => {
    if (!node.organizing.isEntitled) throw new OperationError("DIKAST_NOT_AN_ORGANIZER", "only organizers judge again");
    const { live } = node.state;
    return { type: "rejudgeable", groups: live === null ? [] : rejudgeable(live.ledger) };
  },
  medals: async ({ node }) => ({ type: "medals", medals: node.organized?.medals ?? null }),
  // Exports are loaded where somebody asks for one.
  download: async (options, request) => {
    const { writeDownload } = await import("../handlers/downloads.ts");
    return await writeDownload(options, request, async () => (await ANSWERS.board(options, {}, {})).board);
  },
};

export interface ShownFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export class NodeService {
  readonly #options: ServiceOptions;
  readonly #events: NodeEvents;

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.#events = new NodeEvents(options);
  }

  /** The listener hears `hello` before this returns, then everything else, until the returned function is called. */
  listen(listener: (event: PageEvent) => void): () => void {
    return this.#events.listen(listener);
  }

  /** @throws OperationError, or the signal's reason */
  async ask<Name extends OperationName>(
    name: Name,
    request: RequestOf<Name>,
    hooks: OperationHooks<NewsOf<Name>> = {},
  ): Promise<ReplyOf<Name>> {
    const answer: Answer<Name> = ANSWERS[name];
    return await answer(this.#options, { ...request }, hooks);
  }

  /** What came from outside: checked before anything else. @throws OperationError, or the signal's reason */
  async call(name: string, request: unknown, hooks: OperationHooks = {}): Promise<unknown> {
    if (!isOperation(name)) throw malformed(`there is no operation "${name}"`);
    if (typeof request !== "object" || request === null) throw malformed("the request is no object");
    return await this.ask(name, request, hooks);
  }

  /** A file of an open problem that contestants may see. */
  async file(problem: string, path: string): Promise<ShownFile | undefined> {
    const { files } = await this.#options.node.statement(problem);
    return files.find((file) => file.path === path);
  }

  /** Where a file lies that the operation `download` has written. */
  async download(file: string): Promise<string | undefined> {
    const { downloadAt } = await import("../handlers/downloads.ts");
    return await downloadAt(this.#options.dataDirectory, file);
  }
}

function isOperation(name: string): name is OperationName {
  return Object.hasOwn(ANSWERS, name);
}
