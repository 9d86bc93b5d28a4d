/** The generator that a function's stress test starts with. It prints small random arguments. */
import { elementOf, parseSignature, type ValueType } from "../../protocol/model/functions/signature.ts";

const SCALARS = {
  int: "random.randint(1, 10)",
  long: "random.randint(1, 10)",
  float: "random.randint(1, 100) / 10",
  bool: "random.random() < 0.5",
  string: '"".join(random.choices("abc", k=n))',
  char: 'random.choice("abc")',
  ListNode: "[random.randint(1, 10) for _ in range(n)]",
  TreeNode: "[x for _ in range(n) for x in [random.randint(1, 10), None][:random.randint(1, 2)]]",
};

function expressionOf(type: ValueType): string {
  if (type.depth > 0) return `[${expressionOf(elementOf(type))} for _ in range(n)]`;
  const parts = type.parts?.map(expressionOf) ?? [];
  if (type.scalar === "map") return `{${parts.join(": ")} for _ in range(n)}`;
  if (type.scalar === "tuple") return `[${parts.join(", ")}]`;
  if (type.scalar === "optional") return `random.choice([None, ${parts[0]}])`;
  return SCALARS[type.scalar];
}

export function argumentGenerator(signature: string): string {
  const lines = parseSignature(signature).parameters.map(
    ({ name, type }) => `print("${name} =", repr(${expressionOf(type)}))\n`,
  );
  return `import random, sys\nrandom.seed(int(sys.argv[1]))\nn = random.randint(1, 8)\n${lines.join("")}`;
}
