// All shortest paths in nested arrays.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 300;
const d = Array.from({ length: n }, (_, i) => Array.from({ length: n }, (_, j) => (i === j ? 0 : 1 + random(1000))));
for (let k = 0; k < n; k++)
  for (let i = 0; i < n; i++) for (let j = 0; j < n; j++) if (d[i][k] + d[k][j] < d[i][j]) d[i][j] = d[i][k] + d[k][j];
console.log(d.flat().reduce((a, b) => a + b));
