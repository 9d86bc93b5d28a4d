// Insertions, searches and removals in a set.
// Sizes: 100000 1500000 12000000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  set<int> numbers;
  long long total = 0;
  while (n--) {
    int x = draw() % 100000;
    if (!numbers.insert(x).second) numbers.erase(x);
    if (auto next = numbers.upper_bound(x); next != numbers.end()) total += *next;
  }
  cout << total << "\n";
}
