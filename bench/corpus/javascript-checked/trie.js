// A trie of class instances.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
class Node {
  constructor() {
    this.children = {};
    this.count = 0;
  }
}
const root = new Node();
let total = 0;
for (let i = 0; i < 200_000; i++) {
  let word = "";
  for (let k = 0; k < 10; k++) word += String.fromCharCode(97 + random(4));
  let node = root;
  for (const letter of word) {
    node = node.children[letter] ??= new Node();
    total += node.count++;
  }
}
console.log(total);
