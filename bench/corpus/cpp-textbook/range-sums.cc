// Sums and maxima of ranges, without any data structure.
// Sizes: 1000 15000 150000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  vector<long long> a(100000);
  for (auto& x : a) x = draw();
  long long total = 0;
  while (n--) {
    int from = draw() % 50000, to = from + draw() % 50000;
    if (n % 3 == 0) total += accumulate(a.begin() + from, a.begin() + to, 0LL);
    else if (n % 3 == 1) total += *max_element(a.begin() + from, a.begin() + to + 1);
    else
      for (int i = from; i < to; i++) a[i] += n;
  }
  cout << total << "\n";
}
