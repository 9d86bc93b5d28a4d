// A recursive segment tree for range minima.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 200_000;
const tree = new Int32Array(4 * n).fill(1e9);
function update(node, low, high, at, value) {
  if (low === high) return void (tree[node] = value);
  const middle = (low + high) >> 1;
  if (at <= middle) update(2 * node, low, middle, at, value);
  else update(2 * node + 1, middle + 1, high, at, value);
  tree[node] = Math.min(tree[2 * node], tree[2 * node + 1]);
}
function query(node, low, high, from, to) {
  if (to < low || high < from) return 1e9;
  if (from <= low && high <= to) return tree[node];
  const middle = (low + high) >> 1;
  return Math.min(query(2 * node, low, middle, from, to), query(2 * node + 1, middle + 1, high, from, to));
}
let total = 0;
for (let i = 0; i < 150_000; i++) {
  update(1, 0, n - 1, random(n), random(1e6));
  const from = random(n);
  total += query(1, 0, n - 1, from, from + random(n - from));
}
console.log(total);
