const [n, ...xy] = require("fs").readFileSync(0, "utf8").trim().split(/\s+/).map(Number);
let length = 0;
for (let i = 0; i < n; i++) {
  const j = (i + 1) % n;
  length += Math.hypot(xy[2 * i] - xy[2 * j], xy[2 * i + 1] - xy[2 * j + 1]);
}
console.log(length.toFixed(9));
