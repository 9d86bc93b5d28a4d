// Replaces each number of the input by its rank among the distinct ones.
const numbers = require("fs").readFileSync(0, "utf8").trim().split(/\s+/).map(Number);
const distinct = [...new Set(numbers)].sort((a, b) => a - b);
const ranks = new Map(distinct.map((value, rank) => [value, rank]));
console.log(numbers.map((value) => ranks.get(value)).join(" "));
