// Functions of long double: more digits than a double has, and exact where programs expect it.
#include <bits/stdc++.h>
using ld = long double;
#define SHOW(expression)                                                        \
  printf("%s", #expression);                                                    \
  for (volatile ld x : {0.0L, 1e-9L, 0.37L, -0.82L, 1.0L, 2.5L, 77.7L, 9000.0L}) \
    (expression) != (expression) ? printf(" nan") : printf(" %.17Lg", (ld)(expression));    \
  puts("")

int main() {
  SHOW(sinl(x)); SHOW(cosl(x)); SHOW(tanl(x)); SHOW(asinl(x)); SHOW(acosl(x)); SHOW(atanl(x));
  SHOW(atan2l(x, -3)); SHOW(atan2l(-2, x)); SHOW(hypotl(x, 3)); SHOW(cbrtl(x));
  SHOW(expl(x)); SHOW(expl(-x)); SHOW(exp2l(x)); SHOW(expm1l(x)); SHOW(sinhl(x)); SHOW(coshl(x)); SHOW(tanhl(x));
  SHOW(logl(x)); SHOW(log2l(x)); SHOW(log10l(x)); SHOW(log1pl(x)); SHOW(lgammal(fabsl(x) + 3));
  SHOW(powl(x, 1.7L)); SHOW(powl(x, -7)); SHOW(powl(0.5L, x)); SHOW(powl(x, 1001));
  volatile ld two = 2, three = 3, ten = 10, minusOne = -1;
  printf("%.0Lf %.0Lf %.0Lf\n", powl(three, 40), powl(ten, 19), cbrtl(powl(ten, 18)));
  printf("%.20Lf %.17Lf %.20Lf\n", log2l(powl(two, 62)), log10l(powl(ten, 15)), powl(ten * ten, 1 / two));
  printf("%.20Lf %.17Lg %.17Lg\n", acosl(minusOne), sinl(acosl(minusOne)), logl(powl(ten, -4000)));
}
