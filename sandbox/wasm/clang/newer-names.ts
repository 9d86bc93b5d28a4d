/**
 * Names that C++20 and later added to `std`. A source for an older standard may define them itself despite `using
 * namespace std;`. Older names such as `count` clash with GCC too.
 */
const NAMES = `
  add_sat assignable_from assume_aligned atomic_ref barrier bind_back bind_front bit_cast bit_ceil bit_floor bit_width byteswap
  cmp_equal cmp_greater cmp_greater_equal cmp_less cmp_less_equal cmp_not_equal common_iterator common_range common_reference
  common_with compare_three_way construct_at constructible_from contiguous_iterator convertible_to copy_constructible copyable
  coroutine_handle counted_iterator countl_one countl_zero countr_one countr_zero default_initializable default_sentinel derived_from
  destructible dextents div_sat dynamic_extent endian equality_comparable erase erase_if expected extents flat_map flat_multimap
  flat_multiset flat_set floating_point format format_string format_to format_to_n formatted_size formatter forward_iterator
  forward_like from_range generator has_single_bit identity in_range incrementable indirect inplace_vector input_iterator
  input_or_output_iterator integral invocable invoke_r is_eq is_gt is_gteq is_lt is_lteq is_neq iter_move iter_swap jthread latch
  layout_left layout_right layout_stride lerp make_format_args mdspan mergeable midpoint movable move_constructible
  move_only_function mul_sat nostopstate numbers out_ptr output_iterator partial_order partial_ordering permutable polymorphic popcount
  predicate print println projected random_access_iterator ranges regular regular_invocable relation remove_cvref rotl rotr
  same_as saturate_cast semiregular sentinel_for shift_left shift_right signed_integral sized_sentinel_for sortable sorted_unique
  source_location span ssize start_lifetime_as stop_callback stop_source stop_token strict_weak_order strong_order strong_ordering
  sub_sat submdspan suspend_always suspend_never swappable swappable_with syncbuf three_way_comparable to_address to_array
  to_underlying totally_ordered totally_ordered_with type_identity unexpect unexpected unreachable unreachable_sentinel
  unsigned_integral unwrap_reference vformat views weak_order weak_ordering weakly_incrementable
`;

export const NEWER_NAMES: ReadonlySet<string> = new Set(NAMES.trim().split(/\s+/));
