/** The page while its node, or the demo's whole network, starts: what happens, and how far it is. */
import type { PageEvent } from "../../api/operations/index.ts";
import { HttpError } from "../http/responses.ts";
import type { PageBackend } from "./backend.ts";

export type StartingStep = Omit<Extract<PageEvent, { readonly type: "starting" }>, "type">;

/** Steps kept for a page that is opened later. */
const STEPS_MAX = 100;

export class StartingBackend implements PageBackend {
  readonly #version: string;
  readonly #steps: StartingStep[] = [];
  readonly #listeners = new Set<(event: PageEvent) => void>();

  constructor(version: string) {
    this.#version = version;
  }

  tell(step: StartingStep): void {
    if (this.#steps.length < STEPS_MAX) this.#steps.push(step);
    for (const listener of this.#listeners) listener({ type: "starting", ...step });
  }

  async call(): Promise<never> {
    throw new HttpError({ status: 503, code: "DIKAST_STARTING", reason: "the node is still starting" });
  }

  async file(): Promise<never> {
    return await this.call();
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener({ type: "hello", state: "starting", node: null, version: this.#version, at: Date.now() });
    for (const step of this.#steps) listener({ type: "starting", ...step });
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
