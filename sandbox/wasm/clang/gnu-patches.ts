/**
 * Behaviour of GCC's library that programs rely on, knowingly or not: constexpr math, strings of any type, and the
 * order of equal and hashed elements.
 */
import type { HeaderPatch } from "./header-patch.ts";

const LIBRARY = "include/c++/v1";

/** Replaces the body of a top-level function. */
function body(file: string, signature: string, text: string): HeaderPatch {
  const [head, ...rest] = signature.split("{") as [string, ...string[]];
  if (rest.length > 0) throw new RangeError("a signature ends before its body");
  return { path: `${LIBRARY}/${file}`, before: `/(${head}[^{}]*\\{\\n)(?:.+\\n|\\n)*?\\}\\n/`, after: `$1${text}}\n` };
}

/** What `bits/constant-math.h` computes at compile time. */
const CONSTANT_MATH = [
  "acosh?|asinh?|atan[2h]?|cbrt|ceil|cosh?|exp2?|expm1|fdim|floor|fmod|hypot|log|log10|log1p|log2|logb",
  "nearbyint|pow|remainder|rint|round|sinh?|sqrt|tanh?|trunc",
].join("|");
const LIBRARY_MATH: readonly (readonly [file: string, functions: number, calls: number])[] = [
  ["exponential_functions", 16, 15],
  ["fdim", 4, 3],
  ["hyperbolic_functions", 12, 12],
  ["hypot", 8, 3],
  ["inverse_hyperbolic_functions", 12, 12],
  ["inverse_trigonometric_functions", 16, 15],
  ["logarithms", 20, 20],
  ["modulo", 4, 3],
  ["remainder", 4, 3],
  ["roots", 8, 8],
  ["rounding_functions", 24, 24],
  ["trigonometric_functions", 12, 12],
];

/**
 * `math.h` of the C library leaves these functions to C++, and those of <cmath> may be evaluated at compile time, as
 * GCC does with its own: `constexpr double PI = acos(-1)`.
 */
const MATH: readonly HeaderPatch[] = [
  {
    path: "include/wasm32-wasip1/math.h",
    before: '#ifdef __cplusplus\nextern "C" {\n#endif\n',
    after: `#ifdef __cplusplus
#include <bits/constant-math.h>
#define _DIKAST_IN_C(declaration)
extern "C" {
#else
#define _DIKAST_IN_C(declaration) declaration
#endif
`,
  },
  {
    path: "include/wasm32-wasip1/math.h",
    before: `/^((?:long )?(?:double|float) +(?:${CONSTANT_MATH})[fl]?\\(.*;)$/`,
    times: 102,
    after: "_DIKAST_IN_C($1)",
  },
  {
    path: "include/wasm32-wasip1/math.h",
    before: "#ifdef _GNU_SOURCE\n",
    after: "#include <bits/gnu-math.h>\n#ifdef _GNU_SOURCE\n",
  },
  // `uint`, `ulong`, `u_char`: names that come with <stdlib.h>, and so with everything.
  {
    path: "include/wasm32-wasip1/stdlib.h",
    before: "#include <features.h>\n",
    after: "#include <features.h>\n#include <sys/types.h>\n",
  },
  ...LIBRARY_MATH.flatMap(([file, functions, calls]) => [
    {
      path: `${LIBRARY}/__math/${file}.h`,
      before: "#include <__config>\n",
      after: "#include <__config>\n#include <bits/constant-math.h>\n",
    },
    {
      path: `${LIBRARY}/__math/${file}.h`,
      before: `/_LIBCPP_HIDE_FROM_ABI(?=[^(]* (?:${CONSTANT_MATH})\\()/`,
      times: functions,
      after: "_LIBCPP_HIDE_FROM_ABI constexpr",
    },
    {
      path: `${LIBRARY}/__math/${file}.h`,
      before: `/__builtin_((?:${CONSTANT_MATH})[fl]?)\\(/`,
      times: calls,
      after: "__dikast_math::__at_$1(",
    },
  ]),
];

/** Headers of ours that belong into the library's namespace. */
const STRINGS: readonly HeaderPatch[] = [
  {
    // The long-string flag must be in the same position for short strings, even if a character is larger than a
    // pointer.
    path: `${LIBRARY}/string`,
    before: "  struct __long {\n",
    times: 2,
    after: `  struct __long {
    _LIBCPP_NO_UNIQUE_ADDRESS __padding<(sizeof(value_type) > 4 ? 3 * sizeof(value_type) - 3 * sizeof(size_type) : 0)> __before_;
`,
  },
  {
    path: `${LIBRARY}/__string/char_traits.h`,
    before: "// char_traits<wchar_t>\n",
    after: "#include <bits/char-traits.h>\n",
  },
  {
    path: `${LIBRARY}/__charconv/from_chars_floating_point.h`,
    before: "#endif // _LIBCPP_STD_VER >= 17\n",
    after: "#include <bits/from-chars.h>\n#endif\n",
  },
  {
    path: `${LIBRARY}/__charconv/from_chars_floating_point.h`,
    before: "#include <__config>\n",
    after: "#include <__config>\n#include <stdlib.h>\n",
  },
];

const TABLE = `${LIBRARY}/__hash_table`;
const NEEDED = "(__bc == 0 ? std::max<size_type>(size() + 1, 11) : size() + 1)";
/** `bits/hash-order.h`: hashes have 64 bits; buckets grow, are numbered and filled as in GCC's library. */
const HASH_TABLES: readonly HeaderPatch[] = [
  {
    path: TABLE,
    before: "template <class _Key, class _Tp>\nstruct __hash_value_type;\n",
    after: "#include <bits/hash-order.h>\ntemplate <class _Key, class _Tp>\nstruct __hash_value_type;\n",
  },
  { path: TABLE, before: "/size_t (?=__(?:hash_?|cp_hash|nd_hash|src_hash)\\b)/", times: 14, after: "__wide_hash_t " },
  { path: TABLE, before: "size_t __constrain_hash(size_t __h,", after: "size_t __constrain_hash(__wide_hash_t __h," },
  body("__hash_table", "size_t __constrain_hash", "  return std::__bucket_of(__h, __bc);\n"),
  {
    path: TABLE,
    before:
      "/2 \\* __bc \\+ !std::__is_hash_power2\\(__bc\\),\\s*size_type\\(__math::ceil\\(float\\(size\\(\\) \\+ 1\\) / max_load_factor\\(\\)\\)\\)/",
    times: 4,
    after: `2 * __bc, static_cast<size_type>(${NEEDED} / max_load_factor()) + 1`,
  },
  body(
    "__hash_table",
    "void __hash_table<_Tp, _Hash, _Equal, _Alloc>::__rehash\\(",
    `  if (__n == 0 && bucket_count() == 0) return;
  __n = std::__buckets_for(std::max<size_type>(__n, static_cast<size_type>(__math::ceil(float(size() + 1) / max_load_factor()))));
  if (__n != bucket_count()) __do_rehash<_UniqueKeys>(__n);
`,
  ),
  body(
    "__hash_table",
    "void __hash_table<_Tp, _Hash, _Equal, _Alloc>::__do_rehash\\(",
    `  __bucket_list_.reset(__pointer_alloc_traits::allocate(__bucket_list_.get_deleter().__alloc(), __bucket_count));
  __bucket_list_.get_deleter().size() = __bucket_count;
  std::fill_n(__bucket_list_.get(), __bucket_count, nullptr);
  std::__relink(__first_node_.__ptr(), __bucket_list_, __bucket_count, !_UniqueKeys);
`,
  ),
  {
    path: TABLE,
    before: "/  if \\(__pn != nullptr\\) \\{\\n    for \\(bool __found = false;(?:.+\\n|\\n)*?^  \\}\\n/",
    after: `  if (__pn != nullptr) {
    // Before its equals.
    for (__next_pointer __at = __pn; __at->__next_ != nullptr && std::__constrain_hash(__at->__next_->__hash(), __bc) == __chash;
         __at = __at->__next_)
      if (__at->__next_->__hash() == __cp_hash && key_eq()(__at->__next_->__upcast()->__get_value(), __cp_val)) return __at;
  }
`,
  },
  {
    path: `${LIBRARY}/unordered_map`,
    before: "/size_t (operator\\(\\)\\(const _\\w+& __x\\) const \\{\\s*return )__hash_\\(/",
    times: 3,
    after: "__wide_hash_t $1__hash_(",
  },
];

/**
 * See `bits/order-of-equals.h`. Numbers in their natural order use the library's faster sort, because equal ones are
 * indistinguishable.
 */
const ORDER: readonly HeaderPatch[] = [
  {
    path: `${LIBRARY}/__algorithm/sift_down.h`,
    before: "_LIBCPP_BEGIN_NAMESPACE_STD\n",
    after: "_LIBCPP_BEGIN_NAMESPACE_STD\n#include <bits/order-of-equals.h>\n",
  },
  {
    path: `${LIBRARY}/__algorithm/sift_down.h`,
    before: "#include <__utility/move.h>\n",
    after:
      "#include <__bit/bit_log2.h>\n#include <__cstddef/size_t.h>\n#include <__utility/forward.h>\n#include <__utility/move.h>\n",
  },
  body(
    "__algorithm/pop_heap.h",
    "^__pop_heap\\(",
    "  if (__len > 1) std::__heap_exchange<_AlgPolicy>(__first, __len - 1, __last - 1, __comp);\n",
  ),
  body("__algorithm/make_heap.h", "^__make_heap\\(", "  std::__heap_build<_AlgPolicy>(__first, __last, __comp);\n"),
  {
    path: `${LIBRARY}/__algorithm/partial_sort.h`,
    before: "/_IterOps<_AlgPolicy>::iter_swap\\(__i, __first\\);\\n.*/",
    after: "std::__heap_exchange<_AlgPolicy>(__first, __len, __i, __comp);",
  },
  {
    path: `${LIBRARY}/__algorithm/nth_element.h`,
    before: "std::__nth_element<_AlgPolicy, __comp_ref_type<_Compare> >(__first, __nth, __last, __comp);",
    after: "std::__select_as_gnu<_AlgPolicy>(__first, __nth, __last, __comp);",
  },
  {
    path: `${LIBRARY}/__algorithm/nth_element.h`,
    before: "#include <__algorithm/sort.h>\n",
    after: "#include <__algorithm/sift_down.h>\n#include <__algorithm/sort.h>\n",
  },
  {
    path: `${LIBRARY}/__algorithm/sort.h`,
    before: "/^  std::__introsort<_AlgPolicy,.*\\n.*;\\n/",
    after: `  if constexpr (__use_branchless_sort<_Comp, _RandomAccessIterator>)
    std::__introsort<_AlgPolicy, _Comp&, _RandomAccessIterator, true>(__first, __last, __comp, __depth_limit);
  else
    std::__sort_as_gnu<_AlgPolicy>(__first, __last, __depth_limit, __comp);
`,
  },
];

const RANDOM: readonly HeaderPatch[] = [
  {
    path: `${LIBRARY}/__random/uniform_int_distribution.h`,
    before: "_LIBCPP_BEGIN_NAMESPACE_STD\n",
    after: "_LIBCPP_BEGIN_NAMESPACE_STD\n#include <bits/random-as-gnu.h>\n",
  },
  {
    path: `${LIBRARY}/__random/uniform_int_distribution.h`,
    before: "#include <__type_traits/conditional.h>\n",
    after: "#include <__algorithm/iterator_operations.h>\n#include <__type_traits/conditional.h>\n",
  },
  body(
    "__random/uniform_int_distribution.h",
    "^typename uniform_int_distribution<_IntType>::result_type uniform_int_distribution<_IntType>::operator\\(\\)\\(",
    `  using _Word = unsigned long long;
  return static_cast<result_type>(std::__random_up_to(__g, _Word(__p.b()) - _Word(__p.a())) + _Word(__p.a()));
`,
  ),
  {
    path: `${LIBRARY}/__algorithm/shuffle.h`,
    before:
      "/  typedef typename iterator_traits<_RandomAccessIterator>::difference_type difference_type;\\n  typedef uniform_int_distribution<ptrdiff_t> _Dp;\\n  typedef typename _Dp::param_type _Pp;\\n\\n(.*)\\n(?:.+\\n|\\n)*?^  \\}\\n/",
    after: `$1
  std::__shuffle_as_gnu<_AlgPolicy>(__first, __original_last, __g);
`,
  },
  {
    path: `${LIBRARY}/__algorithm/shuffle.h`,
    before: "#include <cstdint>\n",
    after: "#include <cstdint>\n#include <cstdlib>\n",
  },
  body(
    "__algorithm/shuffle.h",
    "^random_shuffle\\(_RandomAccessIterator __first, _RandomAccessIterator __last\\) ",
    `  if (__first == __last) return;
  for (_RandomAccessIterator __at = __first + 1; __at != __last; ++__at) swap(*__at, *(__first + std::rand() % (__at - __first + 1)));
`,
  ),
  body(
    "__algorithm/shuffle.h",
    "_RandomNumberGenerator& __rand\\)\n#  endif\n",
    `  if (__first == __last) return;
  for (_RandomAccessIterator __at = __first + 1; __at != __last; ++__at) swap(*__at, *(__first + __rand(__at - __first + 1)));
`,
  ),
  {
    path: `${LIBRARY}/__algorithm/sample.h`,
    before: "/^  for \\(__n = std::min\\(__n, __unsampled_sz\\);(?:.+\\n|\\n)*?^  return __output_iter;/",
    after: "  return std::__sample_as_gnu(__first, __unsampled_sz, __output_iter, std::min(__n, __unsampled_sz), __g);",
  },
  {
    path: `${LIBRARY}/__random/geometric_distribution.h`,
    before: "return negative_binomial_distribution<result_type>(1, __p.p())(__g);",
    after:
      "return static_cast<result_type>(std::floor(std::log(1 - std::generate_canonical<double, 53>(__g)) / std::log(1 - __p.p())));",
  },
  {
    path: `${LIBRARY}/__random/default_random_engine.h`,
    before: "typedef minstd_rand default_random_engine;",
    after: "typedef minstd_rand0 default_random_engine;",
  },
  {
    path: `${LIBRARY}/__random/normal_distribution.h`,
    before: "/(__v_ +)= __v \\* __fp;/",
    after: "$1= __u * __fp;",
  },
  {
    path: `${LIBRARY}/__random/normal_distribution.h`,
    before: "/(__up +)= __u \\* __fp;/",
    after: "$1= __v * __fp;",
  },
];

/** Many small queues would take eight times the memory. */
const DEQUE: HeaderPatch = {
  path: `${LIBRARY}/deque`,
  before: "sizeof(_ValueType) < 256 ? 4096 / sizeof(_ValueType) : 16",
  after: "sizeof(_ValueType) < 512 ? 512 / sizeof(_ValueType) : 1",
};

export const GNU_PATCHES: readonly HeaderPatch[] = [...MATH, ...STRINGS, ...HASH_TABLES, ...ORDER, ...RANDOM, DEQUE];
