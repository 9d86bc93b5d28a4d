/** A live view of a map that converts each value when it is read, so that making the view costs nothing. */
export class MappedView<Key, Value> extends Map<Key, Value> {
  readonly #source: ReadonlyMap<Key, Value>;
  readonly #convert: (value: Value) => Value;

  constructor(source: ReadonlyMap<Key, Value>, convert: (value: Value) => Value) {
    super();
    this.#source = source;
    this.#convert = convert;
  }

  override get size(): number {
    return this.#source.size;
  }

  override has(key: Key): boolean {
    return this.#source.has(key);
  }

  override get(key: Key): Value | undefined {
    const value = this.#source.get(key);
    return value === undefined ? undefined : this.#convert(value);
  }

  override keys(): MapIterator<Key> {
    return this.#source.keys();
  }

  override *values(): MapIterator<Value> {
    for (const value of this.#source.values()) yield this.#convert(value);
  }

  override *entries(): MapIterator<[Key, Value]> {
    for (const [key, value] of this.#source) yield [key, this.#convert(value)];
  }

  override [Symbol.iterator](): MapIterator<[Key, Value]> {
    return this.entries();
  }

  override forEach(visit: (value: Value, key: Key, map: Map<Key, Value>) => void): void {
    for (const [key, value] of this) visit(value, key, this);
  }
}
