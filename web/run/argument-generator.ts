/** The generator that a function's stress test starts with. It prints small random arguments. */
import { elementOf, parseSignature, type ValueType } from "../../src/model/functions/signature.ts";

const SCALARS = {
  int: "random.randint(1, 10)",
  long: "random.randint(1, 10)",
  float: "random.randint(1, 100) / 10",
  bool: "random.random() < 0.5",
  string: '"".join(random.choices("abc", k=n))',
};

function expressionOf(type: ValueType): string {
  return type.depth === 0 ? SCALARS[type.scalar] : `[${expressionOf(elementOf(type))} for _ in range(n)]`;
}

export function argumentGenerator(signature: string): string {
  const lines = parseSignature(signature).parameters.map(
    ({ name, type }) => `print("${name} =", repr(${expressionOf(type)}))\n`,
  );
  return `import random, sys\nrandom.seed(int(sys.argv[1]))\nn = random.randint(1, 8)\n${lines.join("")}`;
}
