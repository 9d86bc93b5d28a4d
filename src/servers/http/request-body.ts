/** Reads what a request carries, up to a limit. */
import type { IncomingMessage } from "node:http";

/**
 * Undefined: it is larger. The rest is then read and thrown away, for as long as a request may take: a connection that ends while the asker
 * is still sending takes the answer with it.
 * @throws when the asker has gone
 */
export async function bodyBytes(request: IncomingMessage, bytesMax: number): Promise<Buffer | undefined> {
  const isTooLarge = Number(request.headers["content-length"] ?? 0) > bytesMax;
  const parts: Buffer[] = [];
  let bytes = 0;
  // Leaving a loop over the request itself would end its connection.
  if (!isTooLarge)
    for await (const part of request.iterator({ destroyOnReturn: false })) {
      bytes += (part as Buffer).length;
      if (bytes > bytesMax) break;
      parts.push(part as Buffer);
    }
  if (!isTooLarge && bytes <= bytesMax) return Buffer.concat(parts);
  request.resume();
  return undefined;
}
