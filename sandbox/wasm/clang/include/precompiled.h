// What the precompiled header is made from: the whole library, and the instances of its templates that most programs use,
// which are then read instead of made. Those that are constexpr cost less still in `head-start-source.ts`.
#pragma once
#include <bits/stdc++.h>

// Compiled once with the runtime (text.cc): regular expressions and formatting are the largest parts of the library. A program
// that uses them spent three quarters of its compilation on them.
_LIBCPP_BEGIN_NAMESPACE_STD
using __dikast_results = match_results<const char*>;
extern template class basic_regex<char>;
extern template void basic_regex<char>::__init(const char*, const char*);
extern template void basic_regex<char>::__init(string::const_iterator, string::const_iterator);
extern template bool basic_regex<char>::__search(const char*, const char*, __dikast_results&, regex_constants::match_flag_type) const;
extern template class match_results<const char*>;
extern template class match_results<string::const_iterator>;
extern template class regex_iterator<string::const_iterator>;
extern template class regex_token_iterator<string::const_iterator>;
namespace __format {
template <>
format_context::iterator __vformat_to(format_parse_context&&, format_context&&);
}

// Likewise (library.cc) what most programs use and no instance makes faster: writing a character or a text, which was half of a
// small program's compilation, reading strings, and the balance of trees.
extern template ostream& __put_character_sequence(ostream&, const char*, size_t);
extern template istream& operator>> <char, char_traits<char>, allocator<char>>(istream&, string&);
extern template istream& getline(istream&, string&, char);
using __dikast_node = __tree_node_base<void*>*;
extern template void __tree_balance_after_insert(__dikast_node, __dikast_node) noexcept;
extern template void __tree_remove(__dikast_node, __dikast_node) noexcept;
_LIBCPP_END_NAMESPACE_STD

// Only of types for which no program has an order or a hash of its own.
template <class _Container, class _Key>
void __dikast_keyed(_Container& __all, _Key __key) {
  if (__all.find(__key) != __all.end() && __all.count(__key) != __all.size()) __all.erase(__key);
  for (auto& __each : __all) __all.erase(__all.begin());
  __all.clear();
}

template <class _Map>
void __dikast_map() {
  _Map __map;
  typename _Map::key_type __key{};
  __map[__key] = __map[std::move(__key)];
  for (auto [__first, __second] : __map) __second++;
  for (auto& [__first, __second] : __map) __second++;
  __dikast_keyed(__map, __key);
}

template <class _Set>
void __dikast_set() {
  _Set __set;
  typename _Set::key_type __key{};
  __set.insert(__key);
  __set.insert(std::move(__key));
  __key = *__set.lower_bound(__key) + *__set.upper_bound(__key);
  __dikast_keyed(__set, __key);
}

template <class _Queue>
void __dikast_queue() {
  _Queue __queue;
  typename _Queue::value_type __value{};
  __queue.push(__value);
  __queue.push(std::move(__value));
  if (!__queue.empty()) __queue.pop();
}

template <class _Number>
void __dikast_numbers() {
  std::vector<_Number> __values(1);
  __values.push_back(1);
  std::sort(__values.begin(), __values.end());
  std::sort(__values.begin(), __values.end(), std::greater<_Number>());
  __dikast_map<std::map<_Number, _Number>>();
  __dikast_set<std::set<_Number>>();
  __dikast_queue<std::queue<_Number>>();
}

inline void __dikast_instances() {
  int __number = 0;
  std::string __text;
  std::cin.tie(nullptr);
  std::getline(std::cin >> __text >> __number, __text);
  std::cout << "text" << __text << 'c' << __number << std::fixed << std::setprecision(1) << std::endl;
  std::sort(__text.begin(), __text.end());
  __dikast_numbers<int>();
  __dikast_numbers<long long>();
  __dikast_map<std::map<long long, int>>();
  __dikast_map<std::map<char, int>>();
  __dikast_map<std::map<std::string, int>>();
  __dikast_map<std::unordered_map<int, int>>();
  __dikast_queue<std::stack<int>>();
}
