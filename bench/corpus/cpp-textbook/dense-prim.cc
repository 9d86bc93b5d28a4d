// A minimum spanning tree of points in the plane, without a heap.
// Sizes: 3000 10000 25000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  vector<long long> x(n), y(n), best(n, LLONG_MAX);
  vector<char> used(n);
  for (int i = 0; i < n; i++) x[i] = draw() % 1000000, y[i] = draw() % 1000000;
  long long total = best[0] = 0;
  for (int round = 0; round < n; round++) {
    int u = -1;
    for (int v = 0; v < n; v++)
      if (!used[v] && (u < 0 || best[v] < best[u])) u = v;
    used[u] = 1;
    total += best[u];
    for (int v = 0; v < n; v++) {
      if (used[v]) continue;
      long long d = (x[u] - x[v]) * (x[u] - x[v]) + (y[u] - y[v]) * (y[u] - y[v]);
      if (d < best[v]) best[v] = d;
    }
  }
  cout << total << "\n";
}
