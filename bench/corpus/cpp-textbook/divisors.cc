// Euclid's algorithm on random pairs.
// Sizes: 300000 5000000 50000000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  long long total = 0;
  while (n--) {
    int a = draw(), b = draw();
    while (b != 0) swap(a %= b, b);
    total += a;
  }
  cout << total << "\n";
}
