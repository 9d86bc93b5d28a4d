/** A worker that can reach neither the page's storage nor the network (`protocol/model/sandbox-frame.ts`). */
import type { FromWorker, ToolchainFile, ToWorker } from "../../sandbox/browser/index.ts";
import { FRAME_HTML } from "../../protocol/model/sandbox-frame.ts";
import type { Toolchains } from "./toolchains.ts";

export class ConfinedWorker {
  /** The name of its script's file. */
  readonly script: string;
  /** A failure arrives as `guard`. */
  onMessage: (message: FromWorker) => void = () => undefined;
  readonly #toolchains: Toolchains;
  readonly #frame = document.createElement("iframe");
  readonly #channel = new MessageChannel();
  readonly #installed = new Set<string>();
  readonly #closed = new AbortController();

  constructor(toolchains: Toolchains, script: string) {
    this.script = script;
    this.#toolchains = toolchains;
    // oxlint-disable-next-line unicorn/prefer-add-event-listener -- assigning also starts the port
    this.#channel.port1.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      if (data.type === "keep") void toolchains.keep(data.key, data.content);
      else this.onMessage(data);
    };
    const onError = ({ source, data }: MessageEvent): void => {
      if (source === this.#frame.contentWindow) this.#fail(data);
    };
    addEventListener("message", onError, { signal: this.#closed.signal });
    this.#start().catch((error: unknown) => this.#fail(error));
  }

  post(message: ToWorker): void {
    this.#channel.port1.postMessage(message);
  }

  /** Hands over those of the downloaded files that it does not have yet. */
  async load(files: readonly ToolchainFile[], kept: () => Promise<ReadonlyMap<string, Blob>>): Promise<void> {
    const added = [...new Set(files.map(({ name }) => name))].filter((name) => !this.#installed.has(name));
    if (added.length === 0) return;
    const archives = await Promise.all(added.map((name) => this.#toolchains.file(name)));
    this.post({ type: "install", archives, kept: await kept() });
    for (const name of added) this.#installed.add(name);
  }

  close(): void {
    this.onMessage = () => undefined;
    this.#closed.abort();
    this.#channel.port1.close();
    // Removing the frame ends its worker.
    this.#frame.remove();
  }

  #fail(reason: unknown): void {
    this.onMessage({ type: "guard", reason: `the worker failed: ${String(reason)}` });
  }

  async #start(): Promise<void> {
    const frame = this.#frame;
    const loaded = new Promise((resolve) => frame.addEventListener("load", resolve, { once: true }));
    frame.sandbox.add("allow-scripts");
    frame.hidden = true;
    frame.srcdoc = FRAME_HTML;
    // The page renders the body, and would remove it from there.
    document.head.append(frame);
    const packed = await this.#toolchains.file(this.script);
    const script = await new Response(packed.stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
    await loaded;
    frame.contentWindow?.postMessage(script, "*", [this.#channel.port2]);
  }
}
