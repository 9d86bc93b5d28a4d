/** Parses XML into a small, bounded tree. Document types are rejected, which rules out entity expansion. */
import { SaxesParser } from "saxes";
import type { Fail } from "../errors.ts";
import { PolygonError } from "./errors.ts";
import { expectError } from "../../../system/errors/index.ts";

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly XmlElement[];
  /** Text of this element alone, trimmed. */
  readonly text: string;
  /** The same text with its surrounding white space. */
  readonly raw: string;
  readonly line: number;
}

interface Building {
  readonly name: string;
  readonly attributes: Record<string, string>;
  readonly children: Building[];
  text: string;
  raw: string;
  readonly line: number;
}

export const XML_BYTES_MAX = 4 * 1024 * 1024;
const DEPTH_MAX = 32;
const ELEMENTS_MAX = 100_000;

const DECLARED = /^<\?xml\s[^>]{0,200}?\bencoding\s*=\s*["']([\w-]{1,40})["']/;

/** Decodes a file that declares a code page. Returns undefined for all others, which are read as ordinary text. */
export function textInDeclaredPage(bytes: Uint8Array): string | undefined {
  const page = DECLARED.exec(Buffer.from(bytes.subarray(0, 300)).toString("latin1"))?.[1];
  if (page === undefined || /^utf-?\d/i.test(page)) return undefined;
  try {
    return new TextDecoder(page, { fatal: true }).decode(bytes);
  } catch (error) {
    expectError(error, "RangeError", "TypeError");
    return undefined;
  }
}

const badXml: Fail = (message, position) => {
  throw new PolygonError("DIKAST_POLYGON_BAD_XML", message, position);
};

/** An allowed document type is skipped: its entities are never expanded or fetched. @throws PolygonError by default. */
export function parseXml(text: string, file: string, { fail = badXml, allowDoctype = false } = {}): XmlElement {
  const parser = new SaxesParser({ xmlns: false, position: true, fileName: file });
  const stack: Building[] = [];
  let root: Building | undefined;
  let elements = 0;
  const refuse = (message: string): never => fail(message, { file, line: parser.line });
  parser.on("error", (error) => refuse(`not valid XML: ${error.message.replace(/^.*?:\d+:\d+: /, "")}`));
  if (!allowDoctype) parser.on("doctype", () => refuse("document types are not accepted"));
  parser.on("opentag", (tag) => {
    elements += 1;
    if (elements > ELEMENTS_MAX || stack.length >= DEPTH_MAX) refuse("too many or too deeply nested elements");
    const element: Building = {
      name: tag.name,
      attributes: { ...tag.attributes },
      children: [],
      text: "",
      raw: "",
      line: parser.line,
    };
    stack.at(-1)?.children.push(element);
    root ??= element;
    stack.push(element);
  });
  const append = (piece: string): void => {
    const element = stack.at(-1);
    if (element !== undefined) element.raw += piece;
  };
  parser.on("text", append);
  parser.on("cdata", append);
  parser.on("closetag", () => {
    const element = stack.pop();
    if (element !== undefined) element.text = element.raw.trim();
  });
  parser.write(text).close();
  return root ?? refuse("is empty");
}

/** The element at a path of names, or undefined. */
export function child(element: XmlElement | undefined, ...path: readonly string[]): XmlElement | undefined {
  return path.reduce<XmlElement | undefined>((at, name) => at?.children.find((each) => each.name === name), element);
}

/** Elements of this name at a path. */
export function children(element: XmlElement | undefined, ...path: readonly string[]): readonly XmlElement[] {
  const parent = child(element, ...path.slice(0, -1));
  return parent?.children.filter((each) => each.name === path.at(-1)) ?? [];
}
