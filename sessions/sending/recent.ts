/** A map that forgets its oldest entries when it is too heavy, and entries that are too old. */
export class Recent<Key, Value> {
  readonly #entries = new Map<Key, { readonly value: Value; readonly weight: number; readonly setMs: number }>();
  readonly #weightMax: number;
  readonly #ageMsMax: number;
  #weight = 0;

  constructor(weightMax: number, ageMsMax: number) {
    this.#weightMax = weightMax;
    this.#ageMsMax = ageMsMax;
  }

  get weight(): number {
    return this.#weight;
  }

  get(key: Key): Value | undefined {
    return this.#entries.get(key)?.value;
  }

  set(key: Key, value: Value, nowMs: number, weight = 1): void {
    this.delete(key);
    this.#entries.set(key, { value, weight, setMs: nowMs });
    this.#weight += weight;
    if (this.#weight > this.#weightMax) this.#trim(nowMs, TRIMMED_SHARE * this.#weightMax);
  }

  delete(key: Key): void {
    this.#weight -= this.#entries.get(key)?.weight ?? 0;
    this.#entries.delete(key);
  }

  expire(nowMs: number): void {
    this.#trim(nowMs, this.#weightMax);
  }

  #trim(nowMs: number, weightMax: number): void {
    for (const [key, { setMs }] of this.#entries) {
      if (this.#weight <= weightMax && nowMs - setMs < this.#ageMsMax) return;
      this.delete(key);
    }
  }
}

/** Finding a map's first entry is slow after many deletions, so a full map makes room for more than one. */
const TRIMMED_SHARE = 7 / 8;
