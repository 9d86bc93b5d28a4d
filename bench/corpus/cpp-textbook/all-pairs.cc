// All pairs of numbers, with a condition that is rarely true.
// Sizes: 8000 30000 80000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  vector<int> a(n), found;
  for (int& x : a) x = draw();
  for (int i = 0; i < n; i++)
    for (int j = i + 1; j < n; j++)
      if (a[i] + a[j] == 16000000) found.push_back(i);
  cout << found.size() << "\n";
}
