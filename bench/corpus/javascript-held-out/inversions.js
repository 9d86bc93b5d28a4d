// Counts inversions with a Fenwick tree.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 400_000;
const tree = new Int32Array(n + 1);
let inversions = 0;
for (let i = 0; i < n; i++) {
  const value = 1 + random(n);
  inversions += i;
  for (let at = value; at > 0; at -= at & -at) inversions -= tree[at];
  for (let at = value; at <= n; at += at & -at) tree[at]++;
}
console.log(inversions);
