/**
 * Gives `long` the 64 bits that it has on other judges; in WebAssembly it has 32. The source's `long` is replaced by a
 * wider type, and `printf` and `scanf` use their arguments' real sizes, so that `%ld` works for `long`, `int64_t`,
 * `long long` and `size_t`.
 */
import type { SourceFile } from "../../sandbox.ts";
import { POSITIONS, withWidePositions } from "./positions.ts";

/** The names of the wider types. `readableLog` changes them back. */
const TYPES = `typedef long long dikast_long;
typedef unsigned long long dikast_ulong;
inline dikast_ulong dikast_strlen(const char* text) { return __builtin_strlen(text); }
namespace std { using ::dikast_long; using ::dikast_ulong; using ::dikast_strlen; }
${POSITIONS}`;

/**
 * Each call rewrites its format: `ll` for arguments of 8 bytes, and no length for those of 4. If a source reads into
 * eight bytes with `%d`, four are written, as they are natively.
 */
export const FITTED_FORMATS = `#pragma GCC system_header
#include <cstdio>
#include <cstring>
template <class T> struct dikast_size { static constexpr char value = __is_integral(T) || __is_enum(T) ? sizeof(T) <= 4 ? 4 : 8 : 0; };
template <class T, bool = __is_integral(T)> struct dikast_target { static constexpr char value = 0; };
template <class T> struct dikast_target<T, true> { static constexpr char value = sizeof(T); };
template <class T> struct dikast_size<T*> : dikast_target<T> {};
struct dikast_format {
  const char* text;
  char fitted[1024];
  dikast_format(const char* format, const char* sizes, bool reads) : text(format) {
    char* to = fitted;
    const char* at = format;
    while (*at != 0) {
      if (to > fitted + sizeof fitted - 32) return;
      if ((*to++ = *at++) != '%') continue;
      bool skipped = false;
      for (; *at != 0 && strchr("0123456789+- #.*'", *at) != nullptr; *to++ = *at++) {
        if (to > fitted + sizeof fitted - 16) return;
        if (*at == '*') reads ? (void)(skipped = true) : (void)sizes++;
      }
      if (*at == '$') return;
      const char* length = at;
      while (*at != 0 && strchr("hlLqjzt", *at) != nullptr) at++;
      const int letters = int(at - length);
      const char size = *at == '%' || skipped ? 0 : *sizes;
      if (*at != '%' && *at != 0 && !skipped) sizes++;
      const bool whole = *at != 0 && strchr("diouxX", *at) != nullptr;
      const bool isLong = letters == 1 && *length != 'h';
      if (whole && size == 8 && (!reads || isLong)) *to++ = 'l', *to++ = 'l';
      else if (whole && size == 4 && letters != 0 && *length != 'h') {}
      else for (const char* each = length; each < at && each < length + 2; each++) *to++ = *each;
      if (*at == 0) break;
      *to++ = *at;
      if (*at++ == '[') {
        if (*at == '^') *to++ = *at++;
        if (*at == ']') *to++ = *at++;
        while (*at != 0 && *at != ']') {
          if (to > fitted + sizeof fitted - 16) return;
          *to++ = *at++;
        }
      }
    }
    *to = 0;
    text = fitted;
  }
};
#define DIKAST_SIZES const char sizes[] = {dikast_size<A>::value..., 0}
template <class... A> int dikast_printf(const char* format, A... values) { DIKAST_SIZES; return printf(dikast_format(format, sizes, false).text, values...); }
template <class... A> int dikast_fprintf(FILE* file, const char* format, A... values) { DIKAST_SIZES; return fprintf(file, dikast_format(format, sizes, false).text, values...); }
template <class... A> int dikast_sprintf(char* to, const char* format, A... values) { DIKAST_SIZES; return sprintf(to, dikast_format(format, sizes, false).text, values...); }
template <class... A> int dikast_snprintf(char* to, size_t room, const char* format, A... values) { DIKAST_SIZES; return snprintf(to, room, dikast_format(format, sizes, false).text, values...); }
template <class... A> int dikast_scanf(const char* format, A... places) { DIKAST_SIZES; return scanf(dikast_format(format, sizes, true).text, places...); }
template <class... A> int dikast_fscanf(FILE* file, const char* format, A... places) { DIKAST_SIZES; return fscanf(file, dikast_format(format, sizes, true).text, places...); }
template <class... A> int dikast_sscanf(const char* from, const char* format, A... places) { DIKAST_SIZES; return sscanf(from, dikast_format(format, sizes, true).text, places...); }
#undef DIKAST_SIZES
namespace std {
using ::dikast_printf; using ::dikast_fprintf; using ::dikast_sprintf; using ::dikast_snprintf;
using ::dikast_scanf; using ::dikast_fscanf; using ::dikast_sscanf;
}
#define printf(...) dikast_printf(__VA_ARGS__)
#define fprintf(...) dikast_fprintf(__VA_ARGS__)
#define sprintf(...) dikast_sprintf(__VA_ARGS__)
#define snprintf(...) dikast_snprintf(__VA_ARGS__)
#define scanf(...) dikast_scanf(__VA_ARGS__)
#define fscanf(...) dikast_fscanf(__VA_ARGS__)
#define sscanf(...) dikast_sscanf(__VA_ARGS__)
`;

const WINDOWS_FORMAT = /(%[-+ #0-9.*']{0,12})I64(?=[diouxX])/g;
const MAIN_OF_ONE = /(\bmain[ \t]{0,9}\([ \t]{0,9}int[ \t]{1,9}\w{1,99})(?=[ \t]{0,9}\)\s{0,9}\{)/;

/** Rewrites `%I64d`, which older judges required, as `%lld`, and supports `main(int n)`, whose parameter is 1. */
export function withUsualWords(file: SourceFile): SourceFile {
  const text = Buffer.from(file.bytes.buffer, file.bytes.byteOffset, file.bytes.length).toString("latin1");
  const usual = text.replace(WINDOWS_FORMAT, "$1ll").replace(MAIN_OF_ONE, "$1, char** dikast_arguments");
  return usual === text ? file : { ...file, bytes: Buffer.from(usual, "latin1") };
}

const LONG_FORMAT = /%[-+ #0-9.*']{0,12}[ljzt][diouxX]/;
const FORMAT_MISMATCH = /format specifies type '[^\n]{1,300}?' but the argument has type/;

/** Whether its format strings mention `long`, in which case they should follow the arguments' sizes. */
export const saysLong = (source: string): boolean => LONG_FORMAT.test(source);

/** Whether the compiler saw a format that does not fit its argument. */
export const hasFormatMismatch = (log: Uint8Array): boolean => FORMAT_MISMATCH.test(new TextDecoder().decode(log));

const SKIPPED = [
  // An unclosed comment or string extends to the end, so that no character is scanned more than once.
  String.raw`//[^\n]*|/\*[\s\S]*?(?:\*/|$)`,
  String.raw`R"([^(\s]{0,16})\([\s\S]*?(?:\)\1"|$)`,
  String.raw`"(?:\\[\s\S]|[^"\\\n])*"?|'(?:\\[\s\S]|[^'\\\n])*'?`,
  // The name that a macro redefines.
  String.raw`#[ \t]*define[ \t]+\w+`,
].join("|");
/** A template's non-type parameters must have exactly the type that the library's templates use. */
const HEAD = String.raw`\btemplate(?<head>\s{0,9}<[^<>;(){}]{0,300}>)`;
/** The sign of an exponent belongs to the number: `1e-9L` is not an integer. */
const NUMBER = String.raw`(?<number>(?:\.|\b)\d(?:[eEpP][+-]|[\w.]|'(?=\w))*)`;
const WORDS = "unsigned|signed|int|long|double|const|volatile";
const TYPE = String.raw`(?<type>\b(?:${WORDS})\b(?:\s{1,99}(?:${WORDS})\b){0,9})`;
/** Functions and limits of `long`, with those of the wider type. */
const NAMES_OF_C: Readonly<Record<string, string>> = {
  LONG_MAX: "LLONG_MAX",
  LONG_MIN: "LLONG_MIN",
  ULONG_MAX: "ULLONG_MAX",
  atol: "atoll",
  strtol: "strtoll",
  strtoul: "strtoull",
  labs: "llabs",
  lround: "llround",
  lrint: "llrint",
  lroundl: "llroundl",
  lrintl: "llrintl",
  __builtin_popcountl: "__builtin_popcountll",
  __builtin_clzl: "__builtin_clzll",
  __builtin_ctzl: "__builtin_ctzll",
  __builtin_parityl: "__builtin_parityll",
  __builtin_ffsl: "__builtin_ffsll",
  ldiv: "lldiv",
  ldiv_t: "lldiv_t",
};
const NAMES: Readonly<Record<string, string>> = {
  ...NAMES_OF_C,
  stol: "stoll",
  stoul: "stoull",
  to_ulong: "to_ullong",
  strlen: "dikast_strlen",
  ptrdiff_t: "dikast_long",
  ssize_t: "dikast_long",
  // 64 bits with glibc.
  int_fast16_t: "dikast_long",
  int_fast32_t: "dikast_long",
  uint_fast16_t: "dikast_ulong",
  uint_fast32_t: "dikast_ulong",
};
const SIZE = "size_t";
const NAME = `(?<name>\\b(?:${[...Object.keys(NAMES), SIZE].join("|")})\\b)`;
const TOKEN = new RegExp([SKIPPED, HEAD, NUMBER, TYPE, NAME].join("|"), "g");

const LONG_FORMATS = /(%[-+ #0-9.*']{0,12}l)(?=[dioux])/g;

/** Part of the judge profile: it decides what programs do. */
export const LP64_PARTS = [
  TYPES,
  FITTED_FORMATS,
  WINDOWS_FORMAT,
  MAIN_OF_ONE,
  TOKEN,
  LONG_FORMATS,
  JSON.stringify(NAMES),
].join("\n");
const INT_BITS = 32n;
/** More digits than any 64-bit number has. */
const DIGITS_MAX = 80;
/** Longer sources are tables, and are left unchanged. */
const SOURCE_CHARACTERS_MAX = 256 * 1024;

export interface Wording {
  /** The text of each of the program's files. */
  readonly sources: readonly string[];
  /** Comes before the first line of each translation unit. */
  readonly prologue: string;
}

interface Width {
  /** Whether to widen small literals such as `1UL` too. */
  readonly everyLiteral: boolean;
  readonly sizes: boolean;
  readonly inC?: boolean;
}

/**
 * The program with wider types, in the ways that are worth trying. The likeliest way is first, and the last one is the
 * program as it is. They differ in `size_t`, which must keep 32 bits where the library expects its own, and in `1UL`,
 * which must match that `size_t`. All files change in the same way, so that their declarations still agree.
 *
 * @param sources one character for each byte.
 */
export function wordings(sources: readonly string[]): readonly Wording[] {
  const unchanged = { sources, prologue: "" };
  if (sources.some(({ length }) => length > SOURCE_CHARACTERS_MAX)) return [unchanged];
  const ways: Width[] = [
    { everyLiteral: true, sizes: false },
    { everyLiteral: false, sizes: false },
  ];
  const whole = sources.join("\0");
  // Positions keep 32 bits where the source says `npos`, because one that is stored in 64 bits is not equal to -1.
  const comparesBoth = /\bnpos\b/.test(whole) && /[=!<>]=?\s{0,9}-\s{0,9}1\b/.test(whole);
  if (whole.includes(SIZE) && !comparesBoth) ways.unshift({ everyLiteral: true, sizes: true });
  const positioned = sources.map((source) => withWidePositions(source, SKIPPED));
  const variants = ways.map((way) => positioned.map((source) => widened(source, way)));
  const distinct = new Map(variants.map((texts) => [texts.join("\0"), texts]));
  distinct.delete(whole);
  return [...Array.from(distinct.values(), (texts) => ({ sources: texts, prologue: TYPES })), unchanged];
}

/**
 * The same for C, whose formats must say what the arguments are; `size_t` stays as it is. Undefined when nothing
 * changes.
 */
export function widerC(source: string): string | undefined {
  if (source.length > SOURCE_CHARACTERS_MAX) return undefined;
  const text = widened(source, { everyLiteral: true, sizes: false, inC: true });
  return text === source ? undefined : text;
}

const OWN_PAIR =
  /^([^\s:][^\n:]*):(\d+):\d+: (?:error: (?:redefinition of|class member cannot be redeclared|functions that differ only in)|note: previous (?:definition|declaration) is here)/gm;

/**
 * A program may overload a function for `long` and `long long`. Those lines are left unchanged, and the rest use the
 * wider type.
 * @returns undefined if the errors are about something else.
 */
export function withOwnPairs(wide: string, source: string, name: string, log: Uint8Array): string | undefined {
  const lines = wide.split("\n");
  const original = source.split("\n");
  for (const [, file, line] of new TextDecoder().decode(log).matchAll(OWN_PAIR)) {
    const kept = original[Number(line) - 1];
    if (file === name && kept !== undefined) lines[Number(line) - 1] = kept;
  }
  const text = lines.join("\n");
  return text === wide ? undefined : text;
}

function widened(source: string, width: Width): string {
  return source.replace(TOKEN, (token: string, ...rest: unknown[]) => {
    const groups = rest.at(-1) as Readonly<Partial<Record<"head" | "number" | "type" | "name", string>>>;
    const end = (rest.at(-3) as number) + token.length;
    if (groups.head !== undefined) return `template${widened(groups.head, { ...width, sizes: false })}`;
    if (groups.number !== undefined)
      return widenedNumber(token, width.everyLiteral || /^\s*<</.test(source.slice(end, end + 8)));
    if (groups.type !== undefined) return widenedType(token, width.inC === true);
    if (width.inC === true && token.startsWith('"')) return token.replace(LONG_FORMATS, "$1l");
    if (token === SIZE) return width.sizes ? "dikast_ulong" : token;
    return groups.name === undefined ? token : ((width.inC === true ? NAMES_OF_C : NAMES)[token] ?? token);
  });
}

function widenedNumber(token: string, always: boolean): string {
  const [, digits = "", suffix = ""] = /^((?:0x[\da-f']+|0b[01']+|[\d']+))(u?l|lu)$/i.exec(token) ?? [];
  if (suffix === "" || digits.length > DIGITS_MAX) return token;
  if (suffix.length === 1) return `${digits}LL`;
  const isOctal = /^0\d/.test(digits);
  return always || isOctal || BigInt(digits.replaceAll("'", "")) >> INT_BITS !== 0n ? `${digits}ULL` : token;
}

function widenedType(token: string, inC: boolean): string {
  const words = token.split(/\s+/);
  if (words.includes("double") || words.filter((word) => word === "long").length !== 1) return token;
  const kept = words.filter((word) => word === "const" || word === "volatile");
  // Preserves the line numbers.
  const lines = "\n".repeat(token.split("\n").length - 1);
  const isUnsigned = words.includes("unsigned");
  const type = inC ? `${isUnsigned ? "unsigned " : ""}long long` : isUnsigned ? "dikast_ulong" : "dikast_long";
  return `${[...kept, type].join(" ")}${lines}`;
}
