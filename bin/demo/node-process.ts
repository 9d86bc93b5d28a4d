/** One node of the demo: its process, restarted when it dies, and the connection to its API. */
import { handledElsewhere } from "../../system/errors/index.ts";
import { type AnswerTo, type ApiClient, type ApiCommand, ApiError, connectApi } from "../../src/api/client/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { Notice } from "../../sessions/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import type { Child } from "./child.ts";

export type AnyNotice = Notice | SageNotice;

/** What the demo needs of a node's process. */
export type ProcessHandle = Pick<Child, "pid" | "hasExited" | "exited" | "ready" | "stop" | "kill">;

export interface NodeProcessOptions {
  /** The name on the scoreboard. */
  readonly name: string;
  readonly dataDirectory: string;
  /** Starts the process, for the first time or after it has died. */
  readonly spawn: (restart: boolean) => ProcessHandle;
  /** If omitted, the node is not subscribed to, which saves it some work. */
  readonly onNotice?: (node: NodeProcess, notice: AnyNotice) => void;
  /** A node that never came up is not restarted, because it would fail in the same way. */
  readonly onDied: (node: NodeProcess, reason: string, startsAgain: boolean, isDeliberate: boolean) => void;
}

/** The reason that `exited` gives when the demo has killed a node on purpose, which it may do any number of times. */
export const KILLED = "killed by the demo";
const isKilledByDemo = (exitReason: string): boolean => exitReason === KILLED;
const RESTARTS_MAX = 10;

export class NodeProcess {
  readonly name: string;
  readonly dataDirectory: string;
  /** Known when it is ready for the first time. */
  id: NodeId | undefined;
  readonly #options: NodeProcessOptions;
  readonly #first = Promise.withResolvers<ProcessHandle>();
  #child: ProcessHandle | undefined;
  #api: Promise<ApiClient>;
  #restarts = 0;
  #stopping = false;

  constructor(options: NodeProcessOptions) {
    this.name = options.name;
    this.dataDirectory = options.dataDirectory;
    this.#options = options;
    this.#api = this.#first.promise.then((child) => this.#follow(child));
    this.#api.catch(handledElsewhere);
  }

  /** Starts the process, if it was not stopped before. */
  start(): void {
    if (this.#stopping) return;
    this.#child = this.#options.spawn(false);
    this.#first.resolve(this.#child);
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get isUp(): boolean {
    return this.#child?.hasExited === false;
  }

  /** The line that it printed when it was ready. @throws ChildError */
  async ready(): Promise<Readonly<Record<string, unknown>>> {
    const line = await (await this.#first.promise).ready;
    await this.#api;
    return line;
  }

  /** Sends one request, waiting for a restart if necessary. @throws ApiError if the process dies meanwhile */
  async request<Command extends ApiCommand>(command: Command): Promise<AnswerTo<Command>> {
    return await (await this.#api).request(command);
  }

  /** @throws ApiError when the process died meanwhile */
  async *stream<Command extends ApiCommand>(command: Command): AsyncGenerator<AnswerTo<Command>, void> {
    yield* (await this.#api).stream(command);
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    if (this.#child === undefined) return;
    await this.#child.stop();
    await this.#api.then((api) => api.close(), handledElsewhere);
  }

  kill(): void {
    this.#stopping = true;
    this.#child?.kill();
  }

  /** Connects to a new process and restarts it when it dies. */
  #follow(child: ProcessHandle): Promise<ApiClient> {
    const api = this.#connect(child);
    api.catch(handledElsewhere);
    void child.exited.then((reason) => {
      if (this.#stopping) return;
      const startsAgain = this.id !== undefined && this.#restarts < RESTARTS_MAX;
      const isDeliberate = isKilledByDemo(reason);
      this.#options.onDied(this, reason, startsAgain, isDeliberate);
      if (!startsAgain) return;
      if (!isDeliberate) this.#restarts += 1;
      this.#child = this.#options.spawn(true);
      this.#api = this.#follow(this.#child);
    });
    return api;
  }

  async #connect(child: ProcessHandle): Promise<ApiClient> {
    const { node } = await child.ready;
    this.id = node as NodeId;
    const api = await connectApi(this.dataDirectory);
    const { onNotice } = this.#options;
    if (onNotice !== undefined) void this.#listen(api, onNotice);
    return api;
  }

  async #listen(api: ApiClient, onNotice: (node: NodeProcess, notice: AnyNotice) => void): Promise<void> {
    try {
      // The demo uses only the state machines' notices. Those added by the node have other types and are ignored.
      for await (const body of api.stream({ type: "subscribe" }))
        if (body.type === "notice") onNotice(this, body.notice as AnyNotice);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }
}
