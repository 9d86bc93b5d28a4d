// The order in which g++ evaluates arguments and operands on x86-64.
#include <cmath>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>
#define mp(a, b) std::make_pair(a, b)
#define SHOW(...) (void)(__VA_ARGS__), std::puts(" " #__VA_ARGS__)
#define MEMBER(op) P operator op(const P& other) const { return other; }

int n(int id) { return std::printf("%d", id), id; }
struct P {
  P(int, int) {}
  int method(int, int) { return 0; }
  int operator()(int, int) { return 0; }
  MEMBER(+) MEMBER(-) MEMBER(*) MEMBER(/) MEMBER(%) MEMBER(^) MEMBER(&) MEMBER(|) MEMBER(<) MEMBER(>)
  MEMBER(==) MEMBER(!=) MEMBER(<=) MEMBER(>=) MEMBER(<<) MEMBER(>>) MEMBER(&&) MEMBER(+=) MEMBER([])
  P operator-() const { return *this; }
};
P p(int id) { return {n(id), 0}; }
std::string s(int id) { return std::to_string(n(id)); }
void f(int, double, std::string) {}
template <class... T> void pack(T... ids) { P(n(ids)...); }

int main() {
  int a[9] = {};
  char text[9];
  std::vector<P> v;
  SHOW(f(n(1), n(2), s(3))), SHOW(mp(n(1), n(2))), SHOW(std::sprintf(text, "%d%d", n(1), n(2))), SHOW(pack(1, 2));
  SHOW(P(n(1), n(2))), SHOW(P{n(1), n(2)}), SHOW(new P(n(1), n(2))), SHOW(std::vector<int>{n(1), n(2)});
  SHOW(v.emplace_back(n(1), n(2))), SHOW(v.push_back({n(1), n(2)})), SHOW(std::swap(a[n(1)], a[n(2)]));
  SHOW(p(1).method(n(2), n(3))), SHOW(v[0](n(1), n(2))), SHOW([](int, int) {}(n(1), n(2)));
  SHOW(s(1) + s(2) + s(3)), SHOW(s(1) == s(2)), SHOW(a[0] = n(1) - n(2) * n(3)), SHOW(a[n(1)] = n(2));
  SHOW(a[n(1)] += n(2)), SHOW(a[0] = std::pow(1.0 * n(1), 1.0 * n(2)));
  SHOW(p(1) + p(2)), SHOW(p(1) - -p(2)), SHOW(p(1) * p(2)), SHOW(p(1) / p(2)), SHOW(p(1) % p(2)), SHOW(p(1) ^ p(2));
  SHOW(p(1) & p(2)), SHOW(p(1) | p(2)), SHOW(p(1) < p(2)), SHOW(p(1) > p(2)), SHOW(p(1) == p(2)), SHOW(p(1) != p(2));
  SHOW(p(1) <= p(2)), SHOW(p(1) >= p(2)), SHOW(p(1) << p(2)), SHOW(p(1) >> p(2)), SHOW(p(1) && p(2));
  SHOW(p(1) += p(2)), SHOW(p(1) = p(2)), SHOW(p(1)[p(2)]);
}
