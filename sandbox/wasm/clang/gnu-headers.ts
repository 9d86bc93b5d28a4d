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

const inFolder = (folder: string, headers: string): Record<string, string> =>
  Object.fromEntries(headers.split(" ").map((header) => [header, `${folder}/${header}`]));

/** Editors add many of the internal ones automatically. */
const RARE_COUNTERPARTS: readonly Readonly<Record<string, string>>[] = [
  inFolder(
    "tr1",
    "array cmath complex cstdint cstdio cstdlib functional memory random regex tuple type_traits utility",
  ),
  inFolder("debug", "bitset deque forward_list list map set string unordered_map unordered_set vector"),
  inFolder("parallel", "algorithm numeric"),
  {
    "stdint.h": "bits/stdint-intn.h bits/stdint-uintn.h bits/types.h bits/wordsize.h sys/cdefs.h",
    "stdio.h": "bits/types/FILE.h",
    "time.h": "bits/time.h bits/types/clock_t.h bits/types/time_t.h bits/types/struct_timeval.h",
    // Their functions need a library that judges do not link.
    "stddef.h": "omp.h quadmath.h",
    algorithm: "bits/algorithmfwd.h bits/predefined_ops.h",
    chrono: "bits/chrono.h",
    cmath: "bits/specfun.h ext/cmath",
    exception: "bits/exception.h bits/exception_defines.h bits/exception_ptr.h bits/functexcept.h",
    functional: "bits/refwrap.h bits/invoke.h bits/hash_bytes.h",
    iterator: "bits/range_access.h bits/stream_iterator.h bits/streambuf_iterator.h bits/iterator_concepts.h",
    limits: "ext/numeric_traits.h",
    memory: "ext/pool_allocator.h ext/mt_allocator.h ext/bitmap_allocator.h ext/malloc_allocator.h ext/new_allocator.h",
    fstream: "ext/stdio_filebuf.h bits/basic_ios.h bits/postypes.h",
    random: "bits/uniform_int_dist.h",
    ranges: "bits/ranges_cmp.h",
    string: "bits/char_traits.h",
    type_traits: "bits/cpp_type_traits.h ext/type_traits.h",
    unordered_map: "bits/hashtable_policy.h",
    utility: "bits/utility.h bits/stl_relops.h",
    valarray: "bits/valarray_after.h bits/valarray_before.h",
  },
];

function forwarding(counterparts: Readonly<Record<string, string>>): (readonly [string, string])[] {
  return Object.entries(counterparts).flatMap(([counterpart, headers]) =>
    headers.split(" ").map((header) => [header, `#include <${counterpart}>\n`] as const),
  );
}

/** Path and text of each header. */
export const FORWARDING_HEADERS: readonly (readonly [string, string])[] = forwarding(COUNTERPARTS);

/** The same for those that a source gets only after it has missed one (`gnu-extensions.ts`). */
export const RARE_HEADERS: ReadonlyMap<string, string> = new Map(RARE_COUNTERPARTS.flatMap(forwarding));
