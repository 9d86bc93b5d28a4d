// Where elements that compare equal end up is the library's choice, and programs come to rely on it without knowing. Here heaps,
// `sort`, `partial_sort` and `nth_element` compare and move as those of GCC's library do; found by observing it. Included by
// <algorithm> inside of its namespace (`library-patches.ts`).

/** Puts `__value` at `__hole` of a heap: down to a leaf along the larger children, the right one of equals, then up again. */
template <class _AlgPolicy, class _Iter, class _Diff, class _Value, class _Compare>
constexpr void __heap_put(_Iter __first, _Diff __hole, _Diff __length, _Value&& __value, _Compare& __comp) {
  using _Ops = _IterOps<_AlgPolicy>;
  const _Diff __top = __hole;
  _Diff __child = 2 * __hole + 2;
  for (; __child < __length; __child = 2 * __hole + 2) {
    if (__comp(*(__first + __child), *(__first + (__child - 1)))) --__child;
    *(__first + __hole) = _Ops::__iter_move(__first + __child);
    __hole = __child;
  }
  if (__child == __length) {
    *(__first + __hole) = _Ops::__iter_move(__first + (__child - 1));
    __hole = __child - 1;
  }
  while (__hole > __top) {
    const _Diff __parent = (__hole - 1) / 2;
    if (!__comp(*(__first + __parent), __value)) break;
    *(__first + __hole) = _Ops::__iter_move(__first + __parent);
    __hole = __parent;
  }
  *(__first + __hole) = std::forward<_Value>(__value);
}

/** The largest goes to `__to`; what was there becomes part of the heap. */
template <class _AlgPolicy, class _Iter, class _Compare>
constexpr void __heap_exchange(_Iter __first, __iterator_difference_type<_Iter> __length, _Iter __to, _Compare& __comp) {
  using _Ops = _IterOps<_AlgPolicy>;
  __iterator_value_type<_Iter> __value(_Ops::__iter_move(__to));
  *__to = _Ops::__iter_move(__first);
  std::__heap_put<_AlgPolicy>(__first, __iterator_difference_type<_Iter>(0), __length, std::move(__value), __comp);
}

template <class _AlgPolicy, class _Iter, class _Compare>
constexpr void __heap_build(_Iter __first, _Iter __last, _Compare& __comp) {
  const __iterator_difference_type<_Iter> __length = __last - __first;
  for (__iterator_difference_type<_Iter> __at = __length / 2; __at > 0;) {
    --__at;
    __iterator_value_type<_Iter> __value(_IterOps<_AlgPolicy>::__iter_move(__first + __at));
    std::__heap_put<_AlgPolicy>(__first, __at, __length, std::move(__value), __comp);
  }
}

template <class _AlgPolicy, class _Iter, class _Compare>
constexpr void __insertion_sort_of_few(_Iter __first, _Iter __last, _Iter __guarded, _Compare& __comp) {
  using _Ops = _IterOps<_AlgPolicy>;
  if (__first == __last) return;
  for (_Iter __at = __first + 1; __at != __last; ++__at) {
    __iterator_value_type<_Iter> __value(_Ops::__iter_move(__at));
    _Iter __hole = __at, __before = __at - 1;
    if (__at < __guarded && __comp(__value, *__first)) {
      for (; __hole != __first; --__hole, (void)--__before) *__hole = _Ops::__iter_move(__before);
    } else {
      for (; __comp(__value, *__before); --__hole, (void)--__before) *__hole = _Ops::__iter_move(__before);
    }
    *__hole = std::move(__value);
  }
}

/** Around the median of the second, the middle and the last element. */
template <class _AlgPolicy, class _Iter, class _Compare>
constexpr _Iter __partition_by_median(_Iter __first, _Iter __last, _Compare& __comp) {
  using _Ops = _IterOps<_AlgPolicy>;
  const _Iter __a = __first + 1, __b = __first + (__last - __first) / 2, __c = __last - 1;
  const _Iter __median = __comp(*__a, *__b) ? (__comp(*__b, *__c) ? __b : __comp(*__a, *__c) ? __c : __a)
                                            : (__comp(*__a, *__c) ? __a : __comp(*__b, *__c) ? __c : __b);
  _Ops::iter_swap(__first, __median);
  for (_Iter __left = __first + 1, __right = __last;; ++__left) {
    while (__comp(*__left, *__first)) ++__left;
    --__right;
    while (__comp(*__first, *__right)) --__right;
    if (!(__left < __right)) return __left;
    _Ops::iter_swap(__left, __right);
  }
}

template <class _AlgPolicy, class _Iter, class _Compare>
constexpr void __sort_parts(_Iter __first, _Iter __last, __iterator_difference_type<_Iter> __depth, _Compare& __comp) {
  while (__last - __first > 16) {
    if (__depth-- == 0) {
      std::__heap_build<_AlgPolicy>(__first, __last, __comp);
      while (__last - __first > 1) --__last, std::__heap_exchange<_AlgPolicy>(__first, __last - __first, __last, __comp);
      return;
    }
    const _Iter __cut = std::__partition_by_median<_AlgPolicy>(__first, __last, __comp);
    std::__sort_parts<_AlgPolicy>(__cut, __last, __depth, __comp);
    __last = __cut;
  }
}

template <class _AlgPolicy, class _Iter, class _Compare>
constexpr void __sort_as_gnu(_Iter __first, _Iter __last, __iterator_difference_type<_Iter> __depth, _Compare& __comp) {
  std::__sort_parts<_AlgPolicy>(__first, __last, __depth, __comp);
  std::__insertion_sort_of_few<_AlgPolicy>(__first, __last, __last - __first > 16 ? __first + 16 : __last, __comp);
}

template <class _AlgPolicy, class _Iter, class _Compare>
void __select_as_gnu(_Iter __first, _Iter __nth, _Iter __last, _Compare& __comp) {
  if (__first == __last || __nth == __last) return;
  int __depth = 2 * std::__bit_log2(static_cast<size_t>(__last - __first));
  while (__last - __first > 3) {
    if (__depth-- == 0) {
      const _Iter __end = __nth + 1;
      std::__heap_build<_AlgPolicy>(__first, __end, __comp);
      for (_Iter __at = __end; __at < __last; ++__at)
        if (__comp(*__at, *__first)) std::__heap_exchange<_AlgPolicy>(__first, __end - __first, __at, __comp);
      _IterOps<_AlgPolicy>::iter_swap(__first, __nth);
      return;
    }
    const _Iter __cut = std::__partition_by_median<_AlgPolicy>(__first, __last, __comp);
    (__cut <= __nth ? __first : __last) = __cut;
  }
  std::__insertion_sort_of_few<_AlgPolicy>(__first, __last, __last, __comp);
}
