// Union-find with path halving.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 1_000_000;
const parent = Array.from({ length: n }, (_, i) => i);
function find(x) {
  while (parent[x] !== x) x = parent[x] = parent[parent[x]];
  return x;
}
let components = n;
for (let i = 0; i < 1_500_000; i++) {
  const a = find(random(n));
  const b = find(random(n));
  if (a === b) continue;
  parent[a] = b;
  components--;
}
console.log(components);
