// Greedy scheduling of sorted objects.
let seed = 7;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const meetings = [];
for (let i = 0; i < 300_000; i++) {
  const start = random(1e9);
  meetings.push({ start, end: start + random(1e5) });
}
meetings.sort((a, b) => a.end - b.end || a.start - b.start);
let free = 0;
let count = 0;
for (const { start, end } of meetings) {
  if (start < free) continue;
  free = end;
  count++;
}
console.log(count);
