/**
 * Sizes, counts and indices of up to 64 bits.
 *
 * No container has 2^31 items here, so most functions give the same result for a number that is clamped to 32 bits.
 * Only ranges and classes with a `__len__` can be longer. Their clamped length stands for the one in `STATE.lastSize`.
 * A function that is not named here raises `OverflowError`, which `_word_size.py` explains.
 */
import { call, type Code, either, i32, I32, i64, repeat, ret, select, set, tee, when } from "../../binary/code.ts";
import { ADDRESS, CLASS, RANGE, STATE, TYPE } from "../compiler/layout.ts";
import { all, any, at, compactValue, hasType, isCompact, sizeOf, typeOf, word } from "../compiler/objects.ts";
import { type Prefix, prefix, type Prefixes } from "../prefix.ts";
import {
  type AddedName,
  type Additions,
  API,
  api,
  fallback,
  hasOverflowed,
  isInt,
  type Redirection,
  valueOfInt,
} from "./functions.ts";

const SIZE_MAX = 2 ** 31 - 1;
/** `decimal.MAX_PREC` and `MAX_EMAX`. */
const DECIMAL_MAX = 425_000_000;
/** The `sq_length` of classes with a `__len__`. */
const LENGTH_METHOD = 1_409;
/** The variable with `OverflowError`, and "Python int too large to convert to C ssize_t". */
const ADDRESS_OF = { overflowError: 3_165_740, message: 41_664 } as const;

const CPYTHON = {
  evaluate: 3_792,
  bisectRight: 6_013,
  bisectLeft: 6_016,
  islice: 9_346,
  rotate: 9_022,
  rotateBy: 9_015,
  cast: 2_329,
  setPrecision: 9_733,
  setEmax: 9_735,
  setEmin: 9_736,
} as const;

/** The callers of `PyLong_AsSsize_t` for which clamping is right. */
const CLAMPING = {
  "PyNumber_AsSsize_t: subscripts, repetition, __len__, islice, lru_cache and most reads": [865],
  "the argument format n: itertools.repeat and product": [4_243],
  "the length of a range, and length hints": [2_629, 863, 9_679],
  "bytearray: center, insert, ljust, pop, replace, resize, rjust, rsplit, split, zfill": [
    1_054, 1_066, 1_076, 1_084, 1_086, 1_089, 1_093, 1_095, 1_097, 1_105,
  ],
  "bytes: %, center, ljust, replace, rjust, rsplit, split, zfill": [
    1_121, 1_158, 1_176, 1_181, 1_186, 1_188, 1_190, 1_198,
  ],
  "str: %, replace, split, rsplit, center, ljust, rjust, zfill": [
    3_320, 3_354, 3_355, 3_356, 3_364, 3_372, 3_379, 3_405,
  ],
  "list and array: insert, pop": [1_957, 1_958, 5_904, 5_905],
  "deque: maxlen, insert": [8_988, 9_014],
  "itertools: tee, batched, combinations, combinations_with_replacement, permutations": [
    9_302, 9_312, 9_319, 9_330, 9_354,
  ],
  "re: match, fullmatch, search, sub, subn, findall, split, finditer, scanner": [
    9_396, 9_403, 9_404, 9_406, 9_408, 9_409, 9_410, 9_411, 9_412,
  ],
  "io: readlines, peek, readline": [9_134, 9_181, 9_250],
  "struct: unpack_from": [6_273, 6_283],
  "zlib, bz2 and lzma: decompress": [5_475, 5_502, 5_512, 5_792],
  "csv.field_size_limit and warnings.warn": [6_055, 3_551],
  "decimal: Context, prec, Emin, Emax": [6_508, 6_513, 6_515, 6_516],
};
const RETURNING_LENGTH = { len: 3_764, __len__: 2_969, length_hint: 9_679 };
const NEEDING_EXACT_LENGTH = { reversed: 1_468, insort_right: 6_014, insort_left: 6_017 };

const redirect = (callers: readonly number[], from: number, to: AddedName): Redirection[] =>
  callers.map((within) => ({ within, from, to }));

export const SIZE_REDIRECTIONS: readonly Redirection[] = [
  ...redirect(Object.values(CLAMPING).flat(), API.PyLong_AsSsize_t, "clampedSize"),
  ...redirect(Object.values(RETURNING_LENGTH), API.PyLong_FromSsize_t, "intOfLength"),
  ...redirect(Object.values(NEEDING_EXACT_LENGTH), API.PySequence_Size, "exactLength"),
  { within: CPYTHON.islice, from: API.PyNumber_AsSsize_t, to: "isliceArgument" },
  { within: CPYTHON.evaluate, from: API.PyLong_FromSsize_t, to: "intOfLength", after: API.PyObject_Size },
];

const isLarge = (object: Code): Code => all(i32.ne(isInt(object), 0), i32.eqz(isCompact(object)));

export const SIZE_ADDITIONS = {
  clampedSize: prefix("l", (object, value) => [
    when(
      isInt(object),
      when(isCompact(object), ret(i32.wrap(compactValue(object)))),
      i64.store(i32.of(STATE.lastSize), 0, tee(value, valueOfInt(object))),
      when(i64.gt(value, SIZE_MAX), ret(i32.of(SIZE_MAX))),
      when(i64.lt(value, -SIZE_MAX), ret(i32.of(-SIZE_MAX))),
    ),
    api.PyLong_AsSsize_t(object),
  ]),
  /** It leaves room for the sum of a start and a step. */
  isliceArgument: prefix("i", (object, error, size) => [
    set(size, api.PyNumber_AsSsize_t(object, error)),
    select(i32.eq(size, SIZE_MAX), i32.of(SIZE_MAX - 2 ** 28), size),
  ]),
  intOfLength: prefix("", (length) =>
    either(
      i32.eq(length, SIZE_MAX),
      api.PyLong_FromLongLong(i64.load(i32.of(STATE.lastSize))),
      api.PyLong_FromSsize_t(length),
      I32,
    ),
  ),
  exactLength: prefix("i", (object, length) => [
    when(i32.ne(tee(length, api.PySequence_Size(object)), SIZE_MAX), ret(length)),
    api.PyErr_SetString(word(ADDRESS_OF.overflowError), i32.of(ADDRESS_OF.message)),
    i32.of(-1),
  ]),
} satisfies Additions;

const countAll = (count: Code, keywords: Code): Code =>
  i32.add(count, either(keywords, sizeOf(keywords), i32.of(0), I32));

/** A search whose positions may be large is done in Python. */
const bisect = (name: "bisect_left" | "bisect_right"): Prefix =>
  prefix("ii", (_module, args, count, keywords, object, left) => {
    const inPython = ret(api.PyObject_Vectorcall(fallback(name), args, count, keywords));
    return [
      when(i32.lt(count, 2), when(keywords, inPython)),
      when(
        all(i32.ge(count, 2), i32.eqz(hasType(tee(object, i32.load(args)), TYPE.list))),
        when(hasType(object, TYPE.range), when(isLarge(i32.load(object, RANGE.length)), inPython)),
        when(i32.eq(i32.load(i32.load(typeOf(object), CLASS.sequence)), LENGTH_METHOD), inPython),
      ),
      set(left, countAll(count, keywords)),
      repeat(
        i32.gt(left, 2),
        set(object, i32.load(at(args, tee(left, i32.sub(left, 1))))),
        when(isLarge(object), inPython),
      ),
    ];
  });

const rotate = prefix("il", (deque, args, count, object, steps) =>
  when(
    i32.eq(count, 1),
    set(object, i32.load(args)),
    when(
      isLarge(object),
      set(steps, valueOfInt(object)),
      when(
        i32.eqz(hasOverflowed),
        when(
          sizeOf(deque),
          when(call(CPYTHON.rotateBy, deque, i32.wrap(i64.rem(steps, i64.extendU(sizeOf(deque))))), ret(i32.of(0))),
        ),
        ret(i32.of(ADDRESS.none)),
      ),
    ),
  ),
);

const character = (text: string): number => ADDRESS.characters + 24 * text.charCodeAt(0);

/** `memoryview.cast` gets a copy of its arguments, in which the formats of a machine word have 64 bits. */
const cast = prefix("ii", (_view, args, count, keywords, left, object) =>
  when(
    i32.le(tee(left, countAll(count, keywords)), 2),
    repeat(
      left,
      set(object, i32.load(at(args, tee(left, i32.sub(left, 1))))),
      Object.entries({ q: "ln", Q: "LNP" }).map(([wide, words]) =>
        when(
          any(...Array.from(words, (each) => i32.eq(object, character(each)))),
          set(object, i32.of(character(wide))),
        ),
      ),
      i32.store(i32.shl(left, 2), STATE.castArguments, object),
    ),
    set(args, i32.of(STATE.castArguments)),
  ),
);

/** Programs set the limits of a decimal context to the largest that they know, and mean "no limit". */
const clampLimit = prefix("", (_context, limit) => [
  set(limit, select(i32.gt(limit, DECIMAL_MAX), i32.of(DECIMAL_MAX), limit)),
  set(limit, select(i32.lt(limit, -DECIMAL_MAX), i32.of(-DECIMAL_MAX), limit)),
]);

export const SIZES: Prefixes = {
  [CPYTHON.bisectLeft]: bisect("bisect_left"),
  [CPYTHON.bisectRight]: bisect("bisect_right"),
  [CPYTHON.rotate]: rotate,
  [CPYTHON.cast]: cast,
  [CPYTHON.setPrecision]: clampLimit,
  [CPYTHON.setEmax]: clampLimit,
  [CPYTHON.setEmin]: clampLimit,
};
