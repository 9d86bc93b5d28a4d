/** The objects that the compiler recognizes and that have no fixed address. They are looked up at boot. */
import type { Heap } from "./heap.ts";
import { BUILTIN, DESCRIPTOR, TYPE } from "./layout.ts";

/** Python expressions. A C function is known by its definition, which its bound methods share. */
const EXPRESSIONS = {
  deque: "collections.deque",
  defaultdict: "collections.defaultdict",
  asciiIterator: "type(iter('a'))",
  textFile: "io.TextIOWrapper",
  emptyString: "''",
  fallbacks: "_word_size.FALLBACKS",
  array: "array.array",
  arrayIterator: "type(iter(array.array('b')))",
  isinstance: "isinstance",
  abs: "abs",
  chr: "chr",
  divmod: "divmod",
  len: "len",
  max: "max",
  min: "min",
  ord: "ord",
  pow: "pow",
  gcd: "math.gcd",
  sqrt: "math.sqrt",
  heappush: "heapq.heappush",
  heappop: "heapq.heappop",
  append: "list.append",
  pop: "list.pop",
  get: "dict.get",
  add: "set.add",
  split: "str.split",
  splitBytes: "bytes.split",
  appendToDeque: "collections.deque.append",
  appendLeft: "collections.deque.appendleft",
  popFromDeque: "collections.deque.pop",
  popLeft: "collections.deque.popleft",
  bitLength: "int.bit_length",
  bitCount: "int.bit_count",
} as const;
export type Known = Readonly<Record<keyof typeof EXPRESSIONS, number>>;

/** It prints their addresses. */
export const KNOWN_SCRIPT = `exec("""import _word_size, array, collections, heapq, io, math, os
os.write(1, " ".join(str(id(each)) for each in (${Object.values(EXPRESSIONS).join(", ")})).encode())""", {})`;

export function readKnown(heap: Heap, printed: string): Known {
  const addresses = printed.split(" ").map((text) => {
    const object = heap.pin(Number(text));
    if (heap.typeOf(object) === TYPE.builtin) return heap.word(object, BUILTIN.definition);
    return heap.typeOf(object) === TYPE.descriptor ? heap.word(object, DESCRIPTOR.definition) : object;
  });
  return Object.fromEntries(Object.keys(EXPRESSIONS).map((name, i) => [name, addresses[i]])) as Known;
}
