// The rest of GCC's policy-based data structures. The classes of <ext/pb_ds/assoc_container.hpp> get other names here, and
// become the bases of the complete ones.
#pragma clang system_header
#include <algorithm>
#include <queue>
#include <string>
#include <unordered_map>
#include <unordered_set>
#define tree __basic_tree
#define gp_hash_table __basic_hash_table
#define cc_hash_table __basic_chained_table
#define priority_queue __basic_queue
#include <ext/pb_ds/assoc_container.hpp>
#undef tree
#undef gp_hash_table
#undef cc_hash_table
#undef priority_queue
#include "node-updates.h"

namespace __gnu_pbds {

namespace detail {

/** Adds what trees, tries and hash tables have in common. */
template <class Base>
struct Container : Base {
  using Base::Base;
  using point_iterator = typename Base::iterator;
  using point_const_iterator = typename Base::const_iterator;

  template <class It>
  void copy_from_range(It first, It last) {
    for (; first != last; ++first) this->insert(*first);
  }

  template <class Predicate>
  unsigned long long erase_if(Predicate matches) {
    const auto before = this->size();
    for (auto at = this->begin(); at != this->end();) at = matches(*at) ? this->erase(at) : std::next(at);
    return before - this->size();
  }
};

template <class Base>
struct Ordered : Container<Base> {
  using Container<Base>::Container;
  using reverse_iterator = std::reverse_iterator<typename Base::iterator>;
  using const_reverse_iterator = std::reverse_iterator<typename Base::const_iterator>;

  using Base::rbegin, Base::rend, Base::erase;
  const_reverse_iterator rbegin() const { return const_reverse_iterator(this->end()); }
  const_reverse_iterator rend() const { return const_reverse_iterator(this->begin()); }
  reverse_iterator erase(reverse_iterator at) { return reverse_iterator(Base::erase(std::prev(at.base()))); }
};

template <class Key, class Mapped, class Compare, template <class...> class Update>
struct TreeWith {
  using type = UpdatedTree<Key, Mapped, Compare, Update>;
};
template <class Key, class Mapped, class Compare>
struct TreeWith<Key, Mapped, Compare, null_node_update> {
  using type = Tree<Key, Mapped, Compare>;
};
template <class Key, class Mapped, class Compare>
struct TreeWith<Key, Mapped, Compare, tree_order_statistics_node_update> {
  using type = Tree<Key, Mapped, Compare>;
};

}  // namespace detail

template <class Key, class Mapped, class Compare = std::less<Key>, class Tag = rb_tree_tag,
          template <class...> class Update = null_node_update, class... Rest>
struct tree : detail::Ordered<typename detail::TreeWith<Key, Mapped, Compare, Update>::type> {
  using detail::Ordered<typename detail::TreeWith<Key, Mapped, Compare, Update>::type>::Ordered;
};

// ---- Tries

struct pat_trie_tag {};
template <class String = std::string, int First = 0, int Last = 0>
struct trie_string_access_traits {};
template <class...>
struct trie_prefix_search_node_update {};
template <class...>
struct trie_order_statistics_node_update {};

/** A tree, in which the keys with a common prefix are neighbours too. */
template <class Key, class Mapped, class Access = trie_string_access_traits<>, class Tag = pat_trie_tag,
          template <class...> class Update = null_node_update>
struct trie : tree<Key, Mapped> {
  using tree<Key, Mapped>::tree;

  auto prefix_range(const Key& prefix) {
    const auto first = this->lower_bound(prefix);
    // A binary search, since the range may be long.
    size_t low = this->order_of_key(prefix), high = this->size();
    while (low < high) {
      const size_t middle = (low + high) / 2;
      if (detail::Entry<Key, Mapped>::key(*this->find_by_order(middle)).compare(0, prefix.size(), prefix) == 0) low = middle + 1;
      else high = middle;
    }
    return std::pair(first, this->find_by_order(low));
  }
};

// ---- Hash tables. Their policies decide only the speed and the order of elements, and are ignored.

#define __POLICY(NAME) struct NAME : detail::Policy { using Policy::Policy; }
template <class = size_t> __POLICY(direct_mask_range_hashing);
template <class = size_t> __POLICY(direct_mod_range_hashing);
template <class = size_t> __POLICY(linear_probe_fn);
template <class = size_t> __POLICY(quadratic_probe_fn);
template <class = size_t> __POLICY(hash_exponential_size_policy);
__POLICY(hash_prime_size_policy);
template <bool = false, class = size_t> __POLICY(hash_load_check_resize_trigger);
template <bool = false, class = size_t> __POLICY(cc_hash_max_collision_check_resize_trigger);
template <class = void, class = void, bool = false, class = size_t> __POLICY(hash_standard_resize_policy);
#undef __POLICY

template <class Key, class Mapped, class Hash = std::hash<Key>, class Equal = std::equal_to<Key>, class Range = void,
          class Probe = void, class Resize = void, bool StoresHash = false>
struct gp_hash_table : detail::Container<__basic_hash_table<Key, Mapped, Hash, Equal>> {
  using detail::Container<__basic_hash_table<Key, Mapped, Hash, Equal>>::Container;
};
template <class Key, class Mapped, class Hash = std::hash<Key>, class Equal = std::equal_to<Key>, class Range = void,
          class Resize = void, bool StoresHash = false>
using cc_hash_table = gp_hash_table<Key, Mapped, Hash, Equal>;

// ---- Heaps

template <class Value, class Compare = std::less<Value>, class Tag = pairing_heap_tag, class... Rest>
class priority_queue : public __basic_queue<Value, Compare> {
  using Base = __basic_queue<Value, Compare>;

 public:
  using Base::Base;

  /** Programs compare it with `NULL` to see whether an element has been pushed. */
  struct point_iterator : Base::point_iterator {
    point_iterator(std::nullptr_t = nullptr) {}
    point_iterator(typename Base::point_iterator at) : Base::point_iterator(at) {}
    point_iterator(typename Base::iterator at) : Base::point_iterator(at.operator typename Base::point_iterator()) {}
    friend bool operator==(const point_iterator& at, std::nullptr_t) { return at == point_iterator(); }
  };
  using point_const_iterator = point_iterator;

  point_iterator push(const Value& value) { return Base::push(value); }

  template <class Predicate>
  unsigned long long erase_if(Predicate matches) {
    std::vector<point_iterator> found;
    for (auto at = this->begin(); at != this->end(); ++at)
      if (matches(*at)) found.push_back(at);
    for (const point_iterator& at : found) this->erase(at);
    return found.size();
  }

  /** The elements that match go to `other`, where they get new iterators. */
  template <class Predicate>
  void split(Predicate matches, priority_queue& other) {
    other.clear();
    erase_if([&](const Value& value) { return matches(value) && (other.push(value), true); });
  }
};

}  // namespace __gnu_pbds
