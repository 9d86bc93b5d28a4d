// The cheapest way to merge piles, by dynamic programming over intervals.
// Sizes: 400 1100 2000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int sum[2005], dp[2005][2005];
int main() {
  int n;
  cin >> n;
  for (int i = 1; i <= n; i++) sum[i] = sum[i - 1] + draw() % 100;
  for (int length = 2; length <= n; length++)
    for (int l = 1, r = length; r <= n; l++, r++) {
      dp[l][r] = INT_MAX;
      for (int m = l; m < r; m++) dp[l][r] = min(dp[l][r], dp[l][m] + dp[m + 1][r] + sum[r] - sum[l - 1]);
    }
  cout << dp[1][n] << "\n";
}
