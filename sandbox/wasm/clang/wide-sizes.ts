/**
 * Sizes, counts and distances have 64 bits on the machines of other judges, and programs multiply and subtract them:
 * `ans += v.size() * (v.size() - 1) / 2`, `long long behind = a.size() - b.size()`. Memory is still addressed by 32.
 */
import type { HeaderPatch } from "./header-patch.ts";

const LIBRARY = "include/c++/v1";
const SIZE = "unsigned long long";
const DIFFERENCE = "long long";

/** The number of functions in each header that return a size or a count. */
const COUNTED: readonly (readonly [file: string, functions: number])[] = [
  ["__vector/vector.h", 1],
  ["__vector/vector_bool.h", 1],
  ["string", 2],
  ["string_view", 2],
  ["array", 2],
  ["deque", 1],
  ["list", 1],
  ["queue", 2],
  ["stack", 1],
  ["map", 6],
  ["set", 6],
  ["unordered_map", 6],
  ["unordered_set", 6],
  ["span", 2],
];

/** Each expression matches the return type of further functions. */
const RETURNED: readonly (readonly [file: string, before: string, times: number, type: string])[] = [
  ...["set", "map", "unordered_set", "unordered_map"].map(
    (file) => [file, "size_type(?= erase\\(const key_type& __k\\))", 2, SIZE] as const,
  ),
  ["bitset", "size_t(?= (?:bitset<_Size>::)?(?:count|size)\\(\\) const _NOEXCEPT)", 3, SIZE],
  ["initializer_list", "size_t(?= size\\(\\) const _NOEXCEPT)", 1, SIZE],
  ["valarray", "size_t(?= size\\(\\) const \\{ return static_cast)", 1, SIZE],
  ["__iterator/size.h", "size_t(?= size\\()", 1, SIZE],
  ["__iterator/size.h", "ptrdiff_t(?= ssize\\()", 1, DIFFERENCE],
  ["__ranges/size.h", "size_t(?= operator\\(\\))", 2, SIZE],
  ["__iterator/distance.h", "\\w+_difference_t<\\w+>(?= operator\\(\\))", 3, DIFFERENCE],
  ["__algorithm/ranges_count.h", "\\w+_difference_t<\\w+>$", 2, DIFFERENCE],
  ["__algorithm/ranges_count_if.h", "\\w+_difference_t<\\w+>$", 2, DIFFERENCE],
];

const WRAPPED = `${LIBRARY}/__iterator/wrap_iter.h`;

/** Functions that count between two iterators: `count(a, a + n, 0) * count(a, a + n, 1)`. */
const COUNTING: readonly (readonly [file: string, before: string])[] = [
  ["__algorithm/count.h", "/__iterator_difference_type<_InputIterator>(\\ncount\\()/"],
  ["__algorithm/count_if.h", "/typename iterator_traits<_InputIterator>::difference_type(\\ncount_if\\()/"],
  ["__iterator/distance.h", "/typename iterator_traits<_InputIter>::difference_type(\\ndistance\\()/"],
];

export const WIDE_SIZES: readonly HeaderPatch[] = [
  ...COUNTED.map(([file, times]) => ({
    path: `${LIBRARY}/${file}`,
    before: "/^(  \\[\\[.*_LIBCPP_HIDE_FROM_ABI .*)size_type (?=(?:size|length|count)\\()/",
    times,
    after: `$1${SIZE} `,
  })),
  {
    path: `${LIBRARY}/string_view`,
    before: "std::min(__n, size() - __pos)",
    times: 2,
    after: "std::min<size_type>(__n, size() - __pos)",
  },
  // The library itself compares its 32-bit arguments with its sizes.
  ...["min", "max"].map((name) => ({
    path: `${LIBRARY}/__algorithm/${name}.h`,
    before: "_LIBCPP_BEGIN_NAMESPACE_STD\n",
    after: "#include <bits/mixed-widths.h>\n_LIBCPP_BEGIN_NAMESPACE_STD\n",
  })),
  ...RETURNED.map(([file, before, times, after]) => ({
    path: `${LIBRARY}/${file}`,
    before: `/${before}/`,
    times,
    after,
  })),
  {
    path: `${LIBRARY}/deque`,
    before: "/(?<=pointer, )difference_type(?=>;)/",
    times: 2,
    after: DIFFERENCE,
  },
  ...COUNTING.map(([file, before]) => ({ path: `${LIBRARY}/${file}`, before, after: `${DIFFERENCE}$1` })),
  {
    path: WRAPPED,
    before: "typedef typename iterator_traits<iterator_type>::difference_type difference_type;",
    after: `typedef ${DIFFERENCE} difference_type;`,
  },
  {
    path: WRAPPED,
    before: "decltype(__x.base() - __y.base())",
    after: `decltype(static_cast<${DIFFERENCE}>(__x.base() - __y.base()))`,
  },
];
