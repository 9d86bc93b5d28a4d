/**
 * The queues and the lodash functions that LeetCode's solutions use without an import. This is our own implementation
 * of their interfaces. It is loaded when one of its names is first used.
 */
export const LIBRARY_GLOBALS = [
  "PriorityQueue",
  "MinPriorityQueue",
  "MaxPriorityQueue",
  "Queue",
  "Deque",
  "Stack",
  "_",
];

export const JAVASCRIPT_LIBRARY = `module.exports = () => {
const same = (value) => value;
const ascending = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

class PriorityQueue {
  #items = [];
  #compare;
  constructor(compare, values = []) {
    this.#compare = compare.compare ?? compare;
    for (const value of values) this.#insert(value);
  }
  static fromArray(values, compare) {
    const queue = new this(compare);
    for (const value of values) queue.enqueue(value);
    return queue;
  }
  #insert(value) {
    const items = this.#items, compare = this.#compare;
    let at = items.length;
    for (let parent; at > 0 && compare(items[(parent = (at - 1) >> 1)], value) > 0; at = parent) items[at] = items[parent];
    items[at] = value;
  }
  enqueue(value) { this.#insert(value); return this; }
  dequeue() {
    const items = this.#items, compare = this.#compare, first = this.front(), last = items.pop(), size = items.length;
    let at = 0;
    for (let child = 1; child < size; at = child, child = 2 * at + 1) {
      if (child + 1 < size && compare(items[child], items[child + 1]) > 0) child++;
      if (!(compare(last, items[child]) > 0)) break;
      items[at] = items[child];
    }
    if (size > 0) items[at] = last;
    return first;
  }
  push(value) { return this.enqueue(value); }
  pop() { return this.dequeue(); }
  front() { return this.#items[0] ?? null; }
  back() { return this.isEmpty() ? null : this.#items.reduce((a, b) => (this.#compare(b, a) > 0 ? b : a)); }
  size() { return this.#items.length; }
  isEmpty() { return this.#items.length === 0; }
  clear() { this.#items = []; }
  contains(test) { return this.#items.some(test); }
  remove(test) {
    const all = this.toArray();
    this.#items = all.filter((each) => !test(each));
    return all.filter(test);
  }
  toArray() { return [...this.#items].sort((a, b) => (this.#compare(a, b) > 0 ? 1 : -1)); }
  *[Symbol.iterator]() { while (!this.isEmpty()) yield this.dequeue(); }
}

// The older interface returns { element, priority }, and the newer one the element. With a plain number and no options,
// nothing says which is meant, so the number gets both properties.
function servePlainValues() {
  for (const { prototype } of [Number, BigInt, String])
    for (const name of ["element", "priority"])
      if (!(name in prototype)) Object.defineProperty(prototype, name, { get() { return this.valueOf(); } });
}
const orderedQueue = (sign) => class extends PriorityQueue {
  #priorityOf;
  #wraps;
  constructor(options, values = []) {
    const key = typeof options === "function" ? options : options?.priority ?? same;
    super(options?.compare ?? ((a, b) => sign * (this.#wraps ? ascending(a.priority, b.priority) : ascending(key(a), key(b)))));
    this.#priorityOf = key;
    this.#wraps = options?.priority !== undefined;
    if (options === undefined) servePlainValues();
    for (const value of values) this.enqueue(value);
  }
  enqueue(element, priority) {
    if (priority !== undefined && this.#priorityOf === same && this.isEmpty()) this.#wraps = true;
    return super.enqueue(this.#wraps ? { priority: priority ?? this.#priorityOf(element), element } : element);
  }
};

class Deque {
  #items = new Map();
  #start = 0;
  constructor(values = []) { for (const value of values) this.pushBack(value); }
  static fromArray(values) { return new this(values); }
  pushFront(value) { this.#items.set(--this.#start, value); return this; }
  pushBack(value) { this.#items.set(this.#start + this.size(), value); return this; }
  popFront() { const value = this.front(); this.#items.delete(this.#start++); return value; }
  popBack() { const value = this.back(); this.#items.delete(this.#start + this.size() - 1); return value; }
  front() { return this.#items.get(this.#start) ?? null; }
  back() { return this.#items.get(this.#start + this.size() - 1) ?? null; }
  size() { return this.#items.size; }
  isEmpty() { return this.#items.size === 0; }
  clear() { this.#items.clear(); }
  toArray() { return Array.from({ length: this.size() }, (_, i) => this.#items.get(this.#start + i)); }
  clone() { return new this.constructor(this.toArray()); }
}
class Queue extends Deque {
  enqueue(value) { return this.pushBack(value); }
  dequeue() { return this.popFront(); }
  push(value) { return this.pushBack(value); }
  pop() { return this.popFront(); }
}
class Stack extends Deque {
  push(value) { return this.pushBack(value); }
  pop() { return this.popBack(); }
  peek() { return this.back(); }
}

const getter = (key = same) => (typeof key === "function" ? (value) => key(value) : (value) => value[key]);
const best = (sign) => (list, key) => {
  const get = getter(key);
  return list.length === 0 ? undefined : [...list].reduce((a, b) => (sign * ascending(get(b), get(a)) > 0 ? b : a));
};
const search = (isBefore) => (list, value, key) => {
  const get = getter(key);
  let low = 0;
  for (let high = list.length; low < high; ) {
    const middle = (low + high) >> 1;
    if (isBefore(get(list[middle]), get(value))) low = middle + 1; else high = middle;
  }
  return low;
};
const _ = {
  sumBy: (list, key) => [...list].map(getter(key)).reduce((a, b) => a + b, 0),
  sum: (list) => _.sumBy(list),
  mean: (list) => _.sum(list) / list.length,
  maxBy: best(1),
  minBy: best(-1),
  max: (list) => _.maxBy(list),
  min: (list) => _.minBy(list),
  clamp: (value, low, high) => Math.max(low, Math.min(value, high)),
  first: (list) => list[0],
  last: (list) => list[list.length - 1],
  uniq: (list) => [...new Set(list)],
  flatten: (list) => list.flat(),
  times: (length, make = same) => Array.from({ length }, (_, i) => make(i)),
  range: (start, end, step = start < end ? 1 : -1) =>
    end === undefined ? _.range(0, start) : _.times(Math.ceil((end - start) / (step || 1)), (i) => start + i * step),
  chunk: (list, size = 1) => _.times(Math.ceil(list.length / size), (i) => [...list.slice(i * size, (i + 1) * size)]),
  zip: (...lists) => _.times(_.max(lists.map((list) => list.length)), (i) => lists.map((list) => list[i])),
  groupBy(list, key) {
    const groups = Object.create(null), get = getter(key);
    for (const value of Object.values(list)) (groups[get(value)] ??= []).push(value);
    return { ...groups };
  },
  countBy: (list, key) => Object.fromEntries(Object.entries(_.groupBy(list, key)).map(([name, group]) => [name, group.length])),
  sortBy(list, ...keys) {
    const getters = keys.length === 0 ? [same] : keys.flat().map((key) => getter(key));
    return Object.values(list).sort((a, b) => getters.reduce((order, get) => order || ascending(get(a), get(b)), 0));
  },
  sortedIndex: search((a, b) => a < b),
  sortedIndexBy: search((a, b) => a < b),
  sortedLastIndex: search((a, b) => a <= b),
  sortedLastIndexBy: search((a, b) => a <= b),
  difference(list, ...others) { const taken = new Set(others.flat()); return list.filter((each) => !taken.has(each)); },
  intersection: (list, ...others) => others.reduce((kept, other) => _.difference(kept, _.difference(kept, other)), _.uniq(list)),
  cloneDeep: (value) => structuredClone(value),
  isEqual: (a, b) => require("util").isDeepStrictEqual(a, b),
  memoize(compute, keyOf = same) {
    const cache = new Map();
    return (...values) => {
      const key = keyOf(...values);
      if (!cache.has(key)) cache.set(key, compute(...values));
      return cache.get(key);
    };
  },
};
const absent = (name) => () => {
  throw new Error("The judge has only a part of lodash, without _." + name + ". It has " + Object.keys(_).sort().join(", ") + ".");
};
Object.setPrototypeOf(_, new Proxy({}, { get: (plain, name) => (typeof name === "symbol" || name in plain ? plain[name] : absent(name)) }));
return { PriorityQueue, MinPriorityQueue: orderedQueue(1), MaxPriorityQueue: orderedQueue(-1), Queue, Deque, Stack, _ };
};
`;
