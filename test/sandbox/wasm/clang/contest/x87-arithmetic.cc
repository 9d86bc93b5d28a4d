// Each line is a hash over one operation's results for random operands, which must equal x86-64's bit for bit.
#include <bits/stdc++.h>
using ld = long double;
using u64 = unsigned long long;
std::mt19937_64 random64(1);

ld operand() {
  const u64 choice = random64();
  static const ld SPECIAL[] = {0, -0.0L, 1, -1, 0.5L, 1.5L, 2.5L, INFINITY, -INFINITY, NAN, LDBL_MAX, LDBL_MIN, 0.1L,
                               LDBL_TRUE_MIN, 0x1p63L, 0x1p64L - 1, DBL_MAX, 0x1p-1074L, 0x1p-1075L};
  if (choice % 16 == 0) return SPECIAL[(choice >> 8) % std::size(SPECIAL)];
  u64 mantissa = random64();
  // Long runs of equal bits make ties and carries likely.
  if (choice & 16) mantissa = choice & 32 ? mantissa | ~0ULL >> (choice >> 8 & 63) : mantissa << (choice >> 8 & 63);
  static const int CENTER[] = {-63, -63, -63, -30, -63, -16400, 16290, -1100};
  const int spread = choice & 64 ? 3 : 70;
  const int exponent = CENTER[choice >> 16 & 7] + int((choice >> 24) % (2 * spread)) - spread;
  const ld value = ldexpl(mantissa, exponent / 2) * ldexpl(1, exponent - exponent / 2);
  return choice & 128 ? -value : value;
}

template <class Operation>
void check(const char* name, Operation operation) {
  u64 hash = 0;
  for (int round = 0; round < 20000; round++) {
    const ld a = operand(), b = operand();
    const ld result = operation(a, b);
    int exponent = 0;
    const u64 bits = std::isfinite(result) ? u64(fabsl(frexpl(result, &exponent)) * 0x1p64L) : std::isinf(result);
    hash = (hash ^ hash >> 29) * 0x9e3779b97f4a7c15 + bits + exponent * 2 + (result == result && std::signbit(result));
  }
  printf("%s %llx\n", name, hash);
}
#define CHECK(expression) check(#expression, [](ld a, ld b) -> ld { return expression; })

int main() {
  CHECK(a + b); CHECK(a - b); CHECK(a * b); CHECK(a / b); CHECK(sqrtl(a)); CHECK(sqrtl(a * a)); CHECK(fmodl(a, b));
  CHECK(a < b); CHECK(a <= b); CHECK(a > b); CHECK(a >= b); CHECK(a == b); CHECK(a != a);
  CHECK(fminl(a, b) + 1); CHECK(fmaxl(a, b) + 1); CHECK(double(a)); CHECK(float(a));
  CHECK(floorl(a)); CHECK(ceill(a)); CHECK(truncl(a)); CHECK(roundl(a)); CHECK(rintl(a));
  CHECK(fabsl(a) < 0x1p62L ? llroundl(a) : 0); CHECK(fabsl(a) < 0x1p63L ? (long long)a : 0);
  CHECK(a >= 0 && a < 0x1p64L ? u64(a) : 0); CHECK(fabsl(a) < 0x1p31L ? int(a) : 0);
  CHECK(fabsl(a) < 0x1p20L ? __int128(a * 0x1p90L) + 12345 : 0); CHECK((long long)random64());

  volatile u64 modulus = 999999999999999989ULL;
  u64 x = 3;
  for (int i = 0; i < 1000; i++) {
    const long long rest = x * (x + 1) - modulus * u64(1.L / modulus * x * (x + 1));
    x = (rest < 0 ? rest + modulus : rest >= (long long)modulus ? rest - modulus : rest) + 2;
  }
  volatile ld ten = 10, read;
  sscanf("2.675 ", "%Lf", &read);
  printf("%llu %.25Lf %.25Lf %d %.2Lf %.25Lf\n", x, 0.1L, 1 / ten, 1 / ten == 0.1L, read, strtold("1.1e-3", nullptr));
  for (const ld value : {0.0L, -0.0L, 2.5L, 0.125L, 2.675L, -1e-30L, 1 / ten, 9007199254740993.0L, 1e19L, 1234.5678905L})
    for (const int digits : {0, 2, 6, 18}) std::cout << std::fixed << std::setprecision(digits) << value << ' ';
  std::cout << std::defaultfloat << '\n';
  ld typed;
  std::istringstream("1234.567891") >> typed;
  __float80 third = 1 / 3.0L;
  std::cout << std::setprecision(25) << typed << ' ' << third << ' ' << std::numeric_limits<ld>::epsilon() << ' '
            << std::numeric_limits<ld>::max() << ' ' << std::numeric_limits<ld>::digits << '\n';
}
