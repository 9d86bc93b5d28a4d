/** The tree of a statement, from the HTML that the node gives to the page. */
import { createRequire } from "node:module";
import type * as htmlparser from "htmlparser2";
import { printable } from "../output.ts";

export type Tree = string | Element;

export interface Element {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Tree[];
}

/** The tree is printed by recursion. Real statements reach a tenth of this. */
const DEPTH_MAX = 250;

/** Its texts have no control characters. */
export function treeOf(html: string): readonly Tree[] {
  // The parser is large, and listing the problems does not need it.
  const { Parser } = createRequire(import.meta.url)("htmlparser2") as typeof htmlparser;
  const root: Tree[] = [];
  const open = [root];
  new Parser({
    onopentag(tag, attributes) {
      const element: Element = { tag, attributes, children: [] };
      open.at(-1)?.push(open.length === DEPTH_MAX ? "[nested too deeply for a terminal]" : element);
      open.push(element.children);
    },
    ontext(text) {
      const siblings = open.at(-1) ?? root;
      // The parser reports each entity as a text of its own.
      const before = typeof siblings.at(-1) === "string" ? (siblings.pop() as string) : "";
      siblings.push(before + printable(text));
    },
    onclosetag: () => void open.pop(),
  }).end(html.replaceAll(/\r\n?/g, "\n"));
  return root;
}

export function elementsIn({ children }: Element): readonly Element[] {
  return children.filter((child) => typeof child !== "string");
}

export function textIn(tree: Tree): string {
  return typeof tree === "string" ? tree : tree.children.map(textIn).join("");
}

export function hasClass({ attributes }: Element, name: string): boolean {
  return attributes["class"]?.split(" ").includes(name) === true;
}
