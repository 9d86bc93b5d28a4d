/**
 * A small tree of HTML. Tags and attributes come from this folder's code only; texts are escaped when the tree is
 * written.
 */
import { escapeHtml } from "../../protocol/model/index.ts";
import type { Budget } from "./budget.ts";

export type Html = string | HtmlElement | Markup | Deferred | Break;
export interface HtmlElement {
  readonly type: "element";
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly Html[];
}
/** Markup that this folder has generated and checked, such as a formula. `text` replaces it in titles. */
export interface Markup {
  readonly type: "markup";
  readonly html: string;
  readonly text: string;
}
/** A node that can be made only after the whole text is read, such as a reference to a later figure. */
export interface Deferred {
  readonly type: "deferred";
  readonly resolve: () => Html;
}
/** Between two paragraphs. */
export interface Break {
  readonly type: "break";
}

export const BREAK: Break = { type: "break" };

const BLOCKS = new Set(
  "h2 h3 h4 p div ul ol dl li dt dd table tbody tr td pre figure figcaption blockquote section hr".split(" "),
);
const VOID = new Set(["br", "img", "hr"]);

export function element(
  tag: string,
  children: readonly Html[] = [],
  attributes: Readonly<Record<string, string>> = {},
): HtmlElement {
  return { type: "element", tag, attributes, children };
}

function isBlock(node: Html): boolean {
  return typeof node === "object" && (node.type === "break" || (node.type === "element" && BLOCKS.has(node.tag)));
}

function isBlank(node: Html): boolean {
  return typeof node === "string" && node.trim() === "";
}

/** Groups the inline nodes between blocks. `each` turns a group into one node. */
function runs(nodes: readonly Html[], each: (run: readonly Html[]) => Html): Html[] {
  const result: Html[] = [];
  let run: Html[] = [];
  const flush = (): void => {
    const line = trimmed(run);
    if (line.length > 0) result.push(each(line));
    run = [];
  };
  for (const node of nodes) {
    if (!isBlock(node)) run.push(node);
    else {
      flush();
      result.push(node);
    }
  }
  flush();
  return result;
}

/** Wraps text in paragraphs, but leaves a single line in a cell or an item unwrapped. */
export function paragraphs(nodes: readonly Html[], loneLine = false): Html[] {
  if (loneLine && !nodes.some(isBlock)) return trimmed(nodes);
  return runs(nodes, (run) => element("p", run)).filter((node) => typeof node === "string" || node.type !== "break");
}

export function trimmed(nodes: readonly Html[]): Html[] {
  const rest = nodes.filter((node) => typeof node === "string" || node.type !== "break");
  while (rest[0] !== undefined && isBlank(rest[0])) rest.shift();
  while (rest.length > 0 && isBlank(rest.at(-1) ?? "")) rest.pop();
  const first = rest[0];
  if (typeof first === "string") rest[0] = first.replace(/^[ \n]+/, "");
  const last = rest.at(-1);
  if (typeof last === "string") rest[rest.length - 1] = last.replace(/(?<![ \n])[ \n]+$/, "");
  return rest;
}

/** For headings and captions, which are one paragraph. */
export function lineOf(nodes: readonly Html[]): Html[] {
  return trimmed(nodes.map((node) => (typeof node === "object" && node.type === "break" ? " " : node)));
}

/** Wraps text in `tag`. If it contains blocks or paragraphs, wraps the text between and inside them instead. */
export function formatted(
  nodes: readonly Html[],
  tag: string,
  attributes: Readonly<Record<string, string>> = {},
): Html[] {
  if (nodes.length === 0) return [];
  if (!nodes.some(isBlock)) return [element(tag, nodes, attributes)];
  return runs(nodes, (run) => element(tag, run, attributes)).map((node) =>
    typeof node === "object" && node.type === "element" && BLOCKS.has(node.tag) && node.tag !== "pre"
      ? { ...node, children: formatted(node.children, tag, attributes) }
      : node,
  );
}

/** Without tags: for titles and alternative texts. */
export function plainText(nodes: readonly Html[]): string {
  return nodes
    .map((node) => {
      if (typeof node === "string") return node;
      if (node.type === "element") return node.tag === "br" ? " " : plainText(node.children);
      return node.type === "markup" ? node.text : " ";
    })
    .join("")
    .replaceAll(/\s+/g, " ")
    .trim();
}

export function toHtml(nodes: readonly Html[], budget: Budget): string {
  const parts: string[] = [];
  const put = (text: string): void => {
    if (budget.write(text.length)) parts.push(text);
  };
  const visit = (node: Html): void => {
    if (!budget.write(0)) return;
    if (typeof node === "string") put(escapeHtml(node));
    else if (node.type === "markup") put(node.html);
    else if (node.type === "deferred") visit(node.resolve());
    else if (node.type === "element") {
      const attributes = Object.entries(node.attributes).map(([name, value]) => ` ${name}="${escapeHtml(value)}"`);
      const tag = `<${node.tag}${attributes.join("")}>`;
      if (!budget.write(tag.length)) return;
      // A tag that was opened is closed even if the budget runs out inside it.
      parts.push(tag);
      if (VOID.has(node.tag)) return;
      for (const child of node.children) visit(child);
      parts.push(`</${node.tag}>`);
    }
  };
  for (const node of nodes) visit(node);
  return parts.join("");
}
