/**
 * The guests' desk of a node: what its HTTP server asks for browsers that take part without an installation. Each guest has a bounded state
 * here; none of it is lost to the guest when this node dies, because the browser goes on at another one.
 */
import { guestNameOf, hostsOf } from "../../../sessions/index.ts";
import { displayNameOf } from "../../ledger/clusters/history.ts";
import { encodeMessage, type NodeId, sealPayload, STORED } from "../../model/index.ts";
import { encodeCertificate } from "../../ledger/certificates/roster.ts";
import { fastVerifier } from "../../node/identity/index.ts";
import { askNode, type Fields, malformed, OperationError } from "../answers.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import type { GuestHost, GuestOperations, GuestReads } from "../operations/guests.ts";
import type { PageEvent } from "../operations/index.ts";
import { trialOf } from "../trial-request.ts";
import { GuestEvents } from "../guests/events.ts";
import { GUEST_READERS } from "../guests/readings.ts";
import { messageIn, opened, present, register, sourceFor } from "../guests/said.ts";
import { GuestSessions } from "./guest-sessions.ts";
import { GuestTrials } from "./guest-runs.ts";

export interface GuestCall {
  /** What the header `x-dikast` said; null: none. */
  readonly session: string | null;
  /** The browser has gone. */
  readonly signal: AbortSignal;
  readonly onNews: (news: unknown) => void;
}

export interface GuestFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

type Reply<Name extends keyof GuestOperations> = GuestOperations[Name]["reply"];

/** Of the log at once. */
const LOG_BYTES_MAX = 1024 * 1024;
const INDEX_DIGITS = 10;

/** `const desk = new GuestDesk(options); desk.open(["http://192.168.1.7:8080"])`; after `close()` no guest is answered, and other hosts are told. */
export class GuestDesk {
  readonly #options: ServiceOptions;
  readonly #sessions: GuestSessions;
  readonly #events: GuestEvents;
  readonly #trials: GuestTrials;
  /** A statement is made once for a classroom that opens it at the same moment. */
  readonly #pages = new Map<string, Promise<unknown>>();
  #logs: Promise<unknown> = Promise.resolve();
  #leave: (() => void) | undefined;
  #addresses: readonly string[] = [];

  constructor(options: ServiceOptions) {
    const { node } = options;
    this.#options = options;
    this.#sessions = new GuestSessions(node.contest, node.id, fastVerifier);
    this.#events = new GuestEvents(options);
    this.#trials = new GuestTrials(() => {
      const { evaluating, queued } = node.status();
      return evaluating + queued > 0;
    });
  }

  /** From now on this node serves guests at these addresses, and tells the other hosts. */
  open(addresses: readonly string[]): void {
    this.#addresses = addresses;
    this.#leave ??= this.#options.node.subscribe(({ type }) => void (RENEWS_PAGES.has(type) && this.#pages.clear()));
    this.#serve();
  }

  close(): void {
    this.#addresses = [];
    this.#sessions.clear();
    this.#leave?.();
    this.#leave = undefined;
    this.#serve();
  }

  #serve(): void {
    // A node that is ending hears no commands any more.
    void askNode(this.#options.node, { type: "serve-guests", pages: this.#addresses }).catch(() => undefined);
  }

  /** Where guests find this node; empty: it serves none. */
  get addresses(): readonly string[] {
    return this.#addresses;
  }

  /** Guests that this node has seen lately. */
  get count(): number {
    return this.#sessions.count;
  }

  /** Other nodes that serve guests. */
  others(): readonly GuestHost[] {
    return hostsOf(this.#options.node.state).map(({ node, pages }) => this.#hostOf(node, pages));
  }

  /** An operation of `operations/guests.ts`; the request is what the browser sent. @throws OperationError, or the signal's reason */
  async call(name: string, request: unknown, call: GuestCall): Promise<unknown> {
    if (this.#addresses.length === 0) throw new OperationError("DIKAST_GUESTS_OFF", "this node serves no guests");
    if (typeof request !== "object" || request === null) throw malformed("the request is no object");
    const fields = request as Fields;
    if (name === "invitation") return this.#invitation();
    if (name === "enter") return this.#enter(fields);
    const guest = this.#sessions.guestOf(call.session);
    if (isReading(name)) return await this.#read(name, guest, fields);
    switch (name) {
      case "hosts": {
        const host = this.#hostOf(this.#options.node.id, this.#addresses);
        return { type: "hosts", host, others: this.others(), closed: this.#closed() } satisfies Reply<"hosts">;
      }
      case "register":
        return await register(this.#options.node, messageIn(this.#options.node, fields, guest), call.signal);
      case "present":
        return await present(this.#options.node, messageIn(this.#options.node, fields, guest), call);
      case "sealed-try":
        return await this.#try(guest, fields, call);
      case "sealed-source":
        return await this.#source(guest, fields);
      case "log": {
        // A classroom's pages look at the same moment: one after the other, so that the node's own reading goes on.
        const log = this.#logs.then(async () => await this.#log(fields));
        this.#logs = log.catch(() => undefined);
        return await log;
      }
      default:
        throw malformed(`there is no operation "${name}"`);
    }
  }

  /** The listener hears `hello` before this returns, then everything else, until the returned function is called. @throws OperationError */
  listen(session: string | null, listener: (event: PageEvent) => void): () => void {
    if (this.#addresses.length === 0) throw new OperationError("DIKAST_GUESTS_OFF", "this node serves no guests");
    return this.#events.listen(this.#sessions.guestOf(session), listener);
  }

  /** A file of an open problem: for everybody. */
  async file(problem: string, path: string): Promise<GuestFile | undefined> {
    const { files } = await this.#options.node.statement(problem);
    return files.find((file) => file.path === path);
  }

  #invitation(): Reply<"invitation"> {
    const { node } = this.#options;
    const { manifestMessage, manifest, joining, now } = node.state;
    if (manifestMessage === null || manifest === null)
      throw new OperationError("DIKAST_STARTING", "this node does not know the contest yet");
    return {
      type: "invitation",
      contest: node.contest,
      manifest: base64(encodeMessage(manifestMessage)),
      authorities: (joining.seats?.chain ?? []).map((message) => base64(encodeMessage(message))),
      host: this.#hostOf(node.id, this.#addresses),
      others: this.others(),
      needsToken: manifest.registration.policy === "token",
      at: now,
      closed: this.#closed(),
    };
  }

  #closed(): string | null {
    const { manifest, live } = this.#options.node.state;
    if (manifest?.protocol === undefined)
      return "this contest was made by a version of dikast that knows no guests; join with a node";
    if (live === null) return null;
    if (this.#options.node.status().phase === "ended") return "the contest is over";
    return manifest.registration.late ? null : "the contest has begun, and takes nobody in any more";
  }

  #enter({ entry }: Fields): Reply<"enter"> {
    if (typeof entry !== "string") throw malformed("`entry` is missing");
    const { state } = this.#options.node;
    const { guest, session } = this.#sessions.enter(entry, state.now);
    return { type: "entered", session, name: guestNameOf(state, guest) ?? null };
  }

  async #read(name: keyof GuestReads, guest: NodeId, request: Fields): Promise<unknown> {
    const read = async (): Promise<unknown> => await GUEST_READERS[name](this.#options, guest, request);
    if (name !== "problem-page") return await read();
    const key = String(request["problem"]).slice(0, 100);
    const known = this.#pages.get(key);
    if (known !== undefined) return await known;
    if (this.#pages.size >= PAGES_MAX) this.#pages.clear();
    const page = read();
    this.#pages.set(key, page);
    // What could not be read is read anew.
    page.catch(() => this.#pages.delete(key));
    return await page;
  }

  async #try(guest: NodeId, request: Fields, { signal, onNews }: GuestCall): Promise<unknown> {
    const { node } = this.#options;
    const trial = trialOf(JSON.parse(new TextDecoder().decode(opened(node, request))) as Fields);
    if (guestNameOf(node.state, guest) === undefined)
      throw new OperationError("DIKAST_NOT_REGISTERED", "only guests of the contest run programs here");
    onNews({ type: "try-progress", phase: "waiting", done: 0, total: 0 });
    return await this.#trials.run(guest, signal, async () => await node.tryProgram(trial, { signal, onNews }));
  }

  async #source(guest: NodeId, request: Fields): Promise<Reply<"sealed-source">> {
    const { node } = this.#options;
    const plain = new TextEncoder().encode(JSON.stringify(await sourceFor(node, guest, request)));
    return { type: "sealed", sealed: base64(sealPayload(guest, plain, node.state.config.secretBytes)) };
  }

  async #log({ from }: Fields): Promise<Reply<"log">> {
    if (!Number.isSafeInteger(from) || (from as number) < 0) throw malformed("`from` is no block's index");
    const { node } = this.#options;
    const { rosterCertificate } = node.state;
    const first = STORED.log + String(from).padStart(INDEX_DIGITS, "0");
    const range = { from: first, to: `${STORED.log}~`, bytesMax: LOG_BYTES_MAX };
    const records = (await node.archived?.store.read(range)) ?? [];
    const last = records.at(-1)?.key.slice(STORED.log.length) ?? "";
    return {
      type: "log",
      roster: rosterCertificate === null || from !== 0 ? null : base64(encodeCertificate(rosterCertificate)),
      groups: records.map(({ value }) => base64(value)),
      isCut: last !== "" && Number(last) < (node.state.live?.chain.committed.head.index ?? -1),
    };
  }

  #hostOf(node: NodeId, addresses: readonly string[]): GuestHost {
    const { live } = this.#options.node.state;
    return { node, name: (live && displayNameOf(live.ledger.maps, node)) ?? "", addresses };
  }
}

/** Statements: more than any contest has. */
const PAGES_MAX = 200;
const RENEWS_PAGES: ReadonlySet<string> = new Set([
  "problem-changed",
  "problem-replaced",
  "keys-released",
  "contest-changed",
]);

function isReading(name: string): name is keyof GuestReads {
  return Object.hasOwn(GUEST_READERS, name);
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
}
