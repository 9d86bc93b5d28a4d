// Counts the ways to pay, modulo a prime.
// Sizes: 100 2000 20000
#include <bits/stdc++.h>
using namespace std;
int main() {
  int n;
  cin >> n;
  const int sum = 100000, prime = 1000000007;
  vector<long long> ways(sum + 1);
  ways[0] = 1;
  for (int coin = 20; coin < n + 20; coin++)
    for (int i = coin; i <= sum; i++) ways[i] = (ways[i] + ways[i - coin]) % prime;
  cout << ways[sum] << "\n";
}
