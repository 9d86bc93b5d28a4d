// String matching after Knuth, Morris and Pratt.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const text = Array.from({ length: 3_000_000 }, () => "ab"[random(2)]).join("");
const border = new Array(text.length).fill(0);
let total = 0;
for (let i = 1, k = 0; i < text.length; i++) {
  while (k > 0 && text[i] !== text[k]) k = border[k - 1];
  if (text[i] === text[k]) k++;
  border[i] = k;
  total += k;
}
console.log(total);
