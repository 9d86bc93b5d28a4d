/** Answers a page's requests. Most go to the host as they are; the others are signed, decrypted or completed here. */
import { encodePrintRequest, packed, PRINTED_CHARACTERS_MAX, unpacked } from "../../protocol/contest/index.ts";
import type { Hash } from "../../protocol/model/ids.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { problemNamed } from "../../protocol/model/swapped-problems.ts";
import type { GuestClarifications, SubmissionView } from "../../sessions/index.ts";
import { isCarrier } from "./carriers.ts";
import type { HostConnection } from "./host.ts";
import type { GuestParts } from "./parts.ts";
import { KnownReplies } from "./replies.ts";
import { withOwnVerdicts } from "./secrets.ts";
import { type Name, NodeError, type ProgressOf, type ReplyOf, type RequestOf } from "./transport.ts";
import { takeStatus, takeSubmission } from "./updates.ts";

/** Every page reads these at the start, and a statement can be shown without them. */
const CAN_WAIT: ReadonlySet<string> = new Set(["life", "rules", "run-kit", "standings"]);

type OnProgress = (progress: unknown) => void;
type Answer<N extends Name> = (request: RequestOf<N>, onProgress: OnProgress, stop?: AbortSignal) => Promise<unknown>;

export class GuestRequests {
  readonly #parts: GuestParts;
  readonly #replies = new KnownReplies();
  /** The operations that are not simply forwarded to the host. */
  readonly #answers: { readonly [N in Name]?: Answer<N> };

  constructor(parts: GuestParts) {
    const { store, hosts, outbox, decrypter, statements } = parts;
    this.#parts = parts;
    this.#answers = {
      submit: async (request) => await outbox.submit(await this.#withProblemId(request)),
      ask: async (request, ...rest) => await outbox.ask(await this.#withProblemId(request), ...rest),
      "start-window": async (_request, onProgress, stop) => await outbox.start(onProgress, stop),
      dispute: async (...asked) => await outbox.dispute(...asked),
      try: async (request, onProgress, stop) => await this.#try(request, onProgress, stop),
      source: async ({ submission }) =>
        decrypter.source((await hosts.ask(async (host) => await host.ask("sealed-source", { submission }))).sealed),
      status: async (request, _onProgress, stop) =>
        await hosts.ask(async (host) => {
          const { status } = (await this.#readAt(host, "status", request, stop)) as ReplyOf<"status">;
          return { type: "status", status: takeStatus(parts, status, host) };
        }, stop),
      life: async (request, _onProgress, stop) =>
        decrypter.life((await this.#read("life", request, stop)) as ReplyOf<"life">),
      problems: async (request, _onProgress, stop) =>
        statements.withOpened((await this.#read("problems", request, stop)) as ReplyOf<"problems">),
      "problem-page": async (request, _onProgress, stop) => {
        const page = await statements.page(request.problem);
        return page === undefined ? await this.#read("problem-page", request, stop) : { type: "problem-page", page };
      },
      submissions: async (request, _onProgress, stop) =>
        await hosts.ask(async (host) => {
          const reply = (await this.#readAt(host, "submissions", request, stop)) as ReplyOf<"submissions">;
          return { type: "submissions", submissions: this.#withUnsent(decrypter.submissions(reply.submissions), host) };
        }, stop),
      submission: async (request, _onProgress, stop) => {
        const reply = (await this.#read("submission", request, stop)) as ReplyOf<"submission">;
        return { ...reply, submission: decrypter.submission(reply.submission) };
      },
      standings: async (request, _onProgress, stop) => {
        const reply = (await this.#read("standings", request, stop)) as ReplyOf<"standings">;
        const given = reply.packed ?? reply.standings;
        if (given === null || given.hiddenFrom === null || !decrypter.isSecretLevel) return reply;
        await this.ask("submissions", { of: store.key().signer.id }, () => {}, stop);
        const all = reply.packed ? unpacked(reply.packed) : (reply.standings?.submissions ?? []);
        const standings = { ...given, submissions: withOwnVerdicts(all, decrypter.frozen) };
        return reply.packed ? { ...reply, packed: packed(standings) } : { ...reply, standings };
      },
      "result-check": async (request, _onProgress, stop) => {
        const reply = (await this.#read("result-check", request, stop)) as ReplyOf<"result-check">;
        const { problems } = (await hosts.known()).contest.manifest;
        return (await import("./receipts.ts")).withOwnReceipts(reply, store, problems);
      },
      clarifications: async (request, _onProgress, stop) =>
        await hosts.ask(
          async (host) =>
            this.#opened((await this.#readAt(host, "clarifications", request, stop)) as GuestClarifications, host),
          stop,
        ),
      // A print request reaches the organizers as a question.
      print: async ({ title, submission, text = "" }) => {
        if (submission === undefined && text.length > PRINTED_CHARACTERS_MAX)
          throw new NodeError("DIKAST_TOO_LONG", `at most ${PRINTED_CHARACTERS_MAX} characters can be printed at once`);
        const request = submission === undefined ? { title, text } : { title, submission: submission as Hash };
        const asked = await outbox.ask({ problem: null, text: encodePrintRequest(request) }, () => {});
        return { type: "printing", id: (asked as ReplyOf<"ask">).id };
      },
    };
  }

  async ask<N extends Name>(
    name: N,
    request: RequestOf<N>,
    onProgress: (progress: ProgressOf<N>) => void,
    stop?: AbortSignal,
  ): Promise<ReplyOf<N>> {
    const answer: Answer<N> | undefined = this.#answers[name];
    const reply =
      answer?.(request, (progress) => onProgress(progress as ProgressOf<N>), stop) ?? this.#read(name, request, stop);
    return (await reply) as ReplyOf<N>;
  }

  /** What is signed must name a problem as the manifest does. Only the host knows a hidden folder's name. */
  async #withProblemId<Request extends { readonly problem?: string | null | undefined }>(
    request: Request,
  ): Promise<Request> {
    const { problem } = request;
    const { manifest } = (await this.#parts.hosts.known()).contest;
    if (problem == null || problemNamed(manifest.problems, problem) !== undefined) return request;
    const { problems } = await this.ask("problems", {}, () => {});
    return { ...request, problem: problemNamed(problems, problem)?.id ?? problem };
  }

  async #read(name: Name, request: object, stop?: AbortSignal): Promise<unknown> {
    if (CAN_WAIT.has(name)) await this.#parts.pacing.turn;
    return await this.#parts.hosts.ask(async (host) => await this.#readAt(host, name, request, stop), stop);
  }

  async #readAt(host: HostConnection, name: Name, request: object, stop?: AbortSignal): Promise<unknown> {
    const send = async (body: object): Promise<unknown> => await host.read(name, body, stop);
    return await (this.#parts.isPaged ? this.#replies.read(name, request, send) : send(request));
  }

  async #try(request: RequestOf<"try">, onProgress: OnProgress, stop?: AbortSignal): Promise<unknown> {
    const plain = new TextEncoder().encode(JSON.stringify(request));
    const run = async (host: HostConnection): Promise<unknown> => {
      await assertMayRunAt(host, stop);
      return await host.ask("sealed-try", { sealed: host.sealed(plain) }, onProgress, stop);
    };
    return await this.#parts.hosts.ask(run, stop);
  }

  /** Adds the submissions that only this browser knows. */
  #withUnsent(known: readonly SubmissionView[], host: HostConnection): readonly SubmissionView[] {
    for (const each of known) takeSubmission(this.#parts, each, host);
    const knownIds = new Set(known.map(({ submission }) => submission));
    const unsent = this.#parts.store.unlogged().flatMap(({ view }) => view ?? []);
    return [...known, ...unsent.filter(({ submission }) => !knownIds.has(submission))];
  }

  #opened(sent: GuestClarifications, host: HostConnection): ReplyOf<"clarifications"> {
    const { decrypter, outbox } = this.#parts;
    const opened = decrypter.clarifications(sent);
    // A rival could name itself as a reader.
    if (isCarrier(host)) return opened;
    for (const question of opened.questions)
      if (sent.unread.includes(question.id)) void outbox.sealAgain(question, sent.readers);
    return opened;
  }
}

/** A test run shows the program to the host. At a secret level that is allowed only at a trusted judge. */
async function assertMayRunAt(host: HostConnection, stop?: AbortSignal): Promise<void> {
  if (!isSecretLevel(host.contest.manifest)) return;
  const { status } = (await host.read("status", {}, stop)) as ReplyOf<"status">;
  if (status.secrecy?.judge === "trusted" || status.secrecy?.keys === "published") return;
  throw new NodeError(
    "DIKAST_UNTRUSTED_HOST",
    "a test run would show your code to another contestant's machine; open the page at the organizer's address to run it",
  );
}
