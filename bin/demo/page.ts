/** The demo's page. It shows startup progress, and then the contest as the first participant sees it. */
import { type PageServer, StartingBackend } from "../../src/servers/page/index.ts";
import { startPage } from "../../src/host/page.ts";
import { version } from "../../src/host/version.ts";
import type { DemoBackend } from "./backend.ts";
import type { AnyNotice } from "./node-process.ts";
import { HomePage } from "./home-page.ts";

export interface DemoPageOptions {
  readonly directory: string;
  readonly port: number;
  readonly participants: number;
  readonly onQuit: () => void;
}

export class DemoPage {
  readonly server: PageServer;
  /** Resolves when the page's client is built. */
  readonly built: Promise<void>;
  /** It outlasts a restart of the demo. */
  readonly home = new HomePage();
  #starting: StartingBackend;
  readonly #total: number;
  readonly #seen = new Set<string>();
  #backend: DemoBackend | undefined;

  constructor(server: PageServer, starting: StartingBackend, participants: number) {
    this.server = server;
    this.built = server.prepare();
    this.#starting = starting;
    // The sage, each registration, the roster, the central leader.
    this.#total = participants + 3;
    this.#report("starting the organizer's node");
  }

  static async start({ directory, port, participants, onQuit }: DemoPageOptions): Promise<DemoPage> {
    const starting = new StartingBackend(version());
    const server = await startPage({ dataDirectory: directory, port, backend: starting, onQuit });
    return new DemoPage(server, starting, participants);
  }

  onNotice(notice: AnyNotice): void {
    if (this.#backend !== undefined) return;
    if (notice.type === "admitted") this.#report(`${notice.displayName} is registered`);
    if (notice.type === "roster") this.#report("the list of participants is signed");
    if (notice.type === "leader-elected" && notice.scope === "central") this.#report("a leader is elected");
  }

  get isOpen(): boolean {
    return this.#backend?.isOpen === true;
  }

  get isElsewhere(): boolean {
    return this.#backend?.isElsewhere === true;
  }

  /** The network is up. */
  show(backend: DemoBackend): void {
    this.#backend = backend;
    this.server.setBackend(backend);
  }

  /** Shows the startup of the next network. */
  reset(): void {
    this.#starting = new StartingBackend(version());
    this.server.setBackend(this.#starting);
    this.#backend?.close();
    this.#backend = undefined;
    this.#seen.clear();
    this.#report("starting the organizer's node");
  }

  /** Open pages show `failure` as the reason why there is no contest. */
  async stop(failure?: unknown): Promise<void> {
    await this.server.close(failure);
    this.#backend?.close();
    await this.home.stop();
  }

  /** Every node reports the same events, so duplicates are dropped. */
  #report(text: string): void {
    if (this.#seen.has(text)) return;
    this.#seen.add(text);
    this.#starting.report({ text, done: this.#seen.size - 1, total: this.#total });
  }
}
