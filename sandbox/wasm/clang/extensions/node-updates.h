// A tree of pb_ds with a program's own node update, for `pb-ds.h`. The ordinary tree holds the elements. Beside it, a treap
// that is ordered by rank holds their metadata, and is the tree that the update sees.
#pragma clang system_header
#include <memory>

namespace __gnu_pbds::detail {

template <class Key, class Mapped, class Compare, template <class...> class Update>
struct UpdatedNodes {
  using Elements = Tree<Key, Mapped, Compare>;
  struct Node;

  struct Iterator {
    using value_type = typename Elements::iterator;
    using reference = value_type;
    using const_reference = value_type;
    Node* node = nullptr;
    value_type operator*() const { return node->element; }
    const auto& get_metadata() const { return node->metadata; }
    Iterator get_l_child() const { return {node->left.get()}; }
    Iterator get_r_child() const { return {node->right.get()}; }
    bool operator==(const Iterator& other) const { return node == other.node; }
    bool operator!=(const Iterator& other) const { return node != other.node; }
  };

  using Policy = Update<Iterator, Iterator, Compare, std::allocator<char>>;

  struct Node {
    typename Elements::iterator element;
    uint32_t priority;
    size_t size = 1;
    std::unique_ptr<Node> left, right;
    typename Policy::metadata_type metadata{};
  };
};

template <class Key, class Mapped, class Compare, template <class...> class Update>
class UpdatedTree : public UpdatedNodes<Key, Mapped, Compare, Update>::Policy {
  using Nodes = UpdatedNodes<Key, Mapped, Compare, Update>;
  using Elements = typename Nodes::Elements;
  using Node = typename Nodes::Node;
  using Link = std::unique_ptr<Node>;

 public:
  using key_type = Key;
  using mapped_type = Mapped;
  using value_type = typename Elements::value_type;
  using iterator = typename Elements::iterator;
  using const_iterator = typename Elements::const_iterator;
  using node_iterator = typename Nodes::Iterator;
  using node_const_iterator = node_iterator;

  UpdatedTree() = default;
  UpdatedTree(const UpdatedTree& other) : Nodes::Policy(other) { *this = other; }
  UpdatedTree& operator=(const UpdatedTree& other) {
    if (this == &other) return *this;
    clear();
    for (const auto& value : other) insert(value);
    return *this;
  }

  node_iterator node_begin() const { return {root_.get()}; }
  node_iterator node_end() const { return {}; }

  auto size() const { return elements_.size(); }
  bool empty() const { return elements_.empty(); }
  iterator begin() const { return elements_.begin(); }
  iterator end() const { return elements_.end(); }
  auto rbegin() { return elements_.rbegin(); }
  auto rend() { return elements_.rend(); }
  iterator find(const Key& key) const { return elements_.find(key); }
  iterator lower_bound(const Key& key) const { return elements_.lower_bound(key); }
  iterator upper_bound(const Key& key) const { return elements_.upper_bound(key); }

  std::pair<iterator, bool> insert(const value_type& value) {
    const auto result = elements_.insert(value);
    if (!result.second) return result;
    auto [before, after] = cut(std::move(root_), rankOf(result.first));
    random_ = random_ * 1664525 + 1013904223;
    root_ = glue(glue(std::move(before), updated(Link(new Node{result.first, random_}))), std::move(after));
    return result;
  }

  auto& operator[](const Key& key) { return insert({key, Mapped()}).first->second; }

  iterator erase(iterator at) {
    auto [before, rest] = cut(std::move(root_), rankOf(at));
    root_ = glue(std::move(before), cut(std::move(rest), 1).second);
    return elements_.erase(at);
  }
  bool erase(const Key& key) {
    const iterator at = find(key);
    if (at == end()) return false;
    erase(at);
    return true;
  }

  void clear() {
    root_.reset();
    elements_.clear();
  }
  void swap(UpdatedTree& other) {
    root_.swap(other.root_);
    elements_.swap(other.elements_);
  }
  void split(const Key& key, UpdatedTree& other) {
    other.clear();
    for (iterator at = upper_bound(key); at != end(); at = erase(at)) other.insert(*at);
  }
  void join(UpdatedTree& other) {
    for (const auto& value : other) insert(value);
    other.clear();
  }

 private:
  static size_t sizeOf(const Link& node) { return node ? node->size : 0; }

  /** With `less_equal`, several elements have the same key. */
  size_t rankOf(iterator at) const {
    const size_t first = elements_.order_of_key(Entry<Key, Mapped>::key(*at));
    return first + std::distance(elements_.find_by_order(first), at);
  }

  Link updated(Link node) {
    node->size = sizeOf(node->left) + sizeOf(node->right) + 1;
    Nodes::Policy::operator()(node_iterator{node.get()}, node_iterator{});
    return node;
  }

  /** The first `count` nodes, and the others. */
  std::pair<Link, Link> cut(Link node, size_t count) {
    if (!node) return {};
    const size_t before = sizeOf(node->left);
    Link part;
    if (count <= before) {
      std::tie(part, node->left) = cut(std::move(node->left), count);
      return {std::move(part), updated(std::move(node))};
    }
    std::tie(node->right, part) = cut(std::move(node->right), count - before - 1);
    return {updated(std::move(node)), std::move(part)};
  }

  Link glue(Link a, Link b) {
    if (!a || !b) return std::move(a ? a : b);
    if (a->priority > b->priority) {
      a->right = glue(std::move(a->right), std::move(b));
      return updated(std::move(a));
    }
    b->left = glue(std::move(a), std::move(b->left));
    return updated(std::move(b));
  }

  mutable Elements elements_;
  Link root_;
  uint32_t random_ = 1;
};

}  // namespace __gnu_pbds::detail
