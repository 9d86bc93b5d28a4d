/** Writes a drawing's shapes as SVG, and keeps track of the area that they cover. */
import { element, type Html } from "../../html.ts";
import type { Options } from "./options.ts";
import { direction, plus, type Point, unsupported } from "./values.ts";

/** TeX's 10 points become the page's 16 pixels. */
const PIXELS = 1.6;
const MARGIN = 6;
/** TeX's own limit. */
const COORDINATE_MAX = 16_384;

function pixels(length: number): string {
  return String(Math.round(length * PIXELS * 100) / 100);
}

export class Canvas {
  #low: Point = [Infinity, Infinity];
  #high: Point = [-Infinity, -Infinity];

  /** Returns the point in SVG's notation. */
  add([x, y]: Point): string {
    if (!(Math.hypot(x, y) < COORDINATE_MAX)) unsupported("a point that is too far away");
    this.#low = [Math.min(this.#low[0], x), Math.min(this.#low[1], y)];
    this.#high = [Math.max(this.#high[0], x), Math.max(this.#high[1], y)];
    return `${pixels(x)} ${pixels(-y)}`;
  }

  polygon(corners: readonly Point[]): string {
    return `M${corners.map((corner) => this.add(corner)).join("L")}Z`;
  }

  rectangle(a: Point, b: Point): string {
    return this.polygon([a, [a[0], b[1]], b, [b[0], a[1]]]);
  }

  ellipse(centre: Point, radii: Point): string {
    for (const side of [-1, 1]) this.add(plus(centre, radii, side));
    const [left, right] = [-1, 1].map((side) => this.add(plus(centre, [radii[0], 0], side)));
    const arc = `A${radii.map((radius) => pixels(Math.abs(radius))).join(" ")} 0 0 0 `;
    return `M${left}${arc}${right}${arc}${left}Z`;
  }

  arrowTip(from: Point, to: Point, { lineWidth, stroke }: Options): Html {
    if (from[0] === to[0] && from[1] === to[1]) unsupported("an arrow without a direction");
    const [x, y] = direction(from, to);
    const length = 4 + 3 * lineWidth;
    const wings = [-0.4, 0.4].map((side) => plus(plus(to, [x, y], -length), [-y, x], side * length));
    return element("path", [], { d: this.polygon([to, ...wings]), fill: stroke });
  }

  /** `half` is half its width and height. */
  label(nodes: readonly Html[], centre: Point, half: Point, fontSize: number, colour: string): Html {
    for (const side of [-1, 1]) this.add(plus(centre, half, side));
    return element("foreignObject", [element("span", [element("span", nodes)])], {
      x: pixels(centre[0] - half[0]),
      y: pixels(-centre[1] - half[1]),
      width: pixels(2 * half[0]),
      height: pixels(2 * half[1]),
      "font-size": pixels(fontSize),
      color: colour,
    });
  }

  picture(shapes: readonly Html[]): Html {
    if (shapes.length === 0) unsupported("an empty picture");
    const size = plus(this.#high, this.#low, -1);
    const [width, height] = [pixels(size[0] + 2 * MARGIN), pixels(size[1] + 2 * MARGIN)];
    const viewBox = `${pixels(this.#low[0] - MARGIN)} ${pixels(-this.#high[1] - MARGIN)} ${width} ${height}`;
    return element("svg", shapes, { class: "drawing", viewBox, width, height });
  }
}

export function painted(outline: string, { draws, fills, stroke, fill, lineWidth, dashes }: Options): Html[] {
  if (draws !== true && fills !== true) return [];
  if (!/[LA]/.test(outline)) return [];
  const attributes = {
    d: outline,
    fill: fills === true ? fill : "none",
    stroke: draws === true ? stroke : "none",
    "stroke-width": pixels(lineWidth),
    ...(dashes.length > 0 && { "stroke-dasharray": dashes.map(pixels).join(" ") }),
  };
  return [element("path", [], attributes)];
}
