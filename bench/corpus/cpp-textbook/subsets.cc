// All subsets, bit by bit.
// Sizes: 19 23 26
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  vector<int> weight(n);
  for (int& w : weight) w = draw() % 1000;
  int count = 0;
  for (int mask = 0; mask < 1 << n; mask++) {
    int sum = 0, last = 0;
    for (int i = 0; i < n; i++)
      if (mask >> i & 1) sum += abs(weight[i] - last), last = weight[i];
    count += sum % 7 == 0;
  }
  cout << count << "\n";
}
