/** What the types of a JavaScript or TypeScript function ask for, where an argument can be passed in two ways. */
import type { SyntaxNode } from "@lezer/common";
import { fileOf, Source } from "../source.ts";
import { childrenOf, descendantsOf, type Step } from "./javascript-steps.ts";

/** The grader chooses what the type leaves open. */
interface DeclaredType {
  readonly long: "number" | "bigint" | undefined;
  readonly map: "Map" | "object" | undefined;
}

/** The analysis is not metered. No one writes more parameters, or a longer type. */
const PARAMETERS_MAX = 20;
const TYPE_CHARACTERS_MAX = 500;
/** The grammar does not look inside comments, so JSDoc's tags have patterns. */
const PARAM_TAG = /@param\s{1,9}\{(?<type>(?:[^{}]|\{[^{}]{0,99}\}){1,200})\}[ \t]{0,9}\[?(?<name>[\w$]{0,99})/g;
const TYPEDEF_TAG = /@typedef\s{1,9}\{(?<type>(?:[^{}]|\{[^{}]{0,99}\}){1,200})\}\s{1,9}(?<name>[\w$]{1,99})/g;

type Tag = readonly [name: string, type: string];

function tagsIn(comments: readonly SyntaxNode[], pattern: RegExp, text: string): readonly Tag[] {
  return comments.flatMap(({ from, to }) =>
    Array.from(text.slice(from, to).matchAll(pattern), ({ groups = {} }): Tag => [groups["name"]!, groups["type"]!]),
  );
}

/** People put notes and constants between a function and its documentation. A helper there would own the comment. */
function documentationOf(declaration: SyntaxNode, text: string): readonly Tag[] {
  const start = declaration.parent?.name === "ExportDeclaration" ? declaration.parent : declaration;
  for (let node = start.prevSibling; node !== null; node = node.prevSibling) {
    // The first child is the assignment in `Heap.prototype.push = function (n) {…}`.
    const isHelper = [node, node.firstChild ?? node].some((each) => parameterListsIn(each).length > 0);
    if (isHelper || node.name === "ClassDeclaration") break;
    const tags = node.name === "BlockComment" ? tagsIn([node], PARAM_TAG, text) : [];
    if (tags.length > 0) return tags;
  }
  return [];
}

/** Those of a function, of a function that `node` holds, and of its type. */
function parameterListsIn(node: SyntaxNode): readonly SyntaxNode[] {
  const holders = [node, ...childrenOf(node), node.getChild("TypeAnnotation")?.lastChild];
  return holders.flatMap((holder) => holder?.getChild("ParamList") ?? []);
}

function parametersOf(list: SyntaxNode, text: string): readonly Tag[] {
  const parameters: [string, string][] = [["", ""]];
  for (const { name, from, to } of childrenOf(list)) {
    if (name === ",") parameters.push(["", ""]);
    if (name === "VariableDefinition") parameters.at(-1)![0] = text.slice(from, to);
    if (name === "TypeAnnotation") parameters.at(-1)![1] = text.slice(from, to);
  }
  return parameters;
}

/** Aliases, interfaces and the bounds of type variables. */
function namedTypes(script: SyntaxNode, text: string): ReadonlyMap<string, string> {
  const defined = descendantsOf(script, "TypeDefinition").flatMap((name): Tag[] => {
    const next = name.nextSibling;
    const isVariable = name.parent?.name === "TypeParamList";
    const end = isVariable ? next?.name === "extends" && next.nextSibling?.to : name.parent?.to;
    return end ? [[text.slice(name.from, name.to), text.slice(name.to, end)]] : [];
  });
  return new Map([...tagsIn(descendantsOf(script, "BlockComment"), TYPEDEF_TAG, text), ...defined]);
}

const tokensOf = (type: string): readonly string[] =>
  new Source(fileOf("", type.slice(0, TYPE_CHARACTERS_MAX)), "typescript").tokens.map(({ text }) => text);

function meaningOf(type: string, named: ReadonlyMap<string, string>): DeclaredType {
  const words = new Set(tokensOf(type));
  // A set's iterator also visits what is added meanwhile.
  for (const word of words) if (named.has(word)) for (const each of tokensOf(named.get(word)!)) words.add(each);
  const names = (...all: readonly string[]): boolean => all.some((each) => words.has(each));
  const [isMap, isObject] = [names("Map", "ReadonlyMap"), names("Record", "object", "Object", "{")];
  return {
    long: names("bigint", "BigInt") ? "bigint" : names("number", "Number") ? "number" : undefined,
    map: isMap === isObject ? undefined : isMap ? "Map" : "object",
  };
}

/** `definition` is the function or the member that `step` has. */
export function declaredTypes(
  step: Step,
  definition: SyntaxNode,
  script: SyntaxNode,
  text: string,
): readonly DeclaredType[] {
  const isValue = definition.from === step.value?.from;
  const declaration = isValue ? step.statement : definition;
  const annotation = isValue && step.target?.nextSibling?.name === "TypeAnnotation" ? step.target.nextSibling : null;
  // In `_.memoize((n: number) => …)`, the function is an argument.
  const holders = [definition, definition.getChild("ArgList"), annotation];
  const lists = holders.flatMap((each) => (each ? parameterListsIn(each) : [])).map((list) => parametersOf(list, text));
  const tags = documentationOf(declaration, text);
  const named = namedTypes(script, text);
  return Array.from({ length: Math.min(lists[0]?.length ?? tags.length, PARAMETERS_MAX) }, (_, index) => {
    const tag = tags.find(([name]) => name !== "" && name === lists[0]?.[index]?.[0]) ?? tags[index];
    const annotated = lists.map((list) => list[index]?.[1]).find(Boolean);
    return meaningOf(annotated ?? tag?.[1] ?? "", named);
  });
}
