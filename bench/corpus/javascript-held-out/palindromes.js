// The longest palindrome in a text, by Manacher's algorithm.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
let text = "^#";
for (let i = 0; i < 1_000_000; i++) text += random(4) === 0 ? "b#" : "a#";
text += "$";
const radius = new Array(text.length).fill(0);
let center = 0;
let right = 0;
let longest = 0;
for (let i = 1; i < text.length - 1; i++) {
  if (i < right) radius[i] = Math.min(right - i, radius[2 * center - i]);
  while (text[i + radius[i] + 1] === text[i - radius[i] - 1]) radius[i]++;
  if (i + radius[i] > right) {
    center = i;
    right = i + radius[i];
  }
  longest = Math.max(longest, radius[i]);
}
console.log(longest);
