// Counts the paths through a grid with traps, modulo a prime.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const MOD = 1_000_000_007;
const n = 2000;
const grid = Array.from({ length: n }, () => Array.from({ length: n }, () => (random(50) === 0 ? "*" : ".")).join(""));
const paths = new Array(n).fill(0);
paths[0] = 1;
for (const row of grid)
  for (let x = 0; x < n; x++) {
    if (row[x] === "*") paths[x] = 0;
    else if (x > 0) paths[x] = (paths[x] + paths[x - 1]) % MOD;
  }
console.log(paths[n - 1]);
