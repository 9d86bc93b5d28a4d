// The longest Collatz chain below a bound.
let longest = 0;
let start = 0;
for (let n = 1; n < 120_000; n++) {
  let steps = 0;
  for (let x = n; x !== 1; steps++) x = x % 2 === 0 ? x / 2 : 3 * x + 1;
  if (steps <= longest) continue;
  longest = steps;
  start = n;
}
console.log(start, longest);
