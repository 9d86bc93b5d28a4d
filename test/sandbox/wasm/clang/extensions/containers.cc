// The rarer parts of pb_ds and rope.
#include <bits/extc++.h>
using namespace std;
using namespace __gnu_pbds;

template <class ConstNode, class Node, class Compare, class Allocator>
struct Sums {
  typedef long long metadata_type;
  virtual ConstNode node_begin() const = 0;
  virtual ConstNode node_end() const = 0;
  long long of(ConstNode node) const { return node == node_end() ? 0 : node.get_metadata(); }
  void operator()(Node node, ConstNode) {
    const_cast<long long&>(node.get_metadata()) = **node + of(node.get_l_child()) + of(node.get_r_child());
  }
  long long below(int key) const {
    long long sum = 0;
    for (auto node = node_begin(); node != node_end(); node = **node < key ? node.get_r_child() : node.get_l_child())
      if (**node < key) sum += **node + of(node.get_l_child());
    return sum;
  }
};

template <class Range>
void show(const Range& range) {
  for (auto at = range.begin(); at != range.end(); ++at) cout << *at << ' ';
  cout << '\n';
}

int main() {
  const auto isOdd = [](int x) { return x % 2 != 0; };
  mt19937 dice(1);
  tree<int, null_type, less<int>, rb_tree_tag, Sums> sums, upper;
  long long total = 0;
  for (int i = 0; i < 3000; i++) {
    sums.insert(dice() % 500);
    sums.erase(dice() % 500);
    total += sums.below(dice() % 500);
  }
  sums.split(250, upper);
  cout << total << ' ' << sums.below(500) << ' ' << upper.below(500) << ' ';
  sums.join(upper);
  cout << sums.erase_if(isOdd) << ' ' << sums.below(400) << '\n';

  using Set = tree<int, null_type, less<int>, rb_tree_tag, tree_order_statistics_node_update>;
  const int numbers[] = {5, 2, 8, 3, 6};
  Set ranked;
  ranked.copy_from_range(numbers, numbers + 5);
  Set::reverse_iterator last = ranked.rbegin();
  cout << *last << ' ' << ranked.erase_if(isOdd) << ' ' << *ranked.find_by_order(1) << '\n';

  trie<string, null_type, trie_string_access_traits<>, pat_trie_tag, trie_prefix_search_node_update> words;
  for (const char* word : {"tea", "ten", "to", "te", "a", "inn"}) words.insert(word);
  for (const char* prefix : {"te", "t", "b", "inn"})
    for (auto [at, end] = words.prefix_range(prefix); at != end; ++at) cout << prefix << ':' << *at << ' ';
  cout << '\n';

  using Resize = hash_standard_resize_policy<hash_exponential_size_policy<>, hash_load_check_resize_trigger<true>, true>;
  using Table = gp_hash_table<int, int, hash<int>, equal_to<int>, direct_mask_range_hashing<>, linear_probe_fn<>, Resize>;
  Table table;
  table.resize(64);
  gp_hash_table<int, int> sized({}, {}, {}, {}, {1 << 4});
  sized[1] = table[4] = 9;
  Table::point_iterator found = table.find(4);
  cout << found->second << ' ' << sized[1] << '\n';

  __gnu_pbds::priority_queue<int> heap, odd;
  decltype(heap)::point_iterator places[3] = {};
  places[0] = heap.push(4), places[1] = heap.push(7);
  cout << (places[0] == NULL) << (places[2] == nullptr) << (places[1] != 0) << (places[0] == places[1]) << ' ';
  heap.modify(places[0], 10);
  heap.split(isOdd, odd);
  cout << heap.top() << ' ' << odd.top() << ' ' << heap.size() << '\n';

  __gnu_cxx::crope text("hello"), copy = text;
  *(text.mutable_begin() + 1) = 'a';
  text.append(2, '!');
  text.insert(0, 2, '>');
  text.insert(text.mutable_begin() + 2, copy.substr(0, 2) + __gnu_cxx::crope('-'));
  text.erase(text.mutable_begin(), text.mutable_begin() + 1);
  cout << text.c_str() << ' ' << copy.substr(1, 3).c_str() << ' ' << *copy.rbegin() << ' ' << text.find("ll") << ' '
       << text.compare(copy) << (copy > text) << '\n';
  __gnu_cxx::rope<int> values(3, 7);
  values.push_back(1);
  values.replace(1, 5);
  reverse(values.mutable_begin(), values.mutable_end());
  show(values + values.substr(3, 1));
}
