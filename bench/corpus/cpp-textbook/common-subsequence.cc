// The longest common subsequence of two strings, with a branch in each cell.
// Sizes: 3000 12000 35000
#include <bits/stdc++.h>
using namespace std;
unsigned state = 1;
unsigned draw() { return (state = state * 1664525 + 1013904223) >> 8; }
int main() {
  int n;
  cin >> n;
  string a(n, 0), b(n, 0);
  for (char& c : a) c = 'a' + draw() % 26;
  for (char& c : b) c = 'a' + draw() % 26;
  vector<vector<int>> dp(2, vector<int>(n + 1));
  for (int i = 1; i <= n; i++)
    for (int j = 1; j <= n; j++) {
      if (a[i - 1] == b[j - 1]) dp[i & 1][j] = dp[~i & 1][j - 1] + 1;
      else dp[i & 1][j] = max(dp[~i & 1][j], dp[i & 1][j - 1]);
    }
  cout << dp[n & 1][n] << "\n";
}
