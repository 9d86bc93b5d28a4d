/** Serves the demo's page: the first participant's operations, and the controls. */
import { monotonicTime } from "../../system/clock/index.ts";
import { RemoteService } from "../../src/api/client/index.ts";
import { DEMO_OPERATIONS } from "../../src/api/operations/demo.ts";
import { implement, route, routeNamed, type Routes } from "../../src/api/operations/router.ts";
import type { PageEvent } from "../../src/api/operations/types.ts";
import { version } from "../../src/host/version.ts";
import type { CallHooks, PageBackend, PageFile } from "../../src/servers/page/index.ts";
import type { Controls } from "./controls.ts";
import type { HomePage } from "./home-page.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";

/** The Network view polls much more often than this. */
const ELSEWHERE_AFTER_MS = 5_000;

export class DemoBackend implements PageBackend {
  readonly #visitor: NodeProcess;
  readonly #own: RemoteService;
  readonly #sage: RemoteService;
  readonly #routes: Routes;
  #pages = 0;
  #watchedMs = 0;

  constructor({ participants, sage }: DemoNetwork, controls: Controls, home: HomePage, restart: () => void) {
    this.#visitor = participants[0] as NodeProcess;
    this.#own = new RemoteService({ dataDirectory: this.#visitor.dataDirectory, version: version() });
    this.#sage = new RemoteService({ dataDirectory: sage.dataDirectory, version: version() });
    this.#routes = implement(DEMO_OPERATIONS, {
      demo: async () => {
        await controls.refresh();
        return controls.state;
      },
      "demo-restart": () => restart(),
      "demo-control": (_context, { control }) => {
        controls.press(control);
        return controls.state;
      },
      "demo-create": async () => ({ type: "demo-create", address: await home.address() }),
    });
  }

  get isOpen(): boolean {
    return this.#pages > 0;
  }

  /** Whether a page is open, but not on the Network view. */
  get isElsewhere(): boolean {
    return this.isOpen && monotonicTime() - this.#watchedMs > ELSEWHERE_AFTER_MS;
  }

  async call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown> {
    if (routeNamed(this.#routes, operation) !== undefined)
      return await route(this.#routes, operation, request, { ...hooks, roles: ["owner"], target: {} });
    // The visitor's own node may be the killed leader. The picture must continue, and everything else waits.
    if (operation === "network") {
      this.#watchedMs = monotonicTime();
      return await this.#sage.call(operation, request, hooks);
    }
    await this.#visitor.ready();
    return await this.#own.call(operation, request, hooks);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    let hasGreeted = false;
    this.#pages += 1;
    this.#watchedMs = monotonicTime();
    const stop = this.#own.listen((event) => {
      if (event.type !== "hello") return listener(event);
      if (event.state === "starting" && hasGreeted) return;
      hasGreeted = true;
      listener({ ...event, isDemo: true });
    });
    return () => {
      this.#pages -= 1;
      stop();
    };
  }

  async file(problem: string, path: string): Promise<PageFile | undefined> {
    return await this.#own.file(problem, path);
  }

  async download(file: string): Promise<string | undefined> {
    return await this.#own.download(file);
  }

  close(): void {
    this.#own.close();
    this.#sage.close();
  }
}
