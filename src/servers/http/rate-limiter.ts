/** Limits how often clients may ask, and how much they may keep open. */
export { clientOf, type Rate, RateLimiter } from "../../../system/platform/index.ts";

/** Counts what each client has open. */
export class Counts {
  readonly #counts = new Map<string, number>();

  of(client: string): number {
    return this.#counts.get(client) ?? 0;
  }

  /** Counts one more, until the returned function is called. */
  add(client: string): () => void {
    this.#counts.set(client, this.of(client) + 1);
    return () =>
      void (this.of(client) <= 1 ? this.#counts.delete(client) : this.#counts.set(client, this.of(client) - 1));
  }
}
