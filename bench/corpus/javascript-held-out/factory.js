// Binary search for the time in which machines make enough products.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const machines = Array.from({ length: 200_000 }, () => 1 + random(1e6));
let low = 0;
let high = 1e15;
while (low < high) {
  const middle = Math.floor((low + high) / 2);
  let made = 0;
  for (const time of machines) made += Math.floor(middle / time);
  if (made >= 1e9) high = middle;
  else low = middle + 1;
}
console.log(low);
