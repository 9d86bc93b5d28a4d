/** Widths in LaTeX as classes and attributes: a content security policy forbids `style="…"`. */
import type { Macros } from "./macros.ts";

const PIXELS: Readonly<Record<string, number>> = {
  cm: 96 / 2.54,
  mm: 9.6 / 2.54,
  in: 96,
  pt: 96 / 72.27,
  bp: 96 / 72,
  pc: (12 * 96) / 72.27,
  px: 1,
  em: 16,
  ex: 8,
};
const PIXELS_MAX = 4_000;
const STEP = 5;

/** Returns a class from `wide-5` to `wide-100`, a percentage of the text's width, or else a width in pixels. */
export function widthAttributes(written: string, macros: Macros): Readonly<Record<string, string>> {
  const text = written.replaceAll(/\s/g, "");
  const match = /^(-?\d*[.,]?\d*)(?:\\?([A-Za-z]+))?$/.exec(text);
  if (match === null) return {};
  const amount = match[1] === "" ? 1 : Number((match[1] ?? "").replace(",", "."));
  const unit = match[2] ?? "";
  if (!Number.isFinite(amount) || amount <= 0) return {};
  if (/^(?:text|line|column|h|page|paper)(?:width|size)$/.test(unit)) return share(amount);
  if (unit === "") return share(amount);
  // Polygon's `\def \htmlPixelsInCm {45}`: its authors scale images for the page with it.
  const perCentimetre = unit === "cm" ? Number(macros.text("htmlPixelsInCm")?.trim() ?? Number.NaN) : Number.NaN;
  const pixels = amount * (Number.isFinite(perCentimetre) ? perCentimetre : (PIXELS[unit] ?? Number.NaN));
  if (!Number.isFinite(pixels) || pixels < 1) return {};
  return { width: String(Math.round(Math.min(pixels, PIXELS_MAX))) };
}

/** `0.5` of the text's width. */
export function share(part: number): Readonly<Record<string, string>> {
  const percent = Math.min(100, Math.max(STEP, Math.round((part * 100) / STEP) * STEP));
  return { class: `wide-${percent}` };
}

/** The options of `\includegraphics`. */
export function imageAttributes(options: string, macros: Macros): Readonly<Record<string, string>> {
  const values = new Map<string, string>();
  for (const option of options.split(",")) {
    const [key = "", value = ""] = option.split("=", 2);
    values.set(key.trim(), value.trim());
  }
  const width = values.get("width") ?? values.get("max width");
  if (width !== undefined) return widthAttributes(width, macros);
  const height = values.get("height") ?? values.get("totalheight");
  const pixels = height === undefined ? undefined : widthAttributes(height, macros)["width"];
  if (pixels !== undefined) return { height: pixels };
  const scale = Number(values.get("scale") ?? Number.NaN);
  return Number.isFinite(scale) && scale > 0 && scale < 1 ? share(scale) : {};
}
