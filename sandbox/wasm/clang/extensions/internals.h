// Internal names of GCC's library that programs spell out, often because an editor has completed them.
#pragma clang system_header
#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <list>
#include <map>
#include <memory>
#include <numeric>
#include <set>
#include <type_traits>
#include <vector>

namespace std {

using _Bit_reference = vector<bool>::reference;
using _Bit_iterator = vector<bool>::iterator;
using _Bit_const_iterator = vector<bool>::const_iterator;
template <class T> using _List_iterator = typename list<T>::iterator;
template <class T> using _List_const_iterator = typename list<T>::const_iterator;

template <class Value> struct __tree_of { using type = set<Value>; };
template <class Key, class Mapped> struct __tree_of<pair<const Key, Mapped>> { using type = map<Key, Mapped>; };
template <class Value> using _Rb_tree_iterator = typename __tree_of<Value>::type::iterator;
template <class Value> using _Rb_tree_const_iterator = typename __tree_of<Value>::type::const_iterator;

template <class... Conditions> using __and_ = conjunction<Conditions...>;
template <class... Conditions> using __or_ = disjunction<Conditions...>;
template <class Condition> using __not_ = negation<Condition>;
template <class Iterator>
using _RequireInputIter =
    enable_if_t<is_convertible_v<typename iterator_traits<Iterator>::iterator_category, input_iterator_tag>>;

template <class T> constexpr T* __addressof(T& object) noexcept { return std::addressof(object); }
constexpr bool __is_constant_evaluated() noexcept { return __builtin_is_constant_evaluated(); }

struct _Hash_impl {
  static unsigned long long hash(const void* bytes, size_t count) { return std::__hash_bytes(bytes, count); }
  template <class T> static unsigned long long hash(const T& value) { return hash(&value, sizeof value); }
};

namespace __detail {
template <class T> constexpr T __gcd(T a, T b) { return std::gcd(a, b); }
}

}  // namespace std

namespace __gnu_cxx {

using std::is_heap, std::is_sorted;

template <class Pointer, class Container>
using __normal_iterator = std::conditional_t<std::is_const_v<std::remove_pointer_t<Pointer>>,
                                             typename Container::const_iterator, typename Container::iterator>;

template <class T>
struct __int_traits {
  static constexpr T __min = std::numeric_limits<T>::min(), __max = std::numeric_limits<T>::max();
  static constexpr int __digits = std::numeric_limits<T>::digits;
};
template <class T> using __numeric_traits = __int_traits<T>;

template <class Pair>
struct select1st {
  const typename Pair::first_type& operator()(const Pair& pair) const { return pair.first; }
};
template <class Pair>
struct select2nd {
  const typename Pair::second_type& operator()(const Pair& pair) const { return pair.second; }
};

// They differ only in speed.
template <class T> using __pool_alloc = std::allocator<T>;
template <class T> using __mt_alloc = std::allocator<T>;
template <class T> using bitmap_allocator = std::allocator<T>;
template <class T> using malloc_allocator = std::allocator<T>;
template <class T> using new_allocator = std::allocator<T>;

}  // namespace __gnu_cxx
