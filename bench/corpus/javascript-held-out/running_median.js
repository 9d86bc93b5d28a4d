// The median of each prefix, with two binary heaps.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
class Heap {
  items = [];
  push(item) {
    const { items } = this;
    let at = items.push(item) - 1;
    while (at > 0 && items[(at - 1) >> 1] > items[at]) {
      const parent = (at - 1) >> 1;
      [items[at], items[parent]] = [items[parent], items[at]];
      at = parent;
    }
  }
  pop() {
    const { items } = this;
    const top = items[0];
    const last = items.pop();
    if (items.length === 0) return top;
    let at = 0;
    for (let child = 1; child < items.length; child = 2 * at + 1) {
      if (child + 1 < items.length && items[child + 1] < items[child]) child++;
      if (items[child] >= last) break;
      items[at] = items[child];
      at = child;
    }
    items[at] = last;
    return top;
  }
}
const lower = new Heap();
const upper = new Heap();
let sum = 0;
for (let i = 0; i < 300_000; i++) {
  const value = random(1e6);
  if (i === 0 || value <= -lower.items[0]) lower.push(-value);
  else upper.push(value);
  if (lower.items.length > upper.items.length + 1) upper.push(-lower.pop());
  if (upper.items.length > lower.items.length) lower.push(-upper.pop());
  sum -= lower.items[0];
}
console.log(sum);
