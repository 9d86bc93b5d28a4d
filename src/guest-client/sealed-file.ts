/** Decrypts and unpacks a statement's text or pictures. */
import { openPagePart, type PagePart } from "../../protocol/model/sealed-page.ts";

/** Undefined if the key does not fit. */
export async function readSealedFile(key: string, part: PagePart, file: Uint8Array): Promise<unknown> {
  const plain = openPagePart(key, part, file);
  if (plain === undefined) return undefined;
  const unpacked = new Blob([plain.slice()]).stream().pipeThrough(new DecompressionStream("gzip"));
  return await new Response(unpacked).json();
}
