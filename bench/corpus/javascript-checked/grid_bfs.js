// Breadth-first search in a maze, with pairs in the queue.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const n = 1000;
const grid = Array.from({ length: n }, () => Array.from({ length: n }, () => (random(5) === 0 ? "#" : ".")).join(""));
const distance = Array.from({ length: n }, () => new Array(n).fill(-1));
const steps = [[0, 1], [1, 0], [0, -1], [-1, 0]];
const queue = [[500, 500]];
distance[500][500] = 0;
for (let head = 0; head < queue.length; head++) {
  const [y, x] = queue[head];
  for (const [dy, dx] of steps) {
    const [ny, nx] = [y + dy, x + dx];
    if (ny < 0 || nx < 0 || ny >= n || nx >= n || grid[ny][nx] === "#" || distance[ny][nx] >= 0) continue;
    distance[ny][nx] = distance[y][x] + 1;
    queue.push([ny, nx]);
  }
}
console.log(queue.length);
