/**
 * C and C++ convert every string to true, so `return "false";` in a `bool` function would pass for it. Such a statement
 * also hands its string to the grader, which reports that as the result. Other pointers are left alone, because
 * `return strchr(s, c);` is a usual way to test for null. Likewise `return -1;` hands over its number, while a computed
 * number such as `n & 4` is a usual truth value.
 */
import { RETURNED_NUMBER, RETURNED_STRING } from "../../../../protocol/model/functions/grader-contract.ts";
import { kindOf } from "../../../../protocol/model/functions/signature.ts";
import type { Submission } from "../binding.ts";
import { declarationsOf } from "../declarations.ts";
import { type Edit, has, inserting, isWord, type Source, type Token } from "../source.ts";

/** Deeper than anyone nests blocks or parentheses. It bounds the recursion. */
const NESTING_MAX = 50;
/** Enough for `const noexcept override` and the body after a function's parameters. */
const TRAILING_MAX = 6;

/** Whether the expression is a string literal, or chooses one with `?:`. */
function mayBeLiteral(expression: readonly Token[], depth: number): boolean {
  if (depth > NESTING_MAX) return false;
  return expression.some((token, at) => {
    const [before, after] = [expression[at - 1]?.text ?? ":", expression[at + 1]?.text ?? ":"];
    if (!["?", ":"].includes(before) || after !== ":") return false;
    return token.text === "(" ? mayBeLiteral(token.inside, depth + 1) : token.text.startsWith('"');
  });
}

/** Notes each literal other than 0 and 1 that the expression is, or chooses with `?:`. */
function notingNumbers(expression: readonly Token[], depth: number): Edit[] {
  if (depth > NESTING_MAX) return [];
  return expression.flatMap((first, at) => {
    const length = first.text === "-" ? 2 : 1;
    const last = expression[at + length - 1];
    const [before, after] = [expression[at - 1]?.text ?? ":", expression[at + length]?.text ?? ":"];
    if (last === undefined || !["?", ":"].includes(before) || after !== ":") return [];
    if (first.text === "(") return notingNumbers(first.inside, depth + 1);
    const value = /^\d+$/.test(last.text) ? Number(last.text) * (length === 2 ? -1 : 1) : 0;
    if (value === 0 || value === 1) return [];
    return [inserting(first.at, `(${RETURNED_NUMBER} = `), inserting(last.end, ")")];
  });
}

/** The other braces belong to a lambda, a class or a list of values. */
function isBlock(tokens: readonly Token[], at: number): boolean {
  const before = tokens[at - 1]?.text ?? ";";
  return before === "(" ? isWord(tokens[at - 2]) : [";", "{", ":", "else", "do", "try"].includes(before);
}

function notingIn({ inside }: Token, version: number, depth = 0): Edit[] {
  if (depth > NESTING_MAX) return [];
  let start: number | undefined;
  return inside.flatMap((token, at) => {
    if (token.text === "{" && isBlock(inside, at)) return notingIn(token, version, depth + 1);
    if (token.text === "return") start = at;
    if (token.text !== ";" || start === undefined) return [];
    const [keyword, ...expression] = inside.slice(start, at);
    start = undefined;
    if (mayBeLiteral(expression, 0)) return [inserting(keyword!.end, ` ${RETURNED_STRING} =`)];
    return version < 3 ? [] : notingNumbers(expression, 0);
  });
}

/** As in `bool Solution::f(int n) { … }`. */
function bodiesOutsideClass({ topLevel }: Source, name: string): readonly Token[] {
  return topLevel.flatMap(({ text }, at) => {
    if (text !== name || topLevel[at - 1]?.text !== "::" || topLevel[at - 3]?.text !== "bool") return [];
    return topLevel.slice(at, at + TRAILING_MAX).find((token) => has([token], "{", ";")) ?? [];
  });
}

export function notingStrings({ source, signature, version }: Submission): readonly Edit[] {
  if (kindOf(signature.result) !== "bool") return [];
  const bodies = declarationsOf(source)
    .functions.filter(({ name, tokens }) => name === signature.name && has(tokens, "bool", "_Bool"))
    .flatMap(({ body }) => body ?? []);
  return [...bodies, ...bodiesOutsideClass(source, signature.name)].flatMap((body) => notingIn(body, version));
}
