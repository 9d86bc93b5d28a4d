/** The service of a node in another process, over its socket: the demo's page uses it. */
import { currentTime, setTimeout } from "../../../system/clock/index.ts";
import { AbortError, handledElsewhere, logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { type ApiClient, connectApi } from "./client.ts";
import type { OperationName, PageEvent } from "../operations/types.ts";
import type { OperationHooks } from "./wire.ts";

export interface RemoteServiceOptions {
  readonly dataDirectory: string;
  readonly version: string;
}

const RETRY_MS = 250;

/** Reconnects when the node is restarted. */
export class RemoteService {
  readonly #options: RemoteServiceOptions;
  #api: Promise<ApiClient> | undefined;

  constructor(options: RemoteServiceOptions) {
    this.#options = options;
  }

  /** @throws ApiError with the node's own code */
  async call(name: string, request: unknown, hooks: OperationHooks = {}): Promise<unknown> {
    const api = await this.#connected();
    // The node checks the name and the request.
    return await api.call(name as OperationName, request as never, hooks);
  }

  async file(
    problem: string,
    path: string,
  ): Promise<{ readonly path: string; readonly bytes: Uint8Array } | undefined> {
    const api = await this.#connected();
    const reply = await api.request({ type: "file", problem, path });
    return reply.bytes === null ? undefined : { path, bytes: Buffer.from(reply.bytes, "base64") };
  }

  /** The node runs on this machine, so its files are read directly. */
  async download(file: string): Promise<string | undefined> {
    const { downloadAt } = await import("../handlers/downloads.ts");
    return await downloadAt(this.#options.dataDirectory, file);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    const stopped = new AbortController();
    this.#reportDown(listener);
    void this.#follow(listener, stopped.signal);
    return () => stopped.abort(new AbortError("the listener unsubscribed"));
  }

  close(): void {
    void this.#api?.then((api) => api.close(), handledElsewhere);
  }

  /** Reports that the node is not running. */
  #reportDown(listener: (event: PageEvent) => void): void {
    listener({ type: "hello", state: "starting", node: null, version: this.#options.version, at: currentTime() });
  }

  async #follow(listener: (event: PageEvent) => void, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      let wasConnected = false;
      try {
        const api = await this.#connected();
        wasConnected = true;
        for await (const event of api.stream({ type: "events" }, signal)) listener(event);
      } catch (error) {
        // The node sends `hello` when it is back.
        logRoutine(NETWORK_ERRORS, "follow the node's events")(error);
        if (wasConnected && !signal.aborted) this.#reportDown(listener);
      }
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }

  async #connected(): Promise<ApiClient> {
    const api = (this.#api ??= connectApi(this.#options.dataDirectory));
    const forget = (): void => {
      if (this.#api === api) this.#api = undefined;
    };
    api.then((client) => void client.closed.then(forget), forget);
    return await api;
  }
}
