// The longest increasing subsequence, by binary search.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const tails = [];
for (let i = 0; i < 2_000_000; i++) {
  const value = random(1e9);
  let low = 0;
  let high = tails.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (tails[middle] < value) low = middle + 1;
    else high = middle;
  }
  tails[low] = value;
}
console.log(tails.length);
