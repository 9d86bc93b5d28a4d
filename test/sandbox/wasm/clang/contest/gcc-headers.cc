// Headers that only GCC's library has.
#include <bits/allocator.h>
#pragma GCC target("avx2")
#include <bits/stdtr1c++.h>
#include <bits/stl_algobase.h>
#include <ext/numeric>
#include <ext/pb_ds/assoc_container.hpp>
#include <ext/pb_ds/detail/standard_policies.hpp>
#include <iostream>
#include <tr2/dynamic_bitset>

int main() {
  using Bits = std::tr2::dynamic_bitset<>;
  Bits sums(150), mask(150);
  sums[0] = 1;
  for (int weight : {3, 50, 7, 61}) sums |= sums << weight;
  mask.set().reset(53).flip(10);
  for (auto at = sums.find_first(); at < sums.size(); at = sums.find_next(at)) std::cout << at << ' ';
  std::cout << '\n' << (sums & mask).count() << ' ' << (sums ^ mask).count() << ' ' << (sums - mask).count() << ' '
            << (~sums).count() << ' ' << (sums >> 50).count() << ' ' << sums.any() << (sums == mask) << sums.test(64) << '\n';
  Bits small(5, 0b10110);
  small.resize(7);
  std::cout << small << ' ' << small.to_ulong() << ' ' << __gnu_cxx::power(3LL, 30) << ' ' << std::to_string(-1LL << 63) << '\n';
}
