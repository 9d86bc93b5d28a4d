/** TikZ's numbers, lists and colours. Lengths are in TeX's points. */

/** A drawing is shown whole or not at all, so anything unknown ends it. The message is the source at that place. */
export class UnsupportedDrawing extends Error {
  override readonly name = "UnsupportedDrawing";
}

export function unsupported(source: string): never {
  throw new UnsupportedDrawing(source.trim().slice(0, 40));
}

export type Point = readonly [x: number, y: number];

export const CM = 72.27 / 2.54;
const UNITS = new Map(Object.entries({ pt: 1, cm: CM, mm: CM / 10, in: 72.27, em: 10, ex: 4.3 }));
/** TeX's own limit. */
const NUMBER_MAX = 16_384;
/** This also bounds the depth of its brackets. */
const EXPRESSION_LENGTH_MAX = 200;
const REPETITIONS_MAX = 1_000;

/** Evaluates `+`, `-`, `*`, `/` and brackets. */
export function numberOf(source: string): number {
  if (source.length > EXPRESSION_LENGTH_MAX) unsupported(source);
  const tokens: string[] = source.match(/[\d.]+|\S/g) ?? [];
  const factor = (): number => {
    const token = tokens.shift();
    if (token === "-") return -factor();
    if (token === "+") return factor();
    if (token !== "(" && token !== "{") return Number(token);
    const value = sum();
    return /[)}]/.test(tokens.shift() ?? "") ? value : NaN;
  };
  const product = (): number => {
    let value = factor();
    while (tokens[0] === "*" || tokens[0] === "/") value = tokens.shift() === "*" ? value * factor() : value / factor();
    return value;
  };
  const sum = (): number => {
    let value = product();
    while (tokens[0] === "+" || tokens[0] === "-") value += product();
    return value;
  };
  const value = sum();
  return tokens.length === 0 && Math.abs(value) < NUMBER_MAX ? value : unsupported(source);
}

/** `unit` applies to a bare number. */
export function lengthOf(source: string, unit = 1): number {
  const text = source.trim();
  const own = UNITS.get(text.slice(-2));
  if (own === undefined) return numberOf(text) * unit;
  // In `1+2cm`, the unit belongs to the last term alone.
  return /.[-+/]/.test(text) ? unsupported(text) : numberOf(text.slice(0, -2)) * own;
}

export function unbraced(text: string): string {
  return text.trim().replace(/^\{(.*)\}$/s, "$1");
}

/** Splits at the commas outside braces. */
export function listOf(source: string): string[] {
  const items: string[] = [];
  let [depth, from] = [0, 0];
  for (const { 0: mark, index } of source.matchAll(/[{},]/g)) {
    if (mark !== ",") depth += mark === "{" ? 1 : -1;
    else if (depth === 0) {
      items.push(source.slice(from, index));
      from = index + 1;
    }
  }
  return [...items, source.slice(from)].map((item) => item.trim()).filter((item) => item !== "");
}

/** The values of a `\foreach`, such as `1, 3, ..., 9`. */
export function rangeOf(source: string): string[] {
  const items = listOf(source);
  const dots = items.indexOf("...");
  if (items.some((item, index) => index !== dots && item.includes("..."))) unsupported(source);
  if (dots < 0) return items.map(unbraced);
  if (dots !== items.length - 2) unsupported(source);
  const values = items.slice(0, dots);
  const [first, last] = [numberOf(values.at(-1) ?? "..."), numberOf(items.at(-1) ?? "")];
  const step = dots > 1 ? first - numberOf(values.at(-2) ?? "") : Math.sign(last - first) || 1;
  const count = (last - first) / step + 1e-9;
  if (step === 0 || count > REPETITIONS_MAX) unsupported(source);
  for (let index = 1; index <= count; index += 1) values.push(String(Number((first + index * step).toFixed(5))));
  return values;
}

const COLOURS = new Map(
  `black:000000 white:ffffff red:ff0000 green:00ff00 blue:0000ff cyan:00aeef magenta:ec008c yellow:fff200 gray:808080
  darkgray:404040 lightgray:bfbfbf brown:bf8040 lime:bfff00 olive:808000 orange:ff8000 pink:ffbfbf purple:bf0040
  teal:008080 violet:800080`
    .split(/\s+/)
    .map((entry) => [entry.slice(0, -7), entry.slice(-6)]),
);

/** Reads xcolor's `red`, `red!20`, `red!20!black` and `rgb,255:red,1;green,2;blue,3`. */
export function colourOf(source: string): string {
  const text = source.replaceAll(/\s/g, "");
  const exact = /^rgb,255:red,(\d{1,3});green,(\d{1,3});blue,(\d{1,3})$/.exec(text);
  if (exact !== null) return `rgb(${exact.slice(1).join()})`;
  const [, name = "", percent = "100", other = "white"] = /^(\w+)(?:!(\d{1,3})(?:!(\w+))?)?$/.exec(text) ?? [];
  const channel = (colour: string, at: number): number =>
    Number.parseInt((COLOURS.get(colour) ?? unsupported(source)).slice(at, at + 2), 16);
  const share = Number(percent) / 100;
  return `rgb(${[0, 2, 4].map((at) => Math.round(channel(name, at) * share + channel(other, at) * (1 - share))).join()})`;
}

export function plus([x, y]: Point, [dx, dy]: Point, times = 1): Point {
  return [x + dx * times, y + dy * times];
}

/** The unit vector from one point towards another. */
export function direction(from: Point, to: Point): Point {
  const [x, y] = plus(to, from, -1);
  return plus([0, 0], [x, y], 1 / (Math.hypot(x, y) || 1));
}

/** Drawings know only the standard colours. Redefining one gives an option that they report as unsupported. */
export function keyForDefinedColour(name: string): string {
  return COLOURS.has(name.trim()) ? `a redefined ${name.trim()}` : "";
}
