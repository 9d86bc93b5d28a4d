/** Internal and legacy headers of GCC's library that solutions include. Each one includes its closest counterpart. */

const COUNTERPARTS: Readonly<Record<string, string>> = {
  memory: "bits/allocator.h bits/alloc_traits.h bits/unique_ptr.h bits/shared_ptr.h bits/stl_construct.h ext/memory",
  "ext/algorithm": "bits/stl_algo.h bits/stl_algobase.h bits/stl_heap.h bits/ranges_algo.h bits/ranges_algobase.h",
  cstddef: "bits/c++config.h",
  utility: "bits/stl_pair.h bits/move.h",
  functional: "bits/stl_function.h bits/std_function.h bits/functional_hash.h ext/functional",
  iterator: "bits/stl_iterator.h bits/stl_iterator_base_types.h bits/stl_iterator_base_funcs.h ext/iterator",
  numeric: "bits/stl_numeric.h",
  string: "bits/basic_string.h bits/stringfwd.h",
  vector: "bits/stl_vector.h bits/stl_bvector.h",
  deque: "bits/stl_deque.h",
  list: "bits/stl_list.h",
  queue: "bits/stl_queue.h",
  stack: "bits/stl_stack.h",
  map: "bits/stl_map.h bits/stl_multimap.h bits/stl_tree.h",
  set: "bits/stl_set.h bits/stl_multiset.h",
  unordered_map: "bits/unordered_map.h bits/hashtable.h",
  unordered_set: "bits/unordered_set.h",
  random: "bits/random.h ext/random",
  ranges: "bits/ranges_base.h bits/ranges_util.h",
  cstdlib: "bits/std_abs.h",
  ios: "bits/ios_base.h",
  "bits/stdc++.h": "bits/stdtr1c++.h",
  "ext/pb_ds/assoc_container.hpp": "ext/pb_ds/detail/standard_policies.hpp ext/pb_ds/exception.hpp",
};

/** Path and text of each header. */
export const FORWARDING_HEADERS: readonly (readonly [string, string])[] = Object.entries(COUNTERPARTS).flatMap(
  ([counterpart, headers]) => headers.split(" ").map((header) => [header, `#include <${counterpart}>\n`] as const),
);
