// Shortest paths by relaxing every edge again and again.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 2500;
const edges = Array.from({ length: 5000 }, () => [random(n), random(n), 1 + random(1e6)]);
const distance = new Array(n).fill(Infinity);
distance[edges[0][0]] = 0;
for (let round = 1; round < n; round++)
  for (const [from, to, length] of edges) if (distance[from] + length < distance[to]) distance[to] = distance[from] + length;
console.log(distance.filter(Number.isFinite).reduce((sum, each) => sum + each));
