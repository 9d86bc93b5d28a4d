/** Evaluates the condition of an `#if` as far as that is possible without the judges' own headers. */

/** Undefined if only the compiler can tell. */
export type Value = number | undefined;

export interface Scope {
  isDefined(macro: string): Value;
  valueOf(macro: string): Value;
  hasInclude(path: string): Value;
}

const TOKEN = /__has_include\s*\([^()]*\)|defined\s*\(\s*\w+\s*\)|defined\s+\w+|\w+|&&|\|\||[=!<>]=|\S/g;
/** It bounds the recursion. No one writes a longer condition by hand. */
const TOKENS_MAX = 200;

export function not(value: Value): Value {
  return value === undefined ? undefined : Number(value === 0);
}

export function and(left: Value, right: Value): Value {
  if (left === 0 || right === 0) return 0;
  return left === undefined || right === undefined ? undefined : 1;
}

export function or(left: Value, right: Value): Value {
  return not(and(not(left), not(right)));
}

type Operator = (left: Value, right: Value) => Value;

function comparing(holds: (left: number, right: number) => boolean): Operator {
  return (left, right) => (left === undefined || right === undefined ? undefined : Number(holds(left, right)));
}

/** By rising precedence. */
const OPERATORS: readonly ReadonlyMap<string, Operator>[] = [
  { "||": or },
  { "&&": and },
  { "==": comparing((a, b) => a === b), "!=": comparing((a, b) => a !== b) },
  {
    "<": comparing((a, b) => a < b),
    ">": comparing((a, b) => a > b),
    "<=": comparing((a, b) => a <= b),
    ">=": comparing((a, b) => a >= b),
  },
].map((level: object) => new Map<string, Operator>(Object.entries(level)));

export function literalValue(text: string): Value {
  return /^(?:0|[1-9]\d*)L*$/i.test(text) ? Number.parseInt(text, 10) : undefined;
}

export function evaluate(condition: string, scope: Scope): Value {
  const tokens: readonly string[] = condition.match(TOKEN) ?? [];
  if (tokens.length > TOKENS_MAX) return undefined;
  let at = 0;
  let isUnderstood = true;
  const operand = (): Value => {
    const token = tokens[at++] ?? "";
    if (token === "!") return not(operand());
    if (token !== "(") return valueOfToken(token, scope);
    const value = expression(0);
    if (tokens[at++] !== ")") isUnderstood = false;
    return value;
  };
  const expression = (level: number): Value => {
    const operators = OPERATORS[level];
    if (operators === undefined) return operand();
    let value = expression(level + 1);
    for (;;) {
      const operator = operators.get(tokens[at] ?? "");
      if (operator === undefined) return value;
      at += 1;
      value = operator(value, expression(level + 1));
    }
  };
  const result = expression(0);
  return isUnderstood && at === tokens.length ? result : undefined;
}

function valueOfToken(token: string, scope: Scope): Value {
  const macro = /^defined\W+(\w+)/.exec(token)?.[1];
  if (macro !== undefined) return scope.isDefined(macro);
  const header = /^__has_include\s*\(\s*"([^"]*)"/.exec(token)?.[1];
  if (header !== undefined) return scope.hasInclude(header);
  if (token === "true") return 1;
  return /^[a-z_]\w*$/i.test(token) ? scope.valueOf(token) : literalValue(token);
}
