// A depth-first search from each node of a tree.
// Sizes: 1500 6000 15000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
vector<vector<int>> edges;
long long depths(int v, int parent, int depth) {
  long long sum = depth;
  for (int u : edges[v])
    if (u != parent) sum += depths(u, v, depth + 1);
  return sum;
}
int main() {
  int n;
  cin >> n;
  edges.resize(n);
  for (int v = 1; v < n; v++) {
    int u = draw() % v;
    edges[u].push_back(v);
    edges[v].push_back(u);
  }
  long long total = 0;
  for (int v = 0; v < n; v++) total += depths(v, -1, 0);
  cout << total << "\n";
}
