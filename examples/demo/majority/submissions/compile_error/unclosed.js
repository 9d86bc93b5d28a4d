// The last parenthesis is missing.
console.log("split";
