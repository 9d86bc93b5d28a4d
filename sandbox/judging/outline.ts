/** A program in any language, reduced to its texts, names, calls and definitions. */
import type { SyntaxNode } from "@lezer/common";
import type { Language } from "../../protocol/model/language.ts";
import { parserOf } from "../../problems/syntax/index.ts";
import { isWord, Source, type Token } from "./functions/source.ts";

export type Outline =
  | { readonly type: "text"; readonly text: string; readonly parts: readonly Outline[] }
  /** A call's parts are its receiver and its arguments. A function without a name is a callback. */
  | {
      readonly type: "name" | "call" | "function" | "assignment";
      readonly name: string;
      readonly parts: readonly Outline[];
    }
  | { readonly type: "expression" | "statements"; readonly parts: readonly Outline[] };

/** Anything deeper is left out, which protects the stack. */
const DEPTH_MAX = 60;

// These match the names that Lezer's grammars give their nodes.
const TEXT = /^(?:(?:Format|Raw|Template)?String|StringLiteral|TextBlock)$/;
const NAME = /^(?:(?:Field|Bound)?Identifier|(?:Variable|Property|Field|Def)Name|(?:Variable|Property)?Definition)$/;
const CALL = /^(?:CallExpr|MethodInvocation|MacroInvocation)/;
const NAMED_FUNCTION = /^(?:Function|Method|Constructor)(?:Definition|Declaration|Decl|Item)$/;
const CALLBACK = /^(?:(?:Lambda|Closure|Function)Expression|ArrowFunction|FunctionLiteral)$/;
const ASSIGNMENT =
  /^(?:Assign(?:ment|Statement)|(?:Init|Variable)Declarator|(?:Variable|Let)Declaration|(?:Const|Var)Spec|VarDecl|ConstItem)/;
const EXPRESSION = /^(?!Comma).*(?:Expression|Expr|String|Tokens)$/;
const NOT_THE_NAME = /^(?:Param|FormalParam|Modifiers|TypeParam)/;

export async function outlineOf(text: string, language: Language): Promise<Outline> {
  const parser = await parserOf(language);
  return parser === undefined ? fromText(text, language) : fromSyntax(parser.parse(text).topNode, text, 0);
}

function childrenOf(node: SyntaxNode | undefined): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

const unquoted = (literal: string): string => /^\w*("""|'''|["'`])([^]*)\1$/.exec(literal)?.[2] ?? "";

function namesIn(outlines: readonly Outline[]): string[] {
  return outlines.flatMap((each) => (each.type === "name" ? [each.name] : namesIn(each.parts)));
}

function assigning(name: string, parts: readonly Outline[]): Outline {
  const callback = parts.find(({ type }) => type === "function");
  return callback === undefined
    ? { type: "assignment", name, parts }
    : { type: "function", name, parts: callback.parts };
}

function fromSyntax(node: SyntaxNode, source: string, depth: number): Outline {
  const text = source.slice(node.from, node.to);
  const convertEach = (nodes: readonly SyntaxNode[]): Outline[] =>
    nodes
      .filter(({ name }) => depth < DEPTH_MAX && /^[A-Z⚠]/.test(name) && !NOT_THE_NAME.test(name))
      .map((each) => fromSyntax(each, source, depth + 1));
  // In Python's `input(p) for p in prompts`, what follows `for` runs first.
  const convert = (nodes: readonly SyntaxNode[]): Outline[] => {
    const loop = nodes[0]?.name === "(" || nodes[0]?.name === "[" ? nodes.findIndex(({ name }) => name === "for") : -1;
    if (loop < 0) return convertEach(nodes);
    return [{ type: "statements", parts: convertEach(nodes.slice(loop)) }, ...convertEach(nodes.slice(0, loop))];
  };
  const children = childrenOf(node);
  if (NAME.test(node.name)) return { type: "name", name: text, parts: [] };
  if (node.name === "PreprocArg") return fromText(text, "cpp");
  if (node.name.startsWith("Import")) return { type: "statements", parts: [] };
  if (CALL.test(node.name)) {
    const callee = convert(children.slice(0, -1));
    // The name itself counts only after the arguments.
    const receiver = callee
      .flatMap((each) =>
        each === callee.at(-1) && each.parts.at(-1)?.type === "name" ? each.parts.slice(0, -1) : [each],
      )
      .filter(({ type }) => type !== "name");
    return {
      type: "call",
      name: namesIn(callee).at(-1) ?? "",
      parts: [...receiver, ...convert(childrenOf(children.at(-1)))],
    };
  }
  const parts = convert(children);
  if (TEXT.test(node.name)) return { type: "text", text: unquoted(text), parts };
  if (CALLBACK.test(node.name)) return { type: "function", name: "", parts: parts.slice(-1) };
  const target = parts.findIndex((each) => namesIn([each]).length > 0);
  const name = namesIn(parts.slice(target, target + 1)).at(-1) ?? "";
  if (NAMED_FUNCTION.test(node.name) || node.getChild("PreprocArg") !== null)
    return { type: "function", name, parts: parts.slice(-1) };
  if (ASSIGNMENT.test(node.name) && target < parts.length - 1) return assigning(name, parts.slice(target + 1));
  return { type: EXPRESSION.test(node.name) ? "expression" : "statements", parts };
}

/** For a language without a grammar, such as Kotlin, and for the body of a macro. Brackets give the structure. */
function fromText(text: string, language: Language): Outline {
  const source = new Source({ name: "", bytes: new TextEncoder().encode(text) }, language);
  const block = (tokens: readonly Token[], depth: number): Outline => {
    const lines: Token[][] = [];
    for (const [at, token] of tokens.entries()) {
      const before = tokens[at - 1];
      const startsLine = source.text.slice(before?.end, token.at).includes("\n") && token.text !== "{";
      if (before === undefined || before.text === ";" || (startsLine && before.text !== "=")) lines.push([]);
      lines.at(-1)?.push(token);
    }
    return { type: "statements", parts: lines.map((line) => statement(line, depth)) };
  };
  const statement = (line: readonly Token[], depth: number): Outline => {
    const keyword = line.findIndex((token) => ["fun", "val", "var"].includes(token.text));
    if (keyword < 0) return { type: "expression", parts: partsOf(line, depth) };
    const type = line[keyword]?.text === "fun" ? "function" : "assignment";
    return { type, name: line[keyword + 1]?.text ?? "", parts: partsOf(line.slice(keyword + 2), depth) };
  };
  const partsOf = (tokens: readonly Token[], depth: number): Outline[] =>
    (depth < DEPTH_MAX ? tokens : []).flatMap((token, at): Outline[] => {
      const next = tokens[at + 1];
      if (isWord(token) && next?.text === "(")
        return [{ type: "call", name: token.text, parts: partsOf(next.inside, depth + 1) }];
      if (/^["']/.test(token.text))
        return [{ type: "text", text: unquoted(Buffer.from(token.text, "latin1").toString()), parts: [] }];
      if (token.text === "{") return [block(token.inside, depth + 1)];
      if (token.text === "(" && !isWord(tokens[at - 1])) return partsOf(token.inside, depth + 1);
      return isWord(token) ? [{ type: "name", name: token.text, parts: [] }] : [];
    });
  return block(source.topLevel, 0);
}
