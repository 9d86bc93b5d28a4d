// The best order of some towns, by trying all.
// Sizes: 9 11 12
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  vector<int> order(n);
  iota(order.begin(), order.end(), 0);
  int cost[12][12], best = INT_MAX;
  for (auto& row : cost)
    for (int& c : row) c = draw() % 1000;
  do {
    int sum = 0;
    for (int i = 1; i < n; i++) sum += cost[order[i - 1]][order[i]];
    best = min(best, sum);
  } while (next_permutation(order.begin(), order.end()));
  cout << best << "\n";
}
