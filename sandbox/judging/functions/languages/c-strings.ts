/**
 * C and C++ convert every string to true, so `return "false";` in a `bool` function would pass for it. Such a statement
 * also hands its string to the grader, which reports that as the result. Other pointers are left alone, because
 * `return strchr(s, c);` is a usual way to test for null.
 */
import { RETURNED_STRING } from "../../../../protocol/model/functions/grader-contract.ts";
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

/** The other braces belong to a lambda, a class or a list of values. */
function isBlock(tokens: readonly Token[], at: number): boolean {
  const before = tokens[at - 1]?.text ?? ";";
  return before === "(" ? isWord(tokens[at - 2]) : [";", "{", ":", "else", "do", "try"].includes(before);
}

function notingIn({ inside }: Token, depth = 0): Edit[] {
  if (depth > NESTING_MAX) return [];
  let start: number | undefined;
  return inside.flatMap((token, at) => {
    if (token.text === "{" && isBlock(inside, at)) return notingIn(token, depth + 1);
    if (token.text === "return") start = at;
    if (token.text !== ";" || start === undefined) return [];
    const [keyword, ...expression] = inside.slice(start, at);
    start = undefined;
    return mayBeLiteral(expression, 0) ? [inserting(keyword!.end, ` ${RETURNED_STRING} =`)] : [];
  });
}

/** As in `bool Solution::f(int n) { … }`. */
function bodiesOutsideClass({ topLevel }: Source, name: string): readonly Token[] {
  return topLevel.flatMap(({ text }, at) => {
    if (text !== name || topLevel[at - 1]?.text !== "::" || topLevel[at - 3]?.text !== "bool") return [];
    return topLevel.slice(at, at + TRAILING_MAX).find((token) => has([token], "{", ";")) ?? [];
  });
}

export function notingStrings({ source, signature }: Submission): readonly Edit[] {
  if (kindOf(signature.result) !== "bool") return [];
  const bodies = declarationsOf(source)
    .functions.filter(({ name, tokens }) => name === signature.name && has(tokens, "bool", "_Bool"))
    .flatMap(({ body }) => body ?? []);
  return [...bodies, ...bodiesOutsideClass(source, signature.name)].flatMap((body) => notingIn(body));
}
