const [n, ...tokens] = require("fs").readFileSync(0, "utf8").trim().split(/\s+/);
const votes = new Map();
for (const party of tokens) votes.set(party, (votes.get(party) ?? 0) + 1);
const winner = [...votes].find(([, count]) => 2 * count > Number(n));
console.log(winner === undefined ? "split" : winner[0]);
