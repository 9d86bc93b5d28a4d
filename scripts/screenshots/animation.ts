/** Makes an animated WebP with libwebp's `img2webp`. */
import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** At a lower quality the encoder ignores faint changes, and highlights leave stains behind. */
const QUALITY = 78;
/** Longer pauses are shortened. */
const PAUSE_MS_MAX = 450;
const LAST_FRAME_MS = 2_500;

export function requireEncoder(): void {
  if (spawnSync("img2webp", ["-version"]).status !== 0)
    throw new Error("img2webp is missing; install the package `webp`");
}

/** Each frame in `directory` is a PNG file that is named after its time in milliseconds. Drops frames until it fits. */
export function animatedWebp(directory: string, bytesMax: number): Buffer {
  const times = readdirSync(directory)
    .filter((name) => /^\d+\.png$/.test(name))
    .map((name) => Number.parseInt(name, 10))
    .toSorted((a, b) => a - b);
  for (let count = times.length; count > 1; ) {
    const step = (times.length - 1) / (count - 1);
    const kept = Array.from({ length: count }, (_, index) => times[Math.round(index * step)] ?? 0);
    const file = encode(directory, kept);
    console.log(`${count} of ${times.length} frames: ${file.length} bytes`);
    if (file.length < bytesMax) return file;
    // The remaining frames differ more from each other, so each of them grows.
    count = Math.floor(0.8 * count * (bytesMax / file.length));
  }
  throw new Error(`the ${times.length} frames in ${directory} do not make an animation under ${bytesMax} bytes`);
}

function encode(directory: string, times: readonly number[]): Buffer {
  const frames = times.flatMap((at, index) => {
    const next = times[index + 1];
    return ["-d", String(next === undefined ? LAST_FRAME_MS : Math.min(PAUSE_MS_MAX, next - at)), `${at}.png`];
  });
  // Without key frames, each frame holds only what has changed.
  const options = ["-kmin", "0", "-kmax", "0", "-lossy", "-q", String(QUALITY), "-m", "3"];
  execFileSync("img2webp", [...options, ...frames, "-o", "animation.webp"], { cwd: directory, stdio: "pipe" });
  return readFileSync(path.join(directory, "animation.webp"));
}
