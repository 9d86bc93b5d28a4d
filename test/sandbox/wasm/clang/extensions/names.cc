// GCC's builtins and the internal names of its library.
#include <bits/extc++.h>
#include <malloc.h>
using namespace std;

template <class... T>
void show(T... values) {
  ((cout << (long long)values << ' '), ...);
  cout << '\n';
}

template <class T>
void bits(T x) {
  show(__bit_width(x), __bit_floor(x), __bit_ceil(x), __has_single_bit(x), __countl_zero(x), __countr_zero(x), __popcount(x));
  if constexpr (is_unsigned_v<T>) show(__countl_one(T(~x)), __countr_one(x), __rotl(x, -3), __rotr(x, 67));
}

template <class Iterator, class = _RequireInputIter<Iterator>>
bool isIterator(Iterator) { return true; }
bool isIterator(...) { return false; }

__attribute__((target_clones("avx2", "default"))) int twice(int x) { return 2 * x; }

int main() {
  __int128 area = -(__int128)3000000000 * 9000000000;
  show(abs(area) / 1000000000, std::abs(-area) >> 10, abs((__float128)-2.5) * 2, norm(complex<__int128>(3, 4)));
  constexpr long long distance = abs(-3) + llabs(-4) + std::abs(-5) + fabs(-6.0);
  show(distance, twice(4), __builtin_cpu_supports("sse2") != 0);

  bits(0), bits(0u), bits(40), bits(39u), bits<uint8_t>(64), bits(5LL << 40), bits(7ULL << 50);
  show(__bit_width((unsigned __int128)-area), __popcount(-2), __countr_zero(-8), std::__detail::__gcd(12u, 18u));

  using Ints = int __attribute__((vector_size(16)));
  using Doubles = double __attribute__((vector_size(32)));
  using Indices = unsigned long long __attribute__((vector_size(32)));
  const Ints a = {10, 11, 12, 13}, one = __builtin_shuffle(a, Ints{3, 6, -1, 0}), two = __builtin_shuffle(a, a + 10, Ints{0, 4, 15, 9});
  const Doubles reals = __builtin_shuffle(Doubles{1, 2, 3, 4}, Indices{1, 0, 7, 2});
  show(one[0], one[1], one[2], one[3], two[0], two[1], two[2], two[3], reals[0], reals[1], reals[2], reals[3]);

  static_assert(__builtin_mul_overflow_p(1 << 20, 1 << 20, 0) && !__builtin_add_overflow_p(INT_MAX, 1, 0LL));
  show(__builtin_sub_overflow_p(1, 2, 0u), __builtin_bswap128(0x0102) >> 112, __builtin_lfloor(-2.5), __builtin_toupper('a'));
  show(__builtin_ia32_pext_di(0xabcd, 0xf0f0), __builtin_ia32_pdep_si(5, 0xf0), __builtin_ia32_bsrsi(40), __builtin_ia32_crc32si(1, 2));

  bitset<70> marks;
  marks._Unchecked_set(69)._Unchecked_flip(3);
  vector<bool> flags(2);
  _Bit_reference flag = flags[1];
  flag = true;
  map<int, int> ages = {{1, 2}};
  _Rb_tree_iterator<pair<const int, int>> first = ages.begin();
  vector<int, __gnu_cxx::__pool_alloc<int>> pooled = {7};
  const __uint64_t wide = __gnu_cxx::__int_traits<unsigned>::__max;
  show(marks._Unchecked_test(69), marks.count(), flags[1], first->second, pooled[0], wide + 1, _Hash_impl::hash("abc", 3));
  show(isIterator(first), isIterator(1), __gnu_cxx::select2nd<pair<int, int>>()({3, 4}), (uintptr_t)memalign(64, 100) % 64);
  show(std::__cxx11::to_string(123).size(), tr1::hash<int>()(5));

  mt19937 dice(1);
  __gnu_cxx::sfmt19937 fast(1234);
  __gnu_cxx::sfmt19937_64 faster;
  show(uniform_int_distribution<char>('a', 'z')(dice), fast(), faster());
  fast.discard(2000), faster.discard(2000);
  show(fast(), faster());

  __gnu_cxx::stdio_filebuf<char> input(0, ios::in), output(stdout, ios::out, 4);
  int number = 0;
  istream in(&input);
  in >> number;
  cout.flush();
  ostream(&output) << "read " << number << endl;
}
