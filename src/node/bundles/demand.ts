/** Counts the peers that are downloading, so that a sage knows whether it has the capacity to serve them itself. */

/** So many peers can share a sage's uplink, and still get more from it than from most contestants. */
const SERVED_PEERS_MAX = 2;
/** A peer that still lacks chunks asks again within this time. */
const ASKING_MS = 5_000;

export class Demand {
  /** The peers that asked last, oldest first. One more than can be served is enough to show a crowd. */
  readonly #askedAtMs = new Map<string, number>();
  /** The number of unfinished answers to each peer. */
  readonly #answers = new Map<string, number>();

  /** A peer asks for chunks. Call the returned function once it has its answer. */
  begin(peer: string): () => void {
    this.#answers.set(peer, (this.#answers.get(peer) ?? 0) + 1);
    return () => {
      const left = (this.#answers.get(peer) ?? 1) - 1;
      if (left === 0) this.#answers.delete(peer);
      else this.#answers.set(peer, left);
      this.#askedAtMs.delete(peer);
      this.#askedAtMs.set(peer, Date.now());
      const [oldest = peer] = this.#askedAtMs.keys();
      if (this.#askedAtMs.size > SERVED_PEERS_MAX + 1) this.#askedAtMs.delete(oldest);
    };
  }

  get isLow(): boolean {
    const recent = [...this.#askedAtMs].filter(([, atMs]) => Date.now() - atMs < ASKING_MS).map(([peer]) => peer);
    return new Set([...this.#answers.keys(), ...recent]).size <= SERVED_PEERS_MAX;
  }
}
