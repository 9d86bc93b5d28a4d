/** Reads one TikZ path, up to its semicolon. */
import type { Html } from "../../html.ts";
import type { Reader } from "../reader.ts";
import { painted } from "./canvas.ts";
import type { Options } from "./options.ts";
import { borderOf, type Place, type Scene, type Segment, vectorOf, type WrittenNode } from "./scene.ts";
import { plus, type Point, unsupported } from "./values.ts";

/** A coordinate's arithmetic may have one more level of brackets. */
const BRACKETED = /\((?:[^()]|\([^()]{0,200}\)){0,200}\)/y;
/** What one line of a grid would take to write out. */
const GRID_LINE_CHARACTERS = 30;

export function take(reader: Reader, pattern: RegExp): string | undefined {
  reader.spaces();
  return reader.match(pattern);
}

export function unexpected(reader: Reader): never {
  return unsupported(take(reader, /\S+/y) ?? "a path without a semicolon");
}

export class Path {
  readonly #reader: Reader;
  readonly #scene: Scene;
  readonly #options: Options;
  readonly #segments: Segment[] = [];
  /** Nodes and edges cover the path. */
  readonly #above: Html[] = [];
  #outline = "";
  #current: Place;
  /** Where `cycle` returns to. */
  #start: Point;
  /** What `+(1,0)` is relative to. */
  #base: Point;
  #endsWithLine = false;
  #endsWithNode = false;

  constructor(reader: Reader, scene: Scene, options: Options) {
    this.#reader = reader;
    this.#scene = scene;
    this.#options = options;
    this.#current = { centre: options.shift };
    this.#start = options.shift;
    this.#base = options.shift;
  }

  read(): Html[] {
    while (take(this.#reader, /;/y) === undefined) this.#operation();
    return this.#shapes();
  }

  #shapes(): Html[] {
    const options = this.#options;
    const shapes = painted(this.#outline, options);
    const [first, last] = [this.#segments[0], this.#segments.at(-1)];
    if (options.draws === true && first !== undefined && last !== undefined) {
      if (options.hasStartTip === true) shapes.push(this.#scene.canvas.arrowTip(first[1], first[0], options));
      if (options.hasEndTip === true) shapes.push(this.#scene.canvas.arrowTip(last[0], last[1], options));
    }
    return [...shapes, ...this.#above];
  }

  #operation(): void {
    const { canvas } = this.#scene;
    const from = this.#current.centre;
    const node = this.#node();
    if (node !== undefined) {
      const segment = this.#endsWithLine ? this.#segments.at(-1) : undefined;
      this.#above.push(...this.#scene.node(node, this.#options, from, segment));
      this.#endsWithNode = true;
      return;
    }
    const operation = take(this.#reader, /--|to|edge|rectangle|circle|grid/y);
    if (operation === "--" || operation === "to") this.#line();
    else if (operation === "edge") this.#edge();
    else if (operation === "circle") {
      const radius = this.#bracketed() ?? unexpected(this.#reader);
      this.#outline += canvas.ellipse(from, vectorOf(`${radius},${radius}`, this.#options));
    } else {
      this.#current = this.#place();
      this.#start = this.#current.centre;
      // Only the last piece of a path has arrow tips.
      this.#segments.length = 0;
      if (operation === "rectangle") this.#outline += canvas.rectangle(from, this.#start);
      if (operation === "grid") this.#grid(from, this.#start);
    }
    this.#endsWithLine = operation === "--" || operation === "to";
    this.#endsWithNode = false;
  }

  #line(): void {
    const { canvas } = this.#scene;
    const nodes: WrittenNode[] = [];
    for (let node = this.#node(); node !== undefined; node = this.#node()) nodes.push(node);
    const closes = take(this.#reader, /cycle/y) !== undefined;
    const target = closes ? { centre: this.#start } : this.#place();
    const segment: Segment = [borderOf(this.#current, target.centre), borderOf(target, this.#current.centre)];
    if (!this.#endsWithLine || this.#current.half !== undefined) {
      this.#outline += `M${canvas.add(segment[0])}`;
      this.#start = segment[0];
      this.#segments.length = 0;
    }
    this.#outline += closes ? "Z" : `L${canvas.add(segment[1])}`;
    if (closes) this.#segments.length = 0;
    else this.#segments.push(segment);
    this.#current = target;
    for (const node of nodes)
      this.#above.push(...this.#scene.node(node, { position: 0.5, ...this.#options }, target.centre, segment));
  }

  /** An edge is a path of its own, and leaves the current point where it is. */
  #edge(): void {
    if (this.#endsWithLine) unsupported("an edge directly after a line");
    if (this.#endsWithNode) unsupported("an edge directly after a node");
    const options = this.#scene.withKeys({ ...this.#options, draws: true, fills: false }, this.#reader.option() ?? "");
    const edge = new Path(this.#reader, this.#scene, options);
    edge.#current = this.#current;
    edge.#base = this.#base;
    edge.#line();
    this.#above.push(...edge.#shapes());
  }

  #grid(a: Point, b: Point): void {
    const { gridStep, shift } = this.#options;
    const steps = vectorOf(`${gridStep},${gridStep}`, this.#options);
    for (const axis of [0, 1] as const) {
      const step = Math.abs(steps[axis]) || unsupported(`step=${gridStep}`);
      const ends = [a, b].map((corner) => (corner[axis] - shift[axis]) / step);
      for (let index = Math.ceil(Math.min(...ends) - 1e-6); index <= Math.max(...ends) + 1e-6; index += 1) {
        this.#scene.spend(GRID_LINE_CHARACTERS);
        const at = shift[axis] + index * step;
        this.#outline += `M${[a, b].map(([x, y]) => this.#scene.canvas.add(axis === 0 ? [at, y] : [x, at])).join("L")}`;
      }
    }
  }

  #bracketed(): string | undefined {
    return take(this.#reader, BRACKETED)?.slice(1, -1);
  }

  #place(): Place {
    const relative = take(this.#reader, /\+\+?/y);
    const source = this.#bracketed() ?? unexpected(this.#reader);
    const place =
      relative === undefined
        ? this.#scene.placeOf(source, this.#options)
        : { centre: plus(this.#base, vectorOf(source, this.#options)) };
    if (relative !== "+") this.#base = place.centre;
    return place;
  }

  #node(): WrittenNode | undefined {
    const reader = this.#reader;
    const kind = take(reader, /node|coordinate/y);
    if (kind === undefined) return undefined;
    let keys = "";
    let name: string | undefined;
    let at: Point | undefined;
    while (true) {
      if (take(reader, /at/y) !== undefined)
        at = this.#scene.placeOf(this.#bracketed() ?? unexpected(reader), this.#options).centre;
      else if (reader.peek() === "[") keys += `,${reader.option()}`;
      else if (reader.peek() === "(" && name === undefined) name = this.#bracketed() ?? unexpected(reader);
      else break;
    }
    if (kind === "node" && reader.peek() !== "{") unexpected(reader);
    return { keys, name, at, label: kind === "node" ? reader.argument() : undefined };
  }
}
