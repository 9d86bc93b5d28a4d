// A constant with the name of a macro from a header that is not included, and an untyped `main` after `#define int`.
#include <cstdio>
#define int long long
const int INFINITY = 1e18;
main() { printf("%lld\n", INFINITY); }
