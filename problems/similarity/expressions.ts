/**
 * Represents a solution as a set of normalized expressions, ignoring names, brackets, operand order, compound
 * assignments and the direction of comparisons. A disguised copy usually changes names, loops, functions and I/O, but
 * keeps its expressions.
 */
import type { Parser, SyntaxNode } from "@lezer/common";

export { parserOf } from "../syntax/index.ts";

/** Expressions, each with the lines of its first occurrence. */
export type Expressions = ReadonlyMap<string, { readonly from: number; readonly to: number }>;

/** Deeper trees are truncated, so a long expression is represented by its parts. */
const DEPTHS = [1, 2, 3] as const;
/** The maximum number of expressions per program. Only generated code has more. */
const EXPRESSIONS_MAX = 20_000;

const COMMENT = /Comment/;
const LITERAL =
  /^(Number|Integer|Float|IntegerLiteral|FloatingPointLiteral|String|StringLiteral|CharLiteral|CharacterLiteral|Char|Rune|RawString)$/;
const NAME = /(Identifier|Name|Definition|^self|^this)$/;
const OPERATION = /^(Binary|Unary|Update|Postfix|Conditional|Ternary|IncDec|Assign)/;
const INDEX = /^(SubscriptExpression|MemberExpression|ArrayAccess|IndexExpression|IndexExpr)$/;
const CALL = /^(CallExpression|CallExpr|MethodInvocation)$/;
const BRACKETS = /^Parenthes/;
const OPERATOR = /(Op|Equals)$|^[^A-Za-z]|^(and|or|not|in|is|if|else|as)$/;

const SAME: Readonly<Record<string, string>> = {
  "&&": "and",
  "||": "or",
  "!": "not",
  "===": "==",
  "!=": "==",
  "!==": "==",
  "//": "/",
};
const COMMUTATIVE: ReadonlySet<string> = new Set(["+", "*", "==", "and", "or", "&", "|", "^"]);
/** Literals that occur in nearly every program. */
const COMMON_LITERAL = /^('|'\\n'|'\s*'|'%.*|0|1|2)$/;

export function expressionsOf(parser: Parser, source: string): Expressions {
  // An unknown #include is an error that swallows what follows it.
  const text = source.replace(/^[ \t]*#[ \t]*include[^\n]*$/gm, "");
  const found = new Map<string, { from: number; to: number }>();
  const line = lineCounter(text);
  const add = (expression: string, node: SyntaxNode): void => {
    if (!found.has(expression) && found.size < EXPRESSIONS_MAX)
      found.set(expression, { from: line(node.from), to: line(node.to) });
  };
  parser.parse(text).iterate({
    enter: ({ name, node }) => {
      if (LITERAL.test(name)) {
        const literal = canonical(node, text, 0);
        if (!COMMON_LITERAL.test(literal)) add(literal, node);
      } else if (OPERATION.test(name) || INDEX.test(name) || CALL.test(name)) {
        for (const depth of DEPTHS) {
          const expression = canonical(node, text, depth);
          // One operation on two unknown things is in every program.
          if (expression.startsWith("(") && !/^\(\S+( ~)*\)$/.test(expression)) add(expression, node);
        }
      }
    },
  });
  return found;
}

/** `~` replaces anything that is deeper than `depth` or is not an expression. */
function canonical(node: SyntaxNode, text: string, depth: number): string {
  const { name } = node;
  const own = (): string => text.slice(node.from, node.to);
  if (LITERAL.test(name)) return literalOf(own());
  if (NAME.test(name)) return "v";
  if (depth < 0) return "~";
  const children = childrenOf(node);
  const operands = children.filter((child) => !OPERATOR.test(child.name));
  const inner = (child: SyntaxNode): string => canonical(child, text, depth - 1);
  const [first, second] = operands;
  if (BRACKETS.test(name)) return first !== undefined && operands.length === 1 ? canonical(first, text, depth) : "~";
  if (CALL.test(name)) {
    const given = childrenOf(children.findLast((child) => child.name.startsWith("Arg")));
    return `(call ${given
      .filter((child) => !OPERATOR.test(child.name))
      .map(inner)
      .join(" ")})`;
  }
  if (INDEX.test(name)) {
    const at = operands.at(-1);
    if (!own().endsWith("]") || at === undefined) return "v";
    return `([] ${inner(at.name === "Subscript" ? (childrenOf(at)[1] ?? at) : at)})`;
  }
  if (!OPERATION.test(name)) return "~";
  const operator = children
    .filter((child) => OPERATOR.test(child.name))
    .map((child) => text.slice(child.from, child.to))
    .join("");
  if (first !== undefined && second !== undefined && operands.length === 2) {
    // The grammar of C++ has no node for a plain "=".
    if (/^:?=$/.test(operator) || (operator === "" && name.startsWith("Assign"))) return canonical(second, text, depth);
    const isComparison = /^([=!]==?|<=|>=)$/.test(operator);
    return binary(isComparison ? operator : operator.replace(/=$/, ""), inner(first), inner(second));
  }
  if (first !== undefined && operands.length === 1) {
    const isStep = operator === "++" || operator === "--";
    return isStep ? binary(operator.charAt(0), "v", "1") : `(${SAME[operator] ?? operator} ${inner(first)})`;
  }
  return `(? ${operands.map(inner).join(" ")})`;
}

function binary(operator: string, left: string, right: string): string {
  const same = SAME[operator] ?? operator;
  // Normalizes the direction and strictness, because `i < n` and `i <= n - 1` are interchangeable.
  if (same === ">" || same === "<=") return `(< ${right} ${left})`;
  if (same === ">=") return `(< ${left} ${right})`;
  if (same === "<<" && left === "1") return `(2^ ${right})`;
  return COMMUTATIVE.has(same) && left > right ? `(${same} ${right} ${left})` : `(${same} ${left} ${right})`;
}

function literalOf(text: string): string {
  if (/^\d+$/.test(text)) return String(Number(text));
  return text.replace(/^[a-zA-Z]*['"`]+|['"`]+$/g, "'").toLowerCase();
}

function childrenOf(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild ?? null; child !== null; child = child.nextSibling)
    if (!COMMENT.test(child.name)) children.push(child);
  return children;
}

/** Returns 1-based line numbers, for offsets in any order. */
function lineCounter(text: string): (offset: number) => number {
  const starts = [0];
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) starts.push(at + 1);
  return (offset) => {
    let [low, high] = [0, starts.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((starts[middle] ?? 0) <= offset) low = middle;
      else high = middle;
    }
    return low + 1;
  };
}
