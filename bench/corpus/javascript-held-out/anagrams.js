// Groups words by their sorted letters.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const groups = new Map();
for (let i = 0; i < 150_000; i++) {
  let word = "";
  for (let length = 3 + random(6); length > 0; length--) word += String.fromCharCode(97 + random(12));
  const key = word.split("").sort().join("");
  if (!groups.has(key)) groups.set(key, []);
  groups.get(key).push(word);
}
let largest = 0;
for (const words of groups.values()) largest = Math.max(largest, words.length);
console.log(groups.size, largest);
