// Kruskal's algorithm, with edges as objects.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 100_000;
const edges = Array.from({ length: 250_000 }, () => ({ from: random(n), to: random(n), weight: random(1e9) }));
edges.sort((a, b) => a.weight - b.weight);
const leader = Array.from({ length: n }, (_, i) => i);
const size = new Array(n).fill(1);
const find = (x) => (leader[x] === x ? x : (leader[x] = find(leader[x])));
let total = 0;
for (const { from, to, weight } of edges) {
  let a = find(from);
  let b = find(to);
  if (a === b) continue;
  if (size[a] < size[b]) [a, b] = [b, a];
  leader[b] = a;
  size[a] += size[b];
  total += weight;
}
console.log(total);
