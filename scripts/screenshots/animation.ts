/** Makes an animated WebP. Chromium encodes the frames, and this file writes the container (RFC 9649). */
import type { Page } from "playwright-core";

export interface RecordedFrame {
  /** In base64. */
  readonly png: string;
  readonly ms: number;
}

/** Runs in the page. It makes the blocks that have not changed transparent, so that they cost almost nothing. */
const ENCODE = `async (png, quality) => {
  const BLOCK = 16;
  const image = await createImageBitmap(new Blob([Uint8Array.fromBase64?.(png) ?? Uint8Array.from(atob(png), (c) => c.charCodeAt(0))]));
  const { width, height } = image;
  const canvasOf = (width, height) => Object.assign(document.createElement("canvas"), { width, height });
  const whole = canvasOf(width, height).getContext("2d", { willReadFrequently: true });
  whole.drawImage(image, 0, 0);
  const pixels = new Uint32Array(whole.getImageData(0, 0, width, height).data.buffer);
  const before = window.before ?? new Uint32Array(pixels.length);
  window.before = pixels;
  const changed = new Set();
  for (let y = 0; y < height; y += 1)
    for (let x = 0; x < width; x += 1)
      if (pixels[y * width + x] !== before[y * width + x]) changed.add((y - (y % BLOCK)) * width + x - (x % BLOCK));
  const corners = changed.size === 0 ? [0] : [...changed];
  const [xs, ys] = [corners.map((at) => at % width), corners.map((at) => Math.floor(at / width))];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  const part = canvasOf(Math.min(width, Math.max(...xs) + BLOCK) - left, Math.min(height, Math.max(...ys) + BLOCK) - top);
  for (const [index, x] of xs.entries())
    part.getContext("2d").drawImage(image, x, ys[index], BLOCK, BLOCK, x - left, ys[index] - top, BLOCK, BLOCK);
  return { left, top, width: part.width, height: part.height, webp: part.toDataURL("image/webp", quality).split(",")[1] };
}`;

type Patch = Readonly<Record<"left" | "top" | "width" | "height", number>> & { readonly webp: string };

const RIFF_HEADER_BYTES = 12;
const HAS_ALPHA_AND_ANIMATION = 0x12;

export async function animatedWebp(page: Page, frames: readonly RecordedFrame[], quality: number): Promise<Buffer> {
  await page.evaluate(`delete window.before; void (window.encode = ${ENCODE})`);
  const chunks: Buffer[] = [];
  for (const { png, ms } of frames) {
    const { left, top, width, height, webp } = await page.evaluate<Patch>(`encode("${png}", ${quality})`);
    if (chunks.length === 0) {
      chunks.push(chunk("VP8X", Buffer.of(HAS_ALPHA_AND_ANIMATION, 0, 0, 0), uint24s(width - 1, height - 1)));
      // A white background, and an endless loop.
      chunks.push(chunk("ANIM", Buffer.of(255, 255, 255, 255, 0, 0)));
    }
    const header = uint24s(left / 2, top / 2, width - 1, height - 1, Math.round(ms));
    chunks.push(chunk("ANMF", header, Buffer.of(0), ...imageChunksOf(Buffer.from(webp, "base64"))));
  }
  return chunk("RIFF", Buffer.from("WEBP"), ...chunks);
}

function* imageChunksOf(file: Buffer): Generator<Buffer> {
  for (let at = RIFF_HEADER_BYTES; at < file.length; ) {
    const size = file.readUInt32LE(at + 4);
    const end = at + 8 + size + (size % 2);
    if (["ALPH", "VP8 ", "VP8L"].includes(file.toString("latin1", at, at + 4))) yield file.subarray(at, end);
    at = end;
  }
}

function chunk(name: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const size = Buffer.alloc(4);
  size.writeUInt32LE(body.length);
  return Buffer.concat([Buffer.from(name), size, body, Buffer.alloc(body.length % 2)]);
}

function uint24s(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(3 * values.length);
  for (const [index, value] of values.entries()) bytes.writeUIntLE(value, 3 * index, 3);
  return bytes;
}
