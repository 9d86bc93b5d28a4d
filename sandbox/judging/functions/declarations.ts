/** The classes and functions that a submission in C, C++, Java or Kotlin declares. */
import { has, isWord, type Source, splitAtCommas, type Token } from "./source.ts";

export interface Scope {
  /** `class`, `object`, `namespace` and so on. */
  readonly keyword: string;
  readonly name: string;
  /** The modifiers before the keyword. */
  readonly head: readonly Token[];
  readonly members: readonly Token[];
  /** What stands between the name and the body, where the base classes are named. */
  readonly bases?: readonly Token[];
}

export interface Definition {
  readonly name: string;
  /** The outermost first. */
  readonly scopes: readonly Scope[];
  /** The modifiers and the type before the name. */
  readonly head: readonly Token[];
  /** Undefined for a Kotlin property that holds a function. */
  readonly parameters: readonly (readonly Token[])[] | undefined;
  /** Undefined for a prototype and for Kotlin's `fun f() = …`. */
  readonly body: Token | undefined;
  /** From the head to the body or semicolon. */
  readonly tokens: readonly Token[];
}

export interface Declarations {
  readonly functions: readonly Definition[];
  /** Each class, after the scopes around it. */
  readonly classes: readonly (readonly Scope[])[];
}

/** More than any declaration has on either side of its name. They keep the work linear. */
const NEIGHBORS_MAX = 60;
const NESTING_MAX = 6;
const SCOPE_KEYWORDS: Readonly<Record<string, readonly string[]>> = {
  c: ["struct"],
  cpp: ["class", "struct", "namespace", "extern"],
  java: ["class", "interface", "enum", "record"],
  kotlin: ["class", "object", "interface"],
};
export const KOTLIN_STARTS = ["fun", "val", "var", "init", "class", "object", "interface"];

export function declarationsOf(source: Source): Declarations {
  const functions: Definition[] = [];
  const classes: Scope[][] = [];
  const visit = (tokens: readonly Token[], scopes: readonly Scope[]): void => {
    let start = 0;
    for (const [index, token] of tokens.entries()) {
      if (token.text === ";" || token.text === "{") start = index + 1;
      if (!isWord(token)) continue;
      const head = tokens.slice(Math.max(start, index - NEIGHBORS_MAX), index);
      const rest = restOf(tokens.slice(index + 1, index + NEIGHBORS_MAX), source);
      const scope = scopeOf(head, token, rest, source);
      if (scope !== undefined && scopes.length < NESTING_MAX) {
        classes.push([...scopes, scope]);
        visit(scope.members, [...scopes, scope]);
      }
      const found = source.language === "kotlin" ? kotlinFunction(head, rest) : bracedFunction(head, rest);
      if (found !== undefined)
        functions.push({ ...found, name: token.text, scopes, head, tokens: [...head, token, ...rest] });
    }
  };
  visit(source.topLevel, []);
  return { functions, classes };
}

/** Cuts `following` off where the declaration ends. */
function restOf(following: readonly Token[], { language }: Source): readonly Token[] {
  const ends = ["{", ";", ...(language === "kotlin" ? KOTLIN_STARTS : [])];
  let end = following.findIndex(({ text }) => ends.includes(text));
  if (end < 0) return following;
  // As in `int f() try { … } catch (...) { … }`.
  while (following[end + 1]?.text === "catch") end += 3;
  return following.slice(0, following[end + 1]?.text === ";" ? end + 2 : end + 1);
}

/** Kotlin has no semicolons, so a declaration begins with its line, or with the annotations above that. */
export function startInKotlin({ text }: Source, tokens: readonly Token[], keyword: number): number {
  const lineStartOf = (index: number): number => {
    let at = index;
    while (at > 0 && !text.slice(tokens[at - 1]!.end, tokens[at]!.at).includes("\n")) at -= 1;
    return at;
  };
  let start = lineStartOf(keyword);
  while (start > 0 && tokens[lineStartOf(start - 1)]?.text === "@") start = lineStartOf(start - 1);
  return start;
}

const bodyIn = (rest: readonly Token[]): Token | undefined => rest.find(({ text }) => text === "{");

function scopeOf(
  head: readonly Token[],
  { text: keyword }: Token,
  rest: readonly Token[],
  { language }: Source,
): Scope | undefined {
  const keywords = SCOPE_KEYWORDS[language] ?? [];
  if (!keywords.includes(keyword) || has(head.slice(-1), ".", "::", "<", ",", "=") || has(rest, "=")) return undefined;
  const body = bodyIn(rest);
  // In `struct ListNode* f() {`, the keyword is only part of a type.
  const isFunction = has(rest, "(") && keyword !== "record";
  if (language !== "kotlin" && (body === undefined || isFunction)) return undefined;
  // As in `namespace a::b`.
  const name = (keyword === "namespace" ? rest : rest.slice(0, 1))
    .filter(isWord)
    .map(({ text }) => text)
    .join("::");
  return { keyword, name, head, bases: rest.slice(1), members: body?.inside ?? [] };
}

type Found = Pick<Definition, "parameters" | "body"> | undefined;

function bracedFunction(head: readonly Token[], rest: readonly Token[]): Found {
  const isLambda = rest[0]?.text === "=" && rest[1]?.text === "[";
  const list = rest[isLambda ? 2 : 0];
  const isInExpression = has(head, "=") && !has(head, "template");
  if (list?.text !== "(" || isInExpression || has(head.slice(-1), "::", ":", ",", "@", "record")) return undefined;
  const parameters = splitAtCommas(list.inside).filter((each) => each.length > 1 || !has(each, "void"));
  return { parameters, body: bodyIn(rest) };
}

function kotlinFunction(head: readonly Token[], rest: readonly Token[]): Found {
  const [first, second] = rest;
  if (has(head.slice(-1), "val", "var")) {
    const holdsFunction = first?.text === "=" ? ["{", "fun", "::"].includes(second?.text ?? "") : second?.text === "(";
    return holdsFunction ? { parameters: undefined, body: undefined } : undefined;
  }
  const keyword = head.findLastIndex(({ text }) => text === "fun");
  const between = head.slice(keyword + 1);
  const isGeneric = between[0]?.text === "<" && between.at(-1)?.text === ">" && !has(between, "(");
  if (keyword < 0 || first?.text !== "(" || (between.length > 0 && !isGeneric)) return undefined;
  return { parameters: splitAtCommas(first.inside), body: has(rest, "=") ? undefined : bodyIn(rest) };
}

/** Parameters with a default value may be left over. */
export function takes({ parameters }: Definition, count: number): boolean {
  if (parameters === undefined) return true;
  return parameters.length === count || has(parameters[count] ?? [], "=", "...", "vararg");
}

/** Lower is better. `Solution` comes first, because a function beside it is its helper. Other classes come last. */
export function placeRank({ scopes }: Definition): number {
  const names = scopes.map(({ name }) => name).filter(Boolean);
  if (names.at(-1) === "Solution") return 0;
  if (names.length === 0) return 1;
  return names.join() === "Main" || has(scopes.at(-1)?.head ?? [], "public") ? 1 + names.length : 2 + names.length;
}

/** Whether the class of a method can have no instance of its own. */
export function isInAbstractClass({ scopes }: Definition): boolean {
  const scope = scopes.at(-1);
  return scope !== undefined && (scope.keyword === "interface" || has(scope.head.slice(-2), "abstract"));
}

/** Whether the class of one method is derived directly from that of another. */
export function inherits(heir: Pick<Definition, "scopes">, base: Definition): boolean {
  return has(heir.scopes.at(-1)?.bases ?? [], base.scopes.at(-1)?.name ?? "");
}

/** More than anyone writes. It also ends a cycle of base classes. */
const HEIRS_MAX = 20;

/** `named` are namesakes. Each is repeated for every class that inherits it, and may override its helpers. */
export function withInherited(named: readonly Definition[], { classes }: Declarations): readonly Definition[] {
  const all = [...named];
  const overriding = new Set(named.map(({ scopes }) => scopes.at(-1)));
  for (let index = 0; index < Math.min(all.length, HEIRS_MAX); index += 1) {
    const definition = all[index]!;
    const heirs = classes.filter((scopes) => inherits({ scopes }, definition) && !overriding.has(scopes.at(-1)));
    all.push(...heirs.slice(0, HEIRS_MAX).map((scopes) => ({ ...definition, scopes })));
  }
  return all;
}

export function classNamed({ classes }: Declarations, name: string): readonly Scope[] | undefined {
  return classes.find((path) => path.at(-1)?.name === name);
}
