// Hashes over the results of __int128 operations for operands of every length.
#include <cstdio>
#include <random>
using u128 = unsigned __int128;
using i128 = __int128;
std::mt19937_64 random64(1);

u128 operand() {
  const u128 high = random64(), bits = high << 64 | random64();
  const unsigned choice = random64();
  return (choice & 1 ? bits : bits | ~u128(0) << (choice >> 8 & 127)) >> (choice >> 16 & 127) | (choice & 2) / 2;
}

template <class Operation>
void check(const char* name, Operation operation) {
  unsigned long long hash = 0;
  for (int round = 0; round < 50000; round++) {
    const u128 a = operand(), b = operand();
    const u128 result = b == 0 || b + 1 == 0 ? 0 : operation(a, b);
    hash = (hash ^ hash >> 29) * 0x9e3779b97f4a7c15 + result + 3 * (result >> 64);
  }
  printf("%s %llx\n", name, hash);
}
#define CHECK(expression) check(#expression, [](u128 a, u128 b) -> u128 { return expression; })

int main() {
  CHECK(a * b); CHECK(a / b); CHECK(a % b); CHECK(i128(0 - a) / i128(b)); CHECK(i128(0 - a) % i128(b));
  CHECK(i128(a) / i128(0 - b)); CHECK(a << (b & 127)); CHECK(a >> (b & 127)); CHECK(i128(0 - a) >> (b & 127));
  CHECK(u128(double(a >> 1))); CHECK(i128(double(-i128(a >> 2))));
}
