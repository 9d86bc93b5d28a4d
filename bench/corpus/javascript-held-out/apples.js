// Splits weights into two groups as evenly as possible, by trying every subset.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const weights = Array.from({ length: 23 }, () => 1 + random(1e7));
function smallestGap(index, gap) {
  if (index === weights.length) return Math.abs(gap);
  return Math.min(smallestGap(index + 1, gap + weights[index]), smallestGap(index + 1, gap - weights[index]));
}
console.log(smallestGap(1, weights[0]));
