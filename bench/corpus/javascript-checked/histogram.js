// The largest rectangle in each of many histograms, with a stack.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
let total = 0;
for (let round = 0; round < 20; round++) {
  const heights = Array.from({ length: 200_000 }, () => random(10_000));
  heights.push(0);
  const stack = [];
  let best = 0;
  heights.forEach((height, i) => {
    while (stack.length > 0 && heights[stack[stack.length - 1]] >= height) {
      const top = heights[stack.pop()];
      best = Math.max(best, top * (stack.length === 0 ? i : i - stack[stack.length - 1] - 1));
    }
    stack.push(i);
  });
  total += best;
}
console.log(total);
