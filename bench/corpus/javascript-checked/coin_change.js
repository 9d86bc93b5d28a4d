// Counts the ways to pay a sum, modulo a prime.
const MOD = 1e9 + 7;
const target = 1_000_000;
const ways = new Int32Array(target + 1);
ways[0] = 1;
for (let coin = 3; coin < 280; coin += 7)
  for (let sum = coin; sum <= target; sum++) ways[sum] = (ways[sum] + ways[sum - coin]) % MOD;
console.log(ways[target]);
