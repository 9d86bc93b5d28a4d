/**
 * Carries out effects in order, and holds back those that follow a `store` until it is durable. All waiting stores
 * share one synced write. Writing a later store early is harmless, because it looks like a crash just after that step.
 */
import type { Effect, StoreWrite } from "../../../protocol/model/index.ts";

/** Above this many waiting effects, the driver stops reading events until the stores are durable. */
export const EFFECTS_WAITING_MAX = 20_000;

export class EffectQueue {
  readonly #write: (writes: readonly StoreWrite[]) => Promise<void>;
  readonly #carryOut: (effect: Exclude<Effect, { readonly type: "store" }>) => void;
  readonly #onFatal: (error: unknown) => void;
  #waiting: Effect[] = [];
  #running = false;
  #idle: Promise<void> = Promise.resolve();
  #failed = false;

  /**
   * `carryOut` handles every effect except stores, and must not throw on external failures. `onFatal` is called once.
   */
  constructor(
    write: (writes: readonly StoreWrite[]) => Promise<void>,
    carryOut: (effect: Exclude<Effect, { readonly type: "store" }>) => void,
    onFatal: (error: unknown) => void,
  ) {
    this.#write = write;
    this.#carryOut = carryOut;
    this.#onFatal = onFatal;
  }

  get isFull(): boolean {
    return this.#waiting.length >= EFFECTS_WAITING_MAX;
  }

  get isBusy(): boolean {
    return this.#running;
  }

  push(effects: readonly Effect[]): void {
    if (effects.length === 0 || this.#failed) return;
    this.#waiting.push(...effects);
    if (!this.#running) this.#idle = this.#run();
  }

  /** Drops every effect that has not been carried out yet, and all later ones. */
  abandon(): void {
    this.#failed = true;
  }

  /** Resolves when everything so far is carried out. */
  async idle(): Promise<void> {
    while (this.#running) await this.#idle;
  }

  /** Finishes synchronously unless it has to wait for a store. */
  async #run(): Promise<void> {
    this.#running = true;
    try {
      while (this.#waiting.length > 0 && !this.#failed) {
        const batch = this.#waiting;
        this.#waiting = [];
        const writes: StoreWrite[] = [];
        for (const effect of batch) if (effect.type === "store") writes.push(...effect.writes);
        let from = 0;
        if (writes.length > 0) {
          const firstStore = batch.findIndex(({ type }) => type === "store");
          this.#perform(batch.slice(0, firstStore));
          from = firstStore;
          await this.#write(writes);
        }
        if (!this.#failed) this.#perform(batch.slice(from));
      }
    } catch (error) {
      this.#failed = true;
      this.#onFatal(error);
    } finally {
      this.#running = false;
    }
  }

  #perform(effects: readonly Effect[]): void {
    for (const effect of effects) if (effect.type !== "store") this.#carryOut(effect);
  }
}
