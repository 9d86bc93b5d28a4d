// Lowest common ancestors by binary lifting.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 200_000;
const LEVELS = 18;
const up = Array.from({ length: LEVELS }, () => new Int32Array(n));
const depth = new Int32Array(n);
for (let v = 1; v < n; v++) {
  up[0][v] = Math.max(0, v - 1 - random(20));
  depth[v] = depth[up[0][v]] + 1;
}
for (let k = 1; k < LEVELS; k++) for (let v = 0; v < n; v++) up[k][v] = up[k - 1][up[k - 1][v]];
function ancestor(a, b) {
  if (depth[a] < depth[b]) return ancestor(b, a);
  for (let k = 0; k < LEVELS; k++) if (((depth[a] - depth[b]) >> k) & 1) a = up[k][a];
  if (a === b) return a;
  for (let k = LEVELS - 1; k >= 0; k--) {
    if (up[k][a] === up[k][b]) continue;
    a = up[k][a];
    b = up[k][b];
  }
  return up[0][a];
}
const answers = [];
for (let i = 0; i < 200_000; i++) answers.push(ancestor(random(n), random(n)));
console.log(answers.join("\n"));
