// The rest of GCC's `rope`. The class of <ext/rope> gets another name here, and becomes the base of the complete one.
#pragma clang system_header
#include <algorithm>
#include <vector>
#define rope __basic_rope
#define crope __basic_crope
#include <ext/rope>
#undef rope
#undef crope

namespace __gnu_cxx {

template <class T, class Allocator = std::allocator<T>>
class rope : public __basic_rope<T, Allocator> {
  using Base = __basic_rope<T, Allocator>;

 public:
  using typename Base::const_iterator;
  using const_reverse_iterator = std::reverse_iterator<const_iterator>;

  struct reference : Base::reference {
    using Base::reference::reference, Base::reference::operator=;
    friend void swap(reference a, reference b) {
      const T first = a;
      a = b;
      b = first;
    }
  };

  class iterator : public const_iterator {
   public:
    using reference = rope::reference;
    iterator() = default;
    iterator(Base* of, size_t at) : const_iterator(of, at), of_(of) {}
    reference operator*() const { return {of_, this->index()}; }
    reference operator[](std::ptrdiff_t n) const { return *(*this + n); }
    iterator& operator+=(std::ptrdiff_t n) { return *this = {of_, this->index() + n}; }
    iterator& operator-=(std::ptrdiff_t n) { return *this += -n; }
    iterator& operator++() { return *this += 1; }
    iterator& operator--() { return *this -= 1; }
    iterator operator++(int) { return ++*this - 1; }
    iterator operator--(int) { return --*this + 1; }
    friend iterator operator+(iterator i, std::ptrdiff_t n) { return i += n; }
    friend iterator operator-(iterator i, std::ptrdiff_t n) { return i -= n; }

   private:
    Base* of_ = nullptr;
  };

  using Base::Base;
  rope() = default;
  rope(const Base& other) : Base(other) {}
  rope(T value) : Base(&value, 1) {}

  reference mutable_reference_at(size_t at) { return {this, at}; }
  iterator mutable_begin() { return {this, 0}; }
  iterator mutable_end() { return {this, size_t(this->size())}; }
  const_reverse_iterator rbegin() const { return const_reverse_iterator(this->end()); }
  const_reverse_iterator rend() const { return const_reverse_iterator(this->begin()); }

  /** Valid until the rope changes. */
  const T* c_str() const {
    std::vector<T> text(this->begin(), this->end());
    text.push_back(T());
    if (!text_ || text != *text_) text_ = std::make_shared<std::vector<T>>(std::move(text));
    return text_->data();
  }

  template <class... Arguments>
  rope substr(const Arguments&... arguments) const { return Base::substr(arguments...); }

  using Base::append, Base::insert, Base::replace, Base::find;
  void append(size_t count, T value) { Base::append(Base(count, value)); }
  void insert(size_t at, size_t count, T value) { Base::insert(at, Base(count, value)); }
  void replace(size_t at, const Base& other) { Base::replace(at, 1, other); }
  void replace(size_t at, const T* text) { Base::replace(at, 1, Base(text)); }
  size_t find(const T* text, size_t from = 0) const {
    const Base part(text);
    const auto found = std::search(this->begin() + from, this->end(), part.begin(), part.end());
    return found == this->end() && !part.empty() ? Base::npos : found.index();
  }

  int compare(const Base& other) const { return other < *this ? 1 : *this < other ? -1 : 0; }
  friend bool operator>(const rope& a, const rope& b) { return b < a; }
  friend bool operator<=(const rope& a, const rope& b) { return !(b < a); }
  friend bool operator>=(const rope& a, const rope& b) { return !(a < b); }
  friend rope operator+(rope a, const rope& b) { return a += b; }
  friend rope operator+(rope a, const T* b) { return a += b; }
  friend rope operator+(rope a, const T& b) { return a += b; }

 private:
  mutable std::shared_ptr<std::vector<T>> text_;
};

using crope = rope<char>;
using wrope = rope<wchar_t>;

}  // namespace __gnu_cxx
