/** What the paths of one drawing share: its canvas, its named nodes and its coordinates. */
import type { Html } from "../../html.ts";
import type { LatexParser } from "../parser.ts";
import { Canvas, painted } from "./canvas.ts";
import { anchorOf, type Options, withKeys } from "./options.ts";
import { direction, lengthOf, listOf, numberOf, plus, type Point, unsupported } from "./values.ts";

/** Counted with its loops and styles written out. A board of 50 by 50 cells needs about half of it. */
const CHARACTERS_MAX = 300_000;
/** Its size cannot be estimated from its letters. */
const COMPLEX_LABEL = /\\(?:\\|begin|end|in(?:put|clude)|footnote|par\b|parbox|verb|[[(])|\$\$/;

/** A coordinate, or a node with half its width and height. */
export interface Place {
  readonly centre: Point;
  readonly half?: Point;
  readonly isCircle?: boolean | undefined;
}

export interface WrittenNode {
  readonly keys: string;
  readonly name: string | undefined;
  readonly at: Point | undefined;
  /** A `coordinate` has none. */
  readonly label: string | undefined;
}

export type Segment = readonly [from: Point, to: Point];

/** Where a line towards `target` leaves the place. */
export function borderOf({ centre, half, isCircle }: Place, target: Point): Point {
  if (half === undefined) return centre;
  const [x, y] = direction(centre, target);
  return plus(centre, [x, y], isCircle === true ? half[0] : Math.min(half[0] / Math.abs(x), half[1] / Math.abs(y)));
}

function offsetOf({ half = [0, 0], isCircle }: Omit<Place, "centre">, anchor: Point): Point {
  const [x, y] = isCircle === true ? direction([0, 0], anchor) : anchor;
  return [x * half[0], y * half[1]];
}

function lettersOf(node: Html): string {
  if (typeof node === "string") return node;
  if (node.type === "element") return node.children.map(lettersOf).join("");
  return node.type === "markup" ? node.html.replaceAll(/<annotation.*<\/annotation>|<[^>]*>/gs, "") : " ";
}

/** In ems. No font is at hand, so this is an estimate. */
function widthOf(nodes: readonly Html[]): number {
  return (
    nodes
      .map(lettersOf)
      .join("")
      .replaceAll(/[\u2e80-\uffff=+MW]/g, "..").length * 0.55
  );
}

export class Scene {
  readonly canvas = new Canvas();
  readonly #places = new Map<string, Place>();
  readonly #latex: LatexParser;
  #characters = 0;

  constructor(latex: LatexParser) {
    this.#latex = latex;
  }

  spend(characters: number): void {
    this.#characters += characters;
    if (this.#characters > CHARACTERS_MAX || this.#latex.budget.stopped) unsupported("so many shapes");
    this.#latex.budget.read(characters);
  }

  withKeys(options: Options, keys: string): Options {
    return withKeys(options, keys, (characters) => this.spend(characters));
  }

  /** Reads `1,2`, `30:2cm`, `a` or `a.north`. */
  placeOf(source: string, options: Options): Place {
    const named = this.#places.get(source.trim());
    if (named !== undefined) return named;
    if (/[,:]/.test(source)) return { centre: plus(options.shift, vectorOf(source, options)) };
    const [name = "", anchor = ""] = source.trim().split(".");
    const place = this.#places.get(name) ?? unsupported(source);
    return { centre: plus(place.centre, offsetOf(place, anchorOf(anchor))) };
  }

  /** The node is at `current`, unless its options put it on `segment`. */
  node({ keys, name, at, label }: WrittenNode, path: Options, current: Point, segment: Segment | undefined): Html[] {
    // A node inherits its path's colours, but not its painting or its transformation.
    const inherited: Options = {
      ...path,
      draws: false,
      fills: false,
      shift: [0, 0],
      scale: path.scalesNodes === true ? path.scale : [1, 1],
    };
    const options = this.withKeys(inherited, `every node,${keys}`);
    if (options.scalesNodes !== path.scalesNodes) unsupported("transform shape");
    let point = at ?? current;
    let anchor: Point = options.anchor ?? [0, 0];
    if (options.position !== undefined) {
      const [from, to] = segment ?? unsupported(keys);
      point = plus(from, plus(to, from, -1), options.position);
      const [x = 0, y = 0] = direction(from, to).map((part) => (Math.abs(part) < 0.05 ? 0 : Math.sign(part)));
      if (options.isBeside === true) anchor = options.isSwapped === true ? [-y, x] : [y, -x];
    }
    point = plus(point, options.shift);
    const { place, shapes } =
      label === undefined
        ? { place: { centre: point }, shapes: [] }
        : this.#labelled(label.trim(), point, anchor, options);
    if (name !== undefined) this.#places.set(name.trim(), place);
    return shapes;
  }

  #labelled(label: string, point: Point, anchor: Point, options: Options): { place: Place; shapes: Html[] } {
    const { canvas } = this;
    const {
      fontSize,
      padding,
      widthMin,
      heightMin,
      isCircle,
      scale: [scale, scaleY],
    } = options;
    if (scale !== scaleY || scale <= 0) unsupported("a distorted node");
    const isDot = label === "\\pgfuseplotmark{*}";
    const nodes = isDot ? [] : this.#typeset(label);
    const text: Point = nodes.length === 0 ? [0, 0] : [(widthOf(nodes) * fontSize) / 2, fontSize * 0.35];
    const [width, height] = plus(text, [padding, padding]);
    const radius = Math.max(Math.hypot(width, height), widthMin / 2, heightMin / 2);
    const box: Point = [Math.max(width, widthMin / 2), Math.max(height, heightMin / 2)];
    const half = plus([0, 0], isCircle === true ? [radius, radius] : box, scale);
    const centre = plus(point, offsetOf({ half, isCircle }, anchor), -1);
    const outline =
      isCircle === true ? canvas.ellipse(centre, half) : canvas.rectangle(plus(centre, half, -1), plus(centre, half));
    const shapes = painted(outline, options);
    if (isDot)
      shapes.push(
        ...painted(canvas.ellipse(centre, [2 * scale, 2 * scale]), { ...options, fills: true, fill: options.text }),
      );
    if (nodes.length > 0) shapes.push(canvas.label(nodes, centre, half, fontSize * scale, options.text));
    return { place: { centre, half, isCircle }, shapes };
  }

  #typeset(label: string): Html[] {
    // An open formula would continue into the text after the drawing.
    const isOpen = label.split(/(?<!\\)\$/).length % 2 === 0;
    if (isOpen || COMPLEX_LABEL.test(label)) unsupported(label);
    this.#latex.reader.push(`{${label}}`);
    return this.#latex.argument();
  }
}

/** Reads `1,2` or `30:2cm`, without the shift. */
export function vectorOf(source: string, { unit, scale }: Options): Point {
  const isPolar = source.includes(":");
  const [first, second, third] = isPolar ? source.split(":") : listOf(source);
  if (first === undefined || second === undefined || third !== undefined) return unsupported(source);
  const [x, y] = [lengthOf(isPolar ? second : first, unit[0]) * scale[0], lengthOf(second, unit[1]) * scale[1]];
  if (!isPolar) return [x, y];
  const angle = (numberOf(first) * Math.PI) / 180;
  return [x * Math.cos(angle), y * Math.sin(angle)];
}
