/** The file format of images and translated submissions: a header in JSON, then some blocks of bytes. */
import { Reader } from "../binary/reader.ts";
import { Writer } from "../binary/writer.ts";

export function encodeContainer(header: unknown, blocks: readonly Uint8Array[]): Uint8Array {
  const all = [Buffer.from(JSON.stringify(header)), ...blocks];
  const out = new Writer(all.reduce((sum, block) => sum + block.length + 5, 0));
  for (const block of all) out.block(block);
  return out.view();
}

/** The blocks are views of `bytes`. */
export function decodeContainer(bytes: Uint8Array): { readonly header: unknown; readonly blocks: Uint8Array[] } {
  const reader = new Reader(bytes);
  const header: unknown = JSON.parse(new TextDecoder().decode(reader.take(reader.u32())));
  const blocks: Uint8Array[] = [];
  while (!reader.done) blocks.push(reader.take(reader.u32()));
  return { header, blocks };
}
