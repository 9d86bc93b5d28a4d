/** Decodes an invite from a screenshot or a photo of its QR code. */
import { decodeQR } from "qr/decode.js";
import { logFailure } from "../../system/errors/index.ts";

/** Large photos are scaled down, which is faster and decodes just as well. */
const SIDE_MAX = 1_600;

/** Returns null if no code was found. */
export async function textInPicture(file: Blob): Promise<string | null> {
  try {
    const bitmap = await createImageBitmap(file);
    const scale = Math.min(1, SIDE_MAX / Math.max(bitmap.width, bitmap.height));
    const [width, height] = [Math.round(bitmap.width * scale), Math.round(bitmap.height * scale)];
    const canvas = new OffscreenCanvas(width, height);
    const context = canvas.getContext("2d", { willReadFrequently: true });
    if (context === null) return null;
    // A transparent background must count as white.
    context.fillStyle = "white";
    context.fillRect(0, 0, width, height);
    context.drawImage(bitmap, 0, 0, width, height);
    bitmap.close();
    return decodeQR({ width, height, data: context.getImageData(0, 0, width, height).data });
  } catch (error) {
    logFailure("read the picture")(error);
    return null;
  }
}
