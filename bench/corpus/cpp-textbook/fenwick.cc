// Counts inversions with a Fenwick tree.
// Sizes: 300000 6000000 60000000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  const int size = 200000;
  vector<long long> tree(size + 1);
  long long total = 0;
  while (n--) {
    int x = draw() % size + 1;
    for (int i = x - 1; i > 0; i -= i & -i) total += tree[i];
    for (int i = x; i <= size; i += i & -i) tree[i]++;
  }
  cout << total << "\n";
}
