// The maximum of each sliding window, with a monotonic queue.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const n = 2_000_000;
const width = 1000;
const values = Array.from({ length: n }, () => random(1e6));
const queue = [];
let head = 0;
let sum = 0;
for (let i = 0; i < n; i++) {
  while (queue.length > head && values[queue[queue.length - 1]] <= values[i]) queue.pop();
  queue.push(i);
  if (queue[head] <= i - width) head++;
  if (i >= width - 1) sum += values[queue[head]];
}
console.log(sum);
