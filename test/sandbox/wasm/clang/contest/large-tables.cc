// Global arrays of structs, for which the shipped compiler used to build one value per element.
#include <array>
#include <cstdio>
#include <utility>

struct Residue {
  unsigned value;
  constexpr Residue() = default;
  constexpr Residue(unsigned x) : value(x % 1000003) {}
};
struct Node { int left, right; };
struct Tree {
  int size = 1;
  Node nodes[3000000];
} tree;
struct Seven { int value = 7; };
struct Squares {
  Residue at[2000];
  constexpr Squares() : at{} { for (int i = 0; i < 2000; i++) at[i] = i * i; }
};

Residue table[12][1 << 20], cleared[3000][3000] = {};
Node plain[6000000];
std::array<short, 2> arrays[4000000];
Seven sevens[500][500], listed[100000] = {{1}, {2}};
std::pair<int, int> pairs[1000000];
constexpr Squares SQUARES;
static_assert(SQUARES.at[1000].value == 1000000);

int main(int n, char**) {
  table[n][n] = 7, cleared[n][n] = 8, plain[n].left = tree.nodes[n].right = arrays[n][1] = pairs[n].first = 1;
  printf("%u %u %u %d %d %d %d %d %d %u\n", table[1][1].value, cleared[1][1].value, cleared[n][2].value, tree.size,
         tree.nodes[1].right + plain[1].left + arrays[1][1] + pairs[1].first, plain[n].right, sevens[499 * n][499].value,
         listed[n].value, listed[99999 * n].value, SQUARES.at[n + 11].value);
}
