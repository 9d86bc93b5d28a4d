// Counts primes by trial division.
// Sizes: 400000 3000000 15000000
#include <bits/stdc++.h>
using namespace std;
int main() {
  int n;
  cin >> n;
  int count = 0;
  for (long long x = 2; x <= n; x++) {
    bool prime = true;
    for (long long d = 2; d * d <= x && prime; d++) prime = x % d != 0;
    count += prime;
  }
  cout << count << "\n";
}
