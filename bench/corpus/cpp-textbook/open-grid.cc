// Breadth-first searches on a grid with few walls.
// Sizes: 10 150 1000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  const int side = 400, dx[] = {1, 0, -1, 0}, dy[] = {0, 1, 0, -1};
  vector<string> grid(side, string(side, '.'));
  for (int i = 0; i < 2000; i++) grid[draw() % side].at(i * 7 % side) = '#';
  long long total = 0;
  while (n--) {
    vector<vector<int>> dist(side, vector<int>(side, -1));
    queue<pair<int, int>> todo;
    todo.push({n % side, n * 3 % side});
    dist[n % side][n * 3 % side] = 0;
    for (; !todo.empty(); todo.pop()) {
      auto [x, y] = todo.front();
      total += dist[x][y];
      for (int k = 0; k < 4; k++) {
        int u = x + dx[k], v = y + dy[k];
        if (u < 0 || v < 0 || u >= side || v >= side || grid[u][v] == '#' || dist[u][v] >= 0) continue;
        dist[u][v] = dist[x][y] + 1;
        todo.push({u, v});
      }
    }
  }
  cout << total << "\n";
}
