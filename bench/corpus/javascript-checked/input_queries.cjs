// Reads numbers by line, answers with a Fenwick tree, and prints all answers at once.
const lines = [];
require("readline")
  .createInterface({ input: process.stdin })
  .on("line", (line) => lines.push(line))
  .on("close", () => {
    const tree = new Array(1_000_001).fill(0);
    const answers = lines.map((line) => {
      const value = parseInt(line, 10) + 1;
      let smaller = 0;
      for (let i = value - 1; i > 0; i -= i & -i) smaller += tree[i];
      for (let i = value; i < tree.length; i += i & -i) tree[i]++;
      return smaller;
    });
    console.log(answers.join("\n"));
  });
