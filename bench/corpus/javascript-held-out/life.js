// Conway's game of life on a torus.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 200;
let cells = Array.from({ length: n }, () => Array.from({ length: n }, () => random(2)));
for (let generation = 0; generation < 30; generation++) {
  cells = cells.map((row, y) =>
    row.map((cell, x) => {
      let around = -cell;
      for (let dy = -1; dy <= 1; dy++) for (let dx = -1; dx <= 1; dx++) around += cells[(y + dy + n) % n][(x + dx + n) % n];
      return around === 3 || (around === 2 && cell === 1) ? 1 : 0;
    }),
  );
}
console.log(cells.flat().reduce((sum, cell) => sum + cell));
