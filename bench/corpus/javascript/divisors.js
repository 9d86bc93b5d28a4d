// Trial division and greatest common divisors.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const gcd = (a, b) => (b === 0 ? a : gcd(b, a % b));
let total = 0;
for (let i = 0; i < 1500; i++) {
  const n = 1 + random(1e9);
  for (let d = 1; d * d <= n; d++) if (n % d === 0) total += gcd(d, n / d);
}
console.log(total);
