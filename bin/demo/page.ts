/** The demo's page: there before the network is, then the contest as its first participant sees it. */
import type { RemoteService } from "../../src/api/client/index.ts";
import { type PageServer, StartingBackend } from "../../src/servers/page/index.ts";
import { startPage } from "../support/page.ts";
import { version } from "../support/version.ts";
import type { AnyNotice } from "./node-process.ts";

export interface DemoPageOptions {
  readonly directory: string;
  readonly port: number;
  readonly participants: number;
}

export class DemoPage {
  readonly server: PageServer;
  /** What browsers load. */
  readonly built: Promise<void>;
  readonly #starting: StartingBackend;
  readonly #total: number;
  readonly #told = new Set<string>();
  #remote: RemoteService | undefined;

  constructor(server: PageServer, starting: StartingBackend, participants: number) {
    this.server = server;
    this.built = server.prepare();
    this.#starting = starting;
    // The sage, each registration, the roster, the central leader.
    this.#total = participants + 3;
    this.#tell("the sage starts");
  }

  static async start({ directory, port, participants }: DemoPageOptions): Promise<DemoPage> {
    const starting = new StartingBackend(version());
    const server = await startPage({ dataDirectory: directory, port, backend: starting });
    return new DemoPage(server, starting, participants);
  }

  hear(notice: AnyNotice): void {
    if (this.#remote !== undefined) return;
    if (notice.type === "admitted") this.#tell(`${notice.displayName} is registered`);
    if (notice.type === "roster") this.#tell("the sage has signed the list of participants");
    if (notice.type === "leader-elected" && notice.scope === "central") this.#tell("a central leader is elected");
  }

  /** The network is up. */
  async show(dataDirectory: string): Promise<void> {
    // Most of a node's modules: loaded after the page is there.
    const { RemoteService } = await import("../../src/api/client/index.ts");
    this.#remote = new RemoteService({ dataDirectory, version: version() });
    this.server.setBackend(this.#remote);
  }

  /** `failure`: why there is no contest; open pages are told. */
  async stop(failure?: unknown): Promise<void> {
    await this.server.close(failure);
    this.#remote?.close();
  }

  /** Every node tells the same news. */
  #tell(text: string): void {
    if (this.#told.has(text)) return;
    this.#told.add(text);
    this.#starting.tell({ text, done: this.#told.size - 1, total: this.#total });
  }
}
