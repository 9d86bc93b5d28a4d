// The longest path in an acyclic graph with adjacency lists.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 300_000;
const edges = Array.from({ length: n }, () => []);
const waiting = new Array(n).fill(0);
for (let i = 0; i < 900_000; i++) {
  const to = 1 + random(n - 1);
  edges[random(to)].push(to);
  waiting[to]++;
}
const order = waiting.flatMap((count, node) => (count === 0 ? [node] : []));
const length = new Array(n).fill(0);
for (const node of order)
  for (const next of edges[node]) {
    length[next] = Math.max(length[next], length[node] + 1);
    if (--waiting[next] === 0) order.push(next);
  }
console.log(length.reduce((a, b) => Math.max(a, b)));
