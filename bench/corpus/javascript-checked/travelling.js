// The travelling salesman, by subsets.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 17;
const cost = Array.from({ length: n }, () => Array.from({ length: n }, () => random(1000)));
const best = Array.from({ length: 1 << n }, () => new Array(n).fill(Infinity));
best[1][0] = 0;
for (let set = 1; set < 1 << n; set++)
  for (let last = 0; last < n; last++) {
    if (best[set][last] === Infinity) continue;
    for (let next = 0; next < n; next++) {
      if (set & (1 << next)) continue;
      const larger = set | (1 << next);
      best[larger][next] = Math.min(best[larger][next], best[set][last] + cost[last][next]);
    }
  }
console.log(Math.min(...best.at(-1)));
