// Factorials and their inverses modulo a prime, with BigInt.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const MOD = 1_000_000_007n;
const n = 500_000;
const factorial = [1n];
for (let i = 1; i <= n; i++) factorial.push((factorial[i - 1] * BigInt(i)) % MOD);
function power(base, exponent) {
  let result = 1n;
  for (; exponent > 0n; exponent >>= 1n, base = (base * base) % MOD) if (exponent & 1n) result = (result * base) % MOD;
  return result;
}
let total = 0n;
for (let i = 0; i < 30_000; i++) {
  const a = random(n);
  const b = random(a + 1);
  total += (factorial[a] * power((factorial[b] * factorial[a - b]) % MOD, MOD - 2n)) % MOD;
}
console.log(total.toString());
