/**
 * Carries out effects in order. An effect is what a step of the state machine asks for: a message, a timer, or a
 * `store`, which is a write to the disk. Effects that follow a `store` are held back until it is durable, so that a
 * node never sends a vote that a crash could make it forget.
 *
 * All waiting stores share one synced write. Writing a later store early is harmless, because it looks like a crash
 * just after that step.
 */
import type { Effect, StoreWrite } from "../../../protocol/model/index.ts";

/** Above this many waiting effects, the driver stops reading events until the stores are durable. */
export const EFFECTS_WAITING_MAX = 20_000;

export class EffectQueue {
  readonly #write: (writes: readonly StoreWrite[]) => Promise<void>;
  readonly #carryOut: (effect: Exclude<Effect, { readonly type: "store" }>) => void;
  readonly #onFatal: (error: unknown) => void;
  #waiting: Effect[] = [];
  #isRunning = false;
  #currentRun: Promise<void> = Promise.resolve();
  #isAbandoned = false;

  /**
   * `carryOut` handles every effect except stores, and must not throw on external failures. `onFatal` is called once,
   * if a write or an effect fails. Nothing is carried out after that.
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
    return this.#isRunning;
  }

  push(effects: readonly Effect[]): void {
    if (effects.length === 0 || this.#isAbandoned) return;
    this.#waiting.push(...effects);
    if (!this.#isRunning) this.#currentRun = this.#run();
  }

  /** Drops every effect that has not been carried out yet, and all later ones. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  /** Resolves when everything so far is carried out. */
  async idle(): Promise<void> {
    while (this.#isRunning) await this.#currentRun;
  }

  /** Finishes synchronously unless it has to wait for a store. */
  async #run(): Promise<void> {
    this.#isRunning = true;
    try {
      while (this.#waiting.length > 0 && !this.#isAbandoned) {
        const batch = this.#waiting;
        this.#waiting = [];
        const writes: StoreWrite[] = [];
        for (const effect of batch) if (effect.type === "store") writes.push(...effect.writes);

        // The effects before the first store depend on no write, so they do not wait for the disk.
        let heldFrom = 0;
        if (writes.length > 0) {
          const firstStore = batch.findIndex(({ type }) => type === "store");
          this.#carryOutAll(batch.slice(0, firstStore));
          heldFrom = firstStore;
          await this.#write(writes);
        }
        if (!this.#isAbandoned) this.#carryOutAll(batch.slice(heldFrom));
      }
    } catch (error) {
      this.#isAbandoned = true;
      this.#onFatal(error);
    } finally {
      this.#isRunning = false;
    }
  }

  #carryOutAll(effects: readonly Effect[]): void {
    for (const effect of effects) if (effect.type !== "store") this.#carryOut(effect);
  }
}
