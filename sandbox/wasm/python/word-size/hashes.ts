/**
 * The hashes of a 64-bit CPython with `PYTHONHASHSEED=0` (Python/pyhash.c, and each type's `tp_hash`). `hash()` returns
 * them, and sets are ordered by them. The rest of CPython sees their narrow form.
 */
import {
  callIndirect,
  type Code,
  drop,
  either,
  f64,
  i32,
  I32,
  i64,
  type Local,
  rarely,
  repeat,
  ret,
  select,
  set,
  tee,
  when,
} from "../../binary/code.ts";
import { BYTES, CLASS, FLOAT, INT, SET, STATE, STRING, TUPLE, TYPE } from "../compiler/layout.ts";
import {
  all,
  any,
  at,
  compactValue,
  DIGIT_BITS,
  hasType,
  isAscii,
  isCompact,
  sizeOf,
  typeOf,
  word,
} from "../compiler/objects.ts";
import { cStack, moveCStack, type Prefix, prefix, type Prefixes, TYPE_BY_ARITY } from "../prefix.ts";
import {
  added,
  type Additions,
  API,
  api,
  fallback,
  hasOverflowed,
  isInt,
  type Redirection,
  release,
  valueOfInt,
} from "./functions.ts";
import { HASH_MODULUS, narrowed, notAnError } from "./narrow-hash.ts";

/** The table entries of the types' `tp_hash`. `method` is that of classes with a `__hash__`. */
const ENTRY = {
  int: 915,
  float: 716,
  complex: 422,
  str: 1_585,
  bytes: 339,
  tuple: 1_255,
  slice: 1_221,
  frozenset: 1_208,
  none: 1_095,
  method: 1_351,
  decimal: 3_289,
} as const;
const CPYTHON = {
  int: 2_045,
  float: 1_714,
  complex: 1_361,
  buffer: 4_705,
  tuple: 2_779,
  slice: 2_737,
  frozenset: 2_667,
  none: 2_468,
  method: 2_968,
  decimal: 6_522,
  builtin: 3_756,
  slotWrapper: 2_969,
  seed: 6_226,
} as const;
/** These return the hash of a tuple or of bytes. Most keep it in the object, at the offset `cache`. */
const FORWARDING: Readonly<Record<string, { readonly entry: number; readonly cache?: number }>> = {
  range: { entry: 1_147 },
  memoryview: { entry: 1_047, cache: 16 },
  timedelta: { entry: 5_564, cache: 8 },
  date: { entry: 5_591, cache: 8 },
  time: { entry: 5_613, cache: 8 },
  datetime: { entry: 5_650, cache: 8 },
};
/** The string `__hash__`, the variable with `TypeError`, and "__hash__ method should return an integer". */
const ADDRESS_OF = { name: 3_267_020, typeError: 3_165_344, message: 104_716 } as const;
const [COMPLEX, SLICE] = [{ real: 8, imaginary: 16 }, { parts: 8 }] as const;
const XX_PRIMES = {
  first: 11_400_714_785_074_694_791n,
  second: 14_029_467_366_897_019_727n,
  fifth: 2_870_177_450_012_600_261n,
};
const SIP_STATE = [0x736f_6d65_7073_6575n, 0x646f_7261_6e64_6f6dn, 0x6c79_6765_6e65_7261n, 0x7465_6462_7974_6573n];

const failure = ret(i64.of(-1));
const unsigned = (value: bigint): Code => i64.of(BigInt.asIntN(64, value));
const rotated = (value: Code, bits: number): Code => [value, i64.of(bits), 0x89];
/** Multiplies by a power of two, modulo `HASH_MODULUS`. */
const doubled = (value: Code, times: Code): Code =>
  i64.or(i64.and(i64.shl(value, times), HASH_MODULUS), i64.shrU(value, i64.sub(i64.of(61), times)));
const withSign = (hash: Local, isNegative: Code): Code => [
  when(isNegative, set(hash, i64.sub(i64.of(0), hash))),
  notAnError(hash),
];

/**
 * Objects have room only for their narrow hash, so a table keeps recent wide ones by address. Every computation writes
 * to it, so an object with a narrow hash never finds the entry of an earlier object at its address.
 */
const RECENT = { bits: 11, entryBytes: 16, hash: 8 } as const;
export const RECENT_HASHES_BYTES = RECENT.entryBytes * 2 ** RECENT.bits;
const entryFor = (address: Code): Code =>
  i32.add(word(STATE.recentHashes), i32.and(i32.shl(address, 1), RECENT_HASHES_BYTES - RECENT.entryBytes));
const lastHash = i64.load(i32.of(STATE.lastHash));

const remember = (address: Code, hash: Code, entry: Local): Code => [
  i32.store(tee(entry, entryFor(address)), 0, address),
  i64.store(entry, RECENT.hash, hash),
  i64.store(i32.of(STATE.lastHash), 0, hash),
];

const returnIfRecent = (address: Code, narrow: Code, hash: Local, scratch: Local): Code =>
  when(
    all(i32.eq(i32.load(tee(scratch, entryFor(address))), address), i32.ne(narrow, -1)),
    set(hash, i64.load(scratch, RECENT.hash)),
    when(i32.eq(narrowed(hash, scratch), narrow), ret(hash)),
  );

const hashOf = (object: Code): Code => added.hashBy(i32.load(typeOf(object), CLASS.hash), object);

/** Half a round of SipHash. */
const half = (p: Local, q: Local, r: Local, s: Local, first: number, second: number): Code => [
  set(q, i64.xor(rotated(q, first), tee(p, i64.add(p, q)))),
  set(s, i64.xor(rotated(s, second), tee(r, i64.add(r, s)))),
  set(p, rotated(p, 32)),
];

/** SipHash-1-3 with a key of zeros. */
const hashOfBuffer = prefix("iilllll", (data, length, place, end, a, b, c, d, block) => {
  const round = [half(a, b, c, d, 13, 16), half(c, b, a, d, 17, 21)];
  const absorb = (value: Code): Code => [set(d, i64.xor(d, tee(block, value))), round, set(a, i64.xor(a, block))];
  // Every block of memory is followed by the allocator's own data, so the last load stays within bounds.
  const rest = i64.and(i64.load(place), i64.sub(i64.shl(i64.of(1), i64.extendU(i32.shl(length, 3))), 1));
  return [
    when(
      length,
      [a, b, c, d].map((each, i) => set(each, i64.of(SIP_STATE[i]!))),
      set(end, i32.add(tee(place, data), i32.and(length, -8))),
      repeat(i32.ne(place, end), absorb(i64.load(place)), set(place, i32.add(place, 8))),
      absorb(i64.or(rest, i64.shl(i64.extendU(length), 56))),
      set(c, i64.xor(c, 0xff)),
      [round, round, round],
      set(a, i64.xor(i64.xor(a, b), i64.xor(c, d))),
      set(a, notAnError(a)),
    ),
    remember(data, a, place),
    a,
  ];
});

/** Takes over the reference to what a `__hash__` has returned. */
const hashOfResult = (result: Code, hash: Local): Code => [
  set(hash, valueOfInt(result)),
  when(hasOverflowed, set(hash, added.hashOfInt(result))),
  release(result),
  set(hash, notAnError(hash)),
];

/** The wide hash that the `tp_hash` with this entry stands for. Hashes of addresses have only 32 bits. */
const hashBy = prefix("iiil", (entry, object, data, length, scratch, hash) => {
  const is = (kind: keyof typeof ENTRY): Code => i32.eq(entry, ENTRY[kind]);
  const cached = (address: Code, offset: number, compute: Code): Code => [
    returnIfRecent(address, i32.load(object, offset), hash, scratch),
    set(hash, compute),
    when(i32.eq(i32.load(object, offset), -1), i32.store(object, offset, narrowed(hash, scratch))),
    ret(hash),
  ];
  const state = i32.load(object, STRING.state);
  const inline = i32.add(object, select(isAscii(object), i32.of(STRING.asciiData), i32.of(STRING.otherData)));
  const ofFloat = (offset: number): Code => added.hashOfFloat(object, f64.load(object, offset));
  const usual = callIndirect(TYPE_BY_ARITY[1], entry, object);
  return [
    when(is("tuple"), cached(object, TUPLE.hash, added.hashOfTuple(object))),
    when(
      is("str"),
      set(data, either(i32.and(state, STRING.compact), inline, i32.load(object, STRING.otherData), I32)),
      set(length, i32.mul(sizeOf(object), i32.and(i32.shrU(state, 2), 7))),
      cached(data, STRING.hash, added.hashOfBuffer(data, length)),
    ),
    when(is("int"), ret(added.hashOfInt(object))),
    when(is("float"), ret(ofFloat(FLOAT.value))),
    when(
      is("bytes"),
      set(data, i32.add(object, BYTES.data)),
      cached(data, BYTES.hash, added.hashOfBuffer(data, sizeOf(object))),
    ),
    when(is("none"), ret(i64.of(0xfca8_6420))),
    when(is("method"), ret(added.hashByMethod(object))),
    when(
      is("frozenset"),
      cached(object, SET.hash, [set(hash, added.hashOfSet(object)), remember(object, hash, scratch), hash]),
    ),
    when(
      is("complex"),
      set(hash, i64.add(ofFloat(COMPLEX.real), i64.mul(ofFloat(COMPLEX.imaginary), 1_000_003))),
      ret(notAnError(hash)),
    ),
    when(is("slice"), ret(added.hashOfItems(i32.add(object, SLICE.parts), i32.of(3)))),
    when(
      is("decimal"),
      when(i32.eqz(tee(data, api.PyObject_CallOneArg(fallback("hash_of_decimal"), object))), failure),
      hashOfResult(data, hash),
      remember(object, hash, scratch),
      ret(hash),
    ),
    Object.values(FORWARDING).map(({ entry: own, cache }) =>
      when(
        i32.eq(entry, own),
        cache === undefined ? [] : i32.store(object, cache, i32.of(-1)),
        when(i32.eq(usual, -1), failure),
        ret(lastHash),
      ),
    ),
    i64.extend(either(entry, usual, api.PyObject_Hash(object), I32)),
  ];
});

export const HASH_ADDITIONS = {
  hashBy,
  hashOfBuffer,

  hashOfInt: prefix("il", (object, left, hash) => [
    set(left, i32.shrU(i32.load(object, INT.tag), 3)),
    repeat(
      left,
      set(left, i32.sub(left, 1)),
      set(hash, i64.add(doubled(hash, i64.of(DIGIT_BITS)), i64.load32(at(object, left), INT.digits))),
      set(hash, select(i64.geU(hash, HASH_MODULUS), i64.sub(hash, HASH_MODULUS), hash)),
    ),
    withSign(hash, i32.and(i32.load(object, INT.tag), 2)),
  ]),

  hashOfFloat: prefix("lll", (object, value, bits, exponent, hash) => [
    rarely(f64.ne(value, value), ret(i64.extend(api.Py_HashPointer(object)))),
    set(exponent, i64.and(i64.shrU(tee(bits, i64.bitsOf(value)), 52), 0x7ff)),
    set(hash, i64.and(bits, 2n ** 52n - 1n)),
    either(i64.eqz(exponent), set(exponent, i64.of(1)), set(hash, i64.or(hash, 2n ** 52n))),
    either(i64.eq(exponent, 0x7ff), set(hash, i64.of(314_159)), [
      // The value is the mantissa times 2^(exponent - 1075), and 2^61 is 1.
      set(exponent, i64.remU(i64.add(exponent, 18 * 61 - 1_075), 61)),
      set(hash, doubled(hash, exponent)),
    ]),
    withSign(hash, i64.lt(bits, 0)),
  ]),

  /** The variant of xxHash that tuples and slices use. */
  hashOfItems: prefix("ill", (place, count, item, lane, hash) => [
    set(hash, i64.of(XX_PRIMES.fifth)),
    repeat(
      count,
      either(
        all(hasType(tee(item, i32.load(place)), TYPE.int), isCompact(item)),
        [set(lane, compactValue(item)), set(lane, notAnError(lane))],
        rarely(i64.eq(tee(lane, hashOf(item)), -1), failure),
      ),
      set(
        hash,
        i64.mul(rotated(i64.add(hash, i64.mul(lane, unsigned(XX_PRIMES.second))), 31), unsigned(XX_PRIMES.first)),
      ),
      set(place, i32.add(place, 4)),
      set(count, i32.sub(count, 1)),
    ),
    notAnError(hash),
  ]),

  hashOfTuple: prefix("il", (tuple, scratch, hash) => [
    rarely(i64.eq(tee(hash, added.hashOfItems(i32.add(tuple, TUPLE.items), sizeOf(tuple))), -1), failure),
    set(hash, i64.add(hash, i64.xor(i64.extendU(sizeOf(tuple)), XX_PRIMES.fifth ^ 3_527_539n))),
    set(hash, select(i64.eq(hash, -1), i64.of(1_546_275_796), hash)),
    remember(tuple, hash, scratch),
    hash,
  ]),

  hashByMethod: prefix("il", (object, result, hash) => [
    moveCStack(-16),
    set(result, api.maybe_call_special_no_args(object, i32.of(ADDRESS_OF.name), cStack)),
    moveCStack(16),
    rarely(
      i32.eqz(result),
      when(i32.eqz(api.PyErr_Occurred()), drop(api.PyObject_HashNotImplemented(object))),
      failure,
    ),
    rarely(
      i32.eqz(isInt(result)),
      release(result),
      api.PyErr_SetString(word(ADDRESS_OF.typeError), i32.of(ADDRESS_OF.message)),
      failure,
    ),
    hashOfResult(result, hash),
    remember(object, hash, result),
    hash,
  ]),

  /** The wide hash of an object whose narrow one is known. If that was just computed, no Python code runs again. */
  hashAgain: prefix("iil", (object, narrow, entry, scratch, hash) => [
    when(i32.eq(tee(entry, i32.load(typeOf(object), CLASS.hash)), ENTRY.int), ret(added.hashOfInt(object))),
    when(
      any(...[ENTRY.tuple, ENTRY.method, ENTRY.decimal].map((each) => i32.eq(entry, each))),
      returnIfRecent(object, narrow, hash, scratch),
    ),
    added.hashBy(entry, object),
  ]),

  /** `random.seed` turns the hash of a float into an integer, with these two calls. */
  hashForSeed: prefix("", (object) => [
    i64.store(i32.of(STATE.lastHash), 0, hashOf(object)),
    select(i64.eq(lastHash, -1), i32.of(-1), i32.of(0)),
  ]),
  seedOfHash: prefix("", () => api.PyLong_FromUnsignedLongLong(lastHash)),
} satisfies Additions;

const returnNarrow = (wide: Code, hash: Local, scratch: Local): Code => [set(hash, wide), ret(narrowed(hash, scratch))];
const returnAsInt = (wide: Code, hash: Local): Code => [
  when(i64.eq(tee(hash, wide), -1), ret(i32.of(0))),
  ret(api.PyLong_FromLongLong(hash)),
];
const slotOf = (kind: keyof typeof ENTRY): Prefix =>
  prefix("il", (object, scratch, hash) => returnNarrow(added.hashBy(i32.of(ENTRY[kind]), object), hash, scratch));
const WIDE_ENTRIES = [...Object.values(ENTRY), ...Object.values(FORWARDING).map(({ entry }) => entry)];

export const HASHES: Prefixes = {
  ...Object.fromEntries(
    (["float", "complex", "slice", "none", "method", "decimal"] as const).map((kind) => [CPYTHON[kind], slotOf(kind)]),
  ),
  [CPYTHON.int]: prefix("il", (object, scratch, hash) =>
    when(i32.eqz(isCompact(object)), returnNarrow(added.hashOfInt(object), hash, scratch)),
  ),
  [CPYTHON.buffer]: prefix("il", (data, length, scratch, hash) =>
    returnNarrow(added.hashOfBuffer(data, length), hash, scratch),
  ),
  [CPYTHON.tuple]: prefix("il", (tuple, narrow, hash) => [
    when(
      i32.eq(tee(narrow, i32.load(tuple, TUPLE.hash)), -1),
      set(hash, added.hashOfTuple(tuple)),
      i32.store(tuple, TUPLE.hash, tee(narrow, narrowed(hash, narrow))),
    ),
    ret(narrow),
  ]),
  [CPYTHON.frozenset]: prefix("", (object) =>
    when(i32.eq(i32.load(object, SET.hash), -1), drop(added.hashBy(i32.of(ENTRY.frozenset), object))),
  ),
  [CPYTHON.builtin]: prefix("l", (_module, object, hash) => returnAsInt(hashOf(object), hash)),
  // It serves both `__hash__` and `__len__`.
  [CPYTHON.slotWrapper]: prefix("l", (object, args, entry, hash) =>
    when(
      all(i32.eqz(sizeOf(args)), any(...WIDE_ENTRIES.map((each) => i32.eq(entry, each)))),
      returnAsInt(added.hashBy(entry, object), hash),
    ),
  ),
};

export const HASH_REDIRECTIONS: readonly Redirection[] = [
  { within: CPYTHON.seed, from: API.PyObject_Hash, to: "hashForSeed" },
  { within: CPYTHON.seed, from: API.PyLong_FromSize_t, to: "seedOfHash" },
];
