// A priority queue of pairs.
// Sizes: 200000 2500000 25000000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  priority_queue<pair<int, int>> heap;
  long long total = 0;
  for (int i = 0; i < n; i++) {
    heap.push({draw() % 1000000 - i, i});
    if (heap.size() > 100000) total += heap.top().second, heap.pop();
  }
  cout << total << "\n";
}
