// Counts the subarrays with a given sum in a Map.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const seen = new Map([[0, 1]]);
let sum = 0;
let count = 0;
for (let i = 0; i < 1_500_000; i++) {
  sum += random(2001) - 1000;
  count += seen.get(sum - 77) ?? 0;
  seen.set(sum, (seen.get(sum) ?? 0) + 1);
}
console.log(count);
