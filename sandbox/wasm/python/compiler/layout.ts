/** Where things are in the memory of the one build of CPython that `patches.ts` accepts. All offsets are in bytes. */

export const OBJECT = { references: 0, type: 4, size: 8 } as const;
/** An object with at least this many references is never freed, and they are not counted. */
export const IMMORTAL = 2 ** 30;
/** `tag` is 8 times the number of 30-bit digits, plus 1 for zero, 2 if negative, and 4 for a preallocated one. */
export const INT = { tag: 8, digits: 12 } as const;
export const FLOAT = { value: 8 } as const;
export const LIST = { items: 12, allocated: 16 } as const;
/** `tracked` lies before the object. It is zero unless the collector follows it. */
export const TUPLE = { tracked: -8, hash: 12, items: 16 } as const;
export const BYTES = { hash: 12, data: 16 } as const;
export const BYTEARRAY = { start: 20 } as const;
/** `asciiData` holds if `state` has both bits of `compactAscii`. An interned or static string has one of `kept`. */
export const STRING = {
  hash: 12,
  state: 16,
  asciiData: 20,
  otherData: 28,
  compact: 0x20,
  compactAscii: 0x60,
  kept: 0x83,
} as const;
export const CELL = { value: 8 } as const;
export const DICT = { keys: 24, values: 28 } as const;
export const KEYS = { log2Size: 4, log2IndexBytes: 5, kind: 6, version: 8, entries: 16, indices: 20 } as const;
export const SET = { fill: 8, used: 12, mask: 16, table: 20, hash: 24, smallTable: 32 } as const;
export const MODULE = { dict: 8 } as const;
export const METHOD = { function: 8, self: 12 } as const;
/** A built-in function and a method descriptor both point to a definition. */
export const BUILTIN = { definition: 8, self: 12 } as const;
export const DESCRIPTOR = { owner: 8, definition: 20 } as const;
export const DEFINITION = { name: 0, function: 4, flags: 8 } as const;
/** `itemBytes` is an offset in the descriptor, which starts with the type code. */
export const ARRAY = { items: 12, descriptor: 20, itemBytes: 4 } as const;
/** Offsets in the values that follow an instance, and that of its dictionary before it. */
export const VALUES = { capacity: 0, size: 1, valid: 3, items: 4, dict: -12 } as const;
export const RANGE = { length: 20 } as const;
export const RANGE_ITERATOR = { next: 8, step: 12, left: 16, bytes: 20 } as const;
export const ITERATOR = { index: 8, sequence: 12 } as const;
export const ENUMERATE = { index: 8, iterator: 12 } as const;
export const MAP = { iterators: 8, function: 12 } as const;
export const ZIP = { count: 8, iterators: 12, isStrict: 20 } as const;
/** `limit` is `maxlen`, or -1. */
export const DEQUE = { limit: 32 } as const;
/** `state` is 0 while it runs, and above that once it has ended. */
export const GENERATOR = { exception: 20, outerException: 24, state: 35, frame: 36, suspended: -2 } as const;
export const FRAME_OBJECT = { frame: 12 } as const;
export const FUNCTION = { globals: 8, builtins: 12, code: 24, defaults: 28, closure: 36, version: 72 } as const;
export const CLASS = {
  name: 12,
  basicSize: 16,
  sequence: 52,
  mapping: 56,
  hash: 60,
  flags: 84,
  weakReferences: 104,
  base: 128,
  dict: 132,
  dictOffset: 144,
  order: 172,
  version: 192,
  sharedKeys: 440,
} as const;
export const CODE = {
  constants: 12,
  names: 16,
  flags: 24,
  argumentCount: 28,
  keywordOnlyCount: 36,
  localCount: 48,
  frameWords: 52,
  freeCount: 64,
  version: 68,
  localKinds: 76,
  fileName: 80,
  /** `co_executors`, which only CPython's own compiler uses. */
  counter: 100,
  monitoring: 112,
  instructions: 128,
} as const;
export const CODE_FLAG = {
  optimized: 1,
  moreArguments: 4,
  moreKeywords: 8,
  variadic: 4 | 8,
  suspends: 0x20 | 0x80 | 0x200,
} as const;
/** Locals and stack hold pointers whose lowest bit says that the reference is not counted. `EMPTY` is no value. */
export const FRAME = {
  code: 0,
  previous: 4,
  function: 8,
  globals: 12,
  builtins: 16,
  namespace: 20,
  object: 24,
  instruction: 28,
  stack: 32,
  returnOffset: 36,
  /** It is `ENDED` once only a frame object keeps the frame. */
  owner: 38,
  locals: 40,
} as const;
export const EMPTY = 1;
export const ENDED = 2;
export const THREAD = {
  interpreter: 8,
  /** Not zero when a collection is due, or once the program has used tracing. */
  breaker: 12,
  callsLeft: 32,
  frame: 52,
  exception: 76,
  chunk: 144,
  top: 148,
  limit: 152,
  cStackLimit: 712,
} as const;
export const CHUNK = { data: 12 } as const;
/** A free list is its first object and its length. */
export const INTERPRETER = {
  collects: 3_748,
  freeFloats: 5_800,
  freeInts: 5_808,
  commonConstants: 113_820,
  nextKeysVersion: 41_308,
} as const;
export const FREE_LIST_MAX = 100;
/** The free list for tuples of n items is the nth after that for integers. */
export const FREE_TUPLES = { sizeMax: 20, countMax: 2_000 } as const;
export const CLASS_FLAG = {
  immutable: 1 << 8,
  heap: 1 << 9,
  collected: 1 << 14,
  abstract: 1 << 20,
  int: 1 << 24,
} as const;

export const TYPE = {
  int: 3_192_116,
  float: 3_185_948,
  bool: 3_153_812,
  none: 3_201_160,
  str: 3_222_768,
  bytes: 3_157_232,
  bytearray: 3_155_120,
  list: 3_190_528,
  tuple: 3_213_232,
  dict: 3_193_136,
  set: 3_210_736,
  frozenset: 3_211_296,
  slice: 3_212_112,
  range: 3_209_184,
  rangeIterator: 3_209_456,
  listIterator: 3_190_800,
  tupleIterator: 3_213_504,
  enumerate: 3_164_768,
  function: 3_187_752,
  method: 3_159_048,
  builtin: 3_199_608,
  descriptor: 3_161_872,
  code: 3_160_556,
  module: 3_200_380,
  type: 3_214_388,
  object: 3_214_792,
  generator: 3_182_832,
  frame: 3_187_196,
  map: 3_229_056,
  zip: 3_229_312,
  reversedListIterator: 3_191_072,
} as const;

export const ADDRESS = {
  none: 3_200_984,
  notImplemented: 3_201_760,
  true: 3_153_636,
  false: 3_153_652,
  /** The integer 0. Those from -5 to 256 are 16 bytes apart. */
  zero: 3_253_548,
  /** The string of the character 0. The other ASCII characters are 24 bytes apart. */
  characters: 3_288_236,
  currentThread: 4_001_308,
  /** The C functions of `BINARY_OP`, by operand. */
  binaryOperators: 3_231_264,
} as const;

/** Words that the hooks, compiled code and the host share. CPython's own data begins at 1,024. */
export const STATE = {
  /** Not zero while the interpreter reports each instruction. */
  recording: 512,
  arities: 516,
  /** What the hook returns when compiled code has left: `HOOK.resumed` or `HOOK.raised`. */
  outcome: 520,
  /** The number of objects in `WORKSPACE.doomed`. */
  doomed: 524,
  /** The objects `inf` and `-inf`. */
  infinities: 528,
  workspace: 540,
  /** Two words each (`runtime/containers.ts`). */
  spareRangeIterators: 544,
  spareListIterators: 552,
  spareTupleIterators: 560,
  /** Compiled code is not entered with a lower C stack, so it cannot make a deep recursion use more of it. */
  cStackFloor: 568,
  /** Not zero while `watching.ts` has to report these. */
  watchesIdentity: 572,
  watchesLocals: 576,
  /** A memory with fewer pages is plentiful (`shortcuts.ts`). */
  plentifulPages: 580,
  /** For `finishFrame`: a jump that always calls the hook, and where compiled code has stopped. */
  continuation: 584,
  stoppedFrame: 588,
  stoppedInstruction: 592,
  /** A 64-bit estimate of the work that compiled code has saved, in instructions of the interpreter. */
  saved: 600,
  /** For `allocator.ts`: the address of its table, an empty pool, and a list for each of 32 sizes. */
  poolTable: 608,
  sparePool: 616,
  pools: 640,
  /** The class `io.TextIOWrapper`. */
  textFile: 612,
  /** For `word-size/`. The first three have two words each. */
  lastHash: 768,
  lastSize: 776,
  castArguments: 784,
  overflow: 792,
  recentHashes: 796,
  fallbacks: 800,
  /** The iterator with which `sum` is about to continue (`shortcuts.ts`). */
  summed: 804,
  /** For `runtime/long-integers.ts`. */
  highWord: 808,
} as const;

/** Offsets in a block that is allocated at boot. */
export const WORKSPACE = {
  /** Objects without references, whose finalizers must wait until the frames are complete. */
  doomed: 0,
  /** The values that an exit passes to `leave`. */
  values: 1_024,
  /** The items of a new tuple. */
  items: 7_936,
  sharedInts: 8_192,
  /** The descriptions of exits. */
  data: 24_576,
  bytes: 262_144,
} as const;
export const SHARED_INT_BITS = 12;

/** The entries that are added to CPython's function table, and the results of `enter`. */
export const HOOK = {
  enter: 8_733,
  record: 8_734,
  call: 8_735,
  resume: 8_736,
  identity: 8_737,
  locals: 8_738,
  declined: 0,
  resumed: 1,
  raised: 2,
} as const;

/**
 * A loop's counter falls by `step` until it loses the bit `counting`, and a function's rises to `calls`. Then the hook
 * asks the host. A counter that is `compiled` plus an entry of the compiler's table runs that entry instead.
 */
export const COUNTER = { counting: 0x8000, step: 64, calls: 512, compiled: 0x4000 } as const;
export const TABLE_ENTRIES = 512;
