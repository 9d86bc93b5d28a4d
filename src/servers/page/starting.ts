/** The page's backend while its node, or the demo's network, is starting. It reports progress. */
import { currentTime } from "../../../system/clock/index.ts";
import type { PageEvent } from "../../api/operations/index.ts";
import { ApiError } from "../../api/client/index.ts";
import type { PageBackend } from "./backend.ts";

export type StartingStep = Omit<Extract<PageEvent, { readonly type: "starting" }>, "type">;

/** A page that opens later is sent the earlier steps. */
const STEPS_MAX = 100;

export class StartingBackend implements PageBackend {
  readonly #version: string;
  readonly #steps: StartingStep[] = [];
  readonly #listeners = new Set<(event: PageEvent) => void>();

  constructor(version: string) {
    this.#version = version;
  }

  report(step: StartingStep): void {
    if (this.#steps.length < STEPS_MAX) this.#steps.push(step);
    for (const listener of this.#listeners) listener({ type: "starting", ...step });
  }

  async call(): Promise<never> {
    throw new ApiError("DIKAST_STARTING", "the node is still starting", { status: 503 });
  }

  async file(): Promise<never> {
    return await this.call();
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener({ type: "hello", state: "starting", node: null, version: this.#version, at: currentTime() });
    for (const step of this.#steps) listener({ type: "starting", ...step });
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
