// The convex hull of points, by the monotone chain.
let state = 2463534242;
function random(n) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return (state >>> 0) % n;
}
const points = Array.from({ length: 200_000 }, () => [random(1e6), random(1e6)]);
points.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
const cross = (o, a, b) => (a[0] - o[0]) * (b[1] - o[1]) - (a[1] - o[1]) * (b[0] - o[0]);
function chain(sorted) {
  const hull = [];
  for (const point of sorted) {
    while (hull.length >= 2 && cross(hull.at(-2), hull.at(-1), point) <= 0) hull.pop();
    hull.push(point);
  }
  return hull.slice(1);
}
console.log(chain(points).length + chain(points.reverse()).length);
