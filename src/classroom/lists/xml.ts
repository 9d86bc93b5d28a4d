/** Walks through the XML files of a workbook. */
import { SaxesParser } from "saxes";

export type Attributes = Readonly<Record<string, string | undefined>>;

export interface Handlers {
  readonly open: (tag: string, attributes: Attributes) => void;
  readonly close?: (tag: string) => void;
  readonly text?: (text: string) => void;
}

/** Real workbooks stay far below these. Without them, a few kilobytes of zip could fill the memory. */
const DEPTH_MAX = 100;
const ATTRIBUTES_MAX = 200;
const BYTES_PER_TAG_MAX = 1024 * 1024;
const PIECE_BYTES = 64 * 1024;

/** Programs choose their own namespace prefixes, so tags and attributes come without them. */
export function scan(bytes: Uint8Array | undefined, { open, close, text }: Handlers): void {
  if (bytes === undefined) return;
  const parser = new SaxesParser({ xmlns: false });
  let depth = 0;
  let attributeCount = 0;
  let bytesSinceTag = 0;
  parser.on("attribute", () => {
    attributeCount += 1;
    if (attributeCount > ATTRIBUTES_MAX) throw new RangeError("an element has too many attributes");
  });
  parser.on("opentag", (tag) => {
    depth += 1;
    if (depth > DEPTH_MAX) throw new RangeError("it is nested too deeply");
    const attributes: Record<string, string> = {};
    if (attributeCount > 0)
      for (const [key, value] of Object.entries(tag.attributes)) attributes[localName(key)] = value;
    attributeCount = 0;
    bytesSinceTag = 0;
    open(localName(tag.name), attributes);
  });
  parser.on("closetag", (tag) => {
    depth -= 1;
    close?.(localName(tag.name));
  });
  parser.on("text", (piece) => text?.(piece));
  parser.on("cdata", (piece) => text?.(piece));
  const decoder = new TextDecoder();
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    bytesSinceTag += PIECE_BYTES;
    if (bytesSinceTag > BYTES_PER_TAG_MAX) throw new RangeError("an element is too long");
    parser.write(decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: true }));
  }
  parser.close();
}

function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}
