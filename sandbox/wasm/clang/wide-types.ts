/**
 * Types, constants and results of the library that are wider on x86-64 Linux, apart from the sizes of containers
 * (`wide-sizes.ts`). `scripts/record-widths.ts` enumerates them.
 */
import type { HeaderPatch } from "./header-patch.ts";

const inC = (file: string, before: string, after: string, times = 1): HeaderPatch => ({
  path: `include/wasm32-wasip1/${file}`,
  before,
  after,
  times,
});
const inCpp = (file: string, before: string, after: string, times = 1): HeaderPatch => ({
  path: `include/c++/v1/${file}`,
  before,
  after,
  times,
});

/** These include the results of `mt19937` and most other engines. */
const FAST_INTEGERS: readonly HeaderPatch[] = [
  inC("bits/stdint.h", "/int(?:16|32)_t(?= u?int_fast)/", "int64_t", 4),
  inC("bits/stdint.h", "/(?<=FAST\\d+_M\\w+ +U?INT)\\d+/", "64", 6),
  inC("inttypes.h", '/(FAST(?:16|32) ")/', "$1ll", 22),
];

/** The new names are defined in `runtime/`. */
const RENAMED = '$1$2 __asm__("__wide_$1")';
const C_RESULTS: readonly HeaderPatch[] = [
  inC("stdlib.h", "/^long (?:int )?(random|[lmnj]rand48) (\\(.*\\))/", `long long ${RENAMED}`, 5),
  inC("stdio.h", "/^long (ftell)(\\(.*\\))/", `long long ${RENAMED}`),
  inC("string.h", "/^size_t (strc?spn|strnlen) (\\(.*\\))/", `unsigned long long ${RENAMED}`, 3),
  inC("time.h", "/^clock_t (clock) (\\(.*\\))/", `clock_t ${RENAMED}`, 2),
  inC("__header_time.h", "((clock_t)1000000000)", "((clock_t)1000000)"),
  inC("stdio.h", "BUFSIZ 1024", "BUFSIZ 8192"),
];

/** Replaces the `operator()` of the hash whose declaration matches `head`. */
function hash(file: string, head: string, value: string): HeaderPatch {
  const before = `/(${head}[^{;]*\\{[^{]*?ABI )size_t(\\s+operator\\(\\)[^{]*\\{)(?: .*|\\n[^]*?^  )\\}/`;
  return inCpp(file, before, `$1__wide_hash_t$2 return ${value}; }`);
}

const HASH = "__functional/hash.h";
const TEXT_HASH = "std::__hash_bytes(__val.data(), __val.size() * sizeof(_CharT))";
/** With 32 bits, the hashes of 100,000 strings would collide. */
const HASHES: readonly HeaderPatch[] = [
  inCpp(HASH, "_LIBCPP_BEGIN_NAMESPACE_STD\n", "_LIBCPP_BEGIN_NAMESPACE_STD\n#include <bits/hash-bytes.h>\n"),
  inCpp(HASH, "/(\\(sizeof\\(_Tp\\) (?:<=|>) sizeof\\()size_t/", "$1__int128", 2),
  hash(HASH, "<= sizeof\\(__int128\\)", "static_cast<__wide_hash_t>(__v)"),
  hash(HASH, "<is_enum<_Tp>", "static_cast<__wide_hash_t>(__v)"),
  hash(HASH, "<is_floating_point<_Tp>", "__v == 0 ? 0 : std::__hash_bytes(&__v, sizeof __v)"),
  hash(HASH, "^struct hash<_Tp\\*>", "reinterpret_cast<size_t>(__v)"),
  hash("string", "^struct __string_hash", TEXT_HASH),
  hash("string_view", "^struct __string_view_hash", TEXT_HASH),
  hash("optional", "^struct hash<", "__opt ? hash<remove_const_t<_Tp>>()(*__opt) : -3333ull"),
  hash("bitset", "^struct hash<", "std::__hash_bytes(&__bs, (_Size + 7) / 8)"),
  hash("__vector/vector_bool.h", "^struct hash<", "std::__hash_bits(std::__to_address(__vec.__begin_), __vec.size())"),
  inCpp("bitset", "/^#  include <__functional.unary_function.h>/", "#include <__functional/hash.h>\n$&"),
  inCpp("__vector/vector_bool.h", "/^#include <__config>/", "$&\n#include <__functional/hash.h>"),
];

const SYSTEM_CLOCK = `  static long long __microseconds() _NOEXCEPT __asm__("_ZNSt3__26chrono12system_clock3nowEv");
  _LIBCPP_HIDE_FROM_ABI static time_point now() _NOEXCEPT { return time_point(microseconds(__microseconds())); }
  _LIBCPP_HIDE_FROM_ABI static time_t to_time_t(const time_point& __t) _NOEXCEPT { return __t.time_since_epoch() / seconds(1); }
  _LIBCPP_HIDE_FROM_ABI static time_point from_time_t(time_t __t) _NOEXCEPT { return time_point(seconds(__t)); }
`;
/** Programs that watch their time limit often count ticks. */
const CLOCKS: readonly HeaderPatch[] = [
  inCpp("__chrono/duration.h", "/^typedef duration< (?:long|int),/", "typedef duration<long long,", 6),
  inCpp("__chrono/system_clock.h", "typedef microseconds duration;", "typedef nanoseconds duration;"),
  inCpp("__chrono/system_clock.h", "/^.* now\\(\\).*\\n.*\\n.*from_time_t.*\\n/", SYSTEM_CLOCK),
  inCpp("__chrono/high_resolution_clock.h", "typedef steady_clock", "typedef system_clock"),
];

/** `cin.ignore(LLONG_MAX, '\n')` must not become `ignore(-1, '\n')`. */
const IGNORE = inCpp(
  "istream",
  "/^  basic_istream& ignore\\(streamsize __n = 1,.*/",
  `$&
  template <class _Count, class _End = int_type, __enable_if_t<__is_arithmetic(_Count) && (sizeof(_Count) > 4), int> = 0>
  basic_istream& ignore(_Count __n, _End __end = traits_type::eof()) {
    return ignore(static_cast<streamsize>(static_cast<long long>(__n) > __LONG_MAX__ ? __LONG_MAX__ : __n), __end);
  }`,
);

/** `stoi(text, &length)`, where `length` is a widened `size_t`. */
const PARSED_LENGTHS = inCpp(
  "string",
  "/^.*EXPORTED_FROM_ABI [\\w ]+\\s(sto\\w+)\\(const string& __str, size_t. __idx.*/",
  `$&
template <class _Size, class... _Base, __enable_if_t<sizeof(_Size) == 8, int> = 0>
auto $1(const string& __str, _Size* __idx, _Base... __base) {
  size_t __length;
  const auto __value = $1(__str, &__length, __base...);
  if (__idx != nullptr) *__idx = __length;
  return __value;
}`,
  8,
);

export const WIDE_TYPES: readonly HeaderPatch[] = [
  ...FAST_INTEGERS,
  ...C_RESULTS,
  ...HASHES,
  ...CLOCKS,
  IGNORE,
  PARSED_LENGTHS,
];
