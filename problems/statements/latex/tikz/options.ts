/** The options of TikZ's pictures, paths and nodes. */
import { CM, colourOf, lengthOf, listOf, numberOf, plus, type Point, unbraced, unsupported } from "./values.ts";

export interface Options {
  /** The texts of the styles that the author has defined. */
  readonly styles: ReadonlyMap<string, string>;
  readonly unit: Point;
  readonly scale: Point;
  readonly shift: Point;
  readonly stroke: string;
  readonly fill: string;
  readonly text: string;
  readonly lineWidth: number;
  readonly dashes: readonly number[];
  readonly gridStep: string;
  readonly fontSize: number;
  readonly padding: number;
  readonly widthMin: number;
  readonly heightMin: number;
  /** The side of a node that is at its position: `[0, 1]` is north. */
  readonly anchor?: Point;
  /** How far along its line a node is. */
  readonly position?: number | undefined;
  readonly draws?: boolean;
  readonly fills?: boolean;
  readonly hasStartTip?: boolean;
  readonly hasEndTip?: boolean;
  readonly isCircle?: boolean;
  /** Whether a node on a line moves to the line's left, or to its right if `isSwapped`. */
  readonly isBeside?: boolean;
  readonly isSwapped?: boolean;
  readonly scalesNodes?: boolean;
}

export const DEFAULTS: Options = {
  styles: new Map([
    ["every node", ""],
    ["help lines", "gray, very thin"],
  ]),
  unit: [CM, CM],
  scale: [1, 1],
  shift: [0, 0],
  stroke: "black",
  fill: "black",
  text: "black",
  lineWidth: 0.4,
  dashes: [],
  gridStep: "1cm",
  fontSize: 10,
  padding: 3.33,
  widthMin: 1,
  heightMin: 1,
};

/** Styles can use each other in a circle. */
const KEYS_MAX = 100;
const STYLES_MAX = 100;
/** Every path of a scope repeats its pattern. */
const DASHES_MAX = 8;
const FONT_SIZES = new Map(
  Object.entries({ tiny: 5, scriptsize: 7, footnotesize: 8, small: 9, normalsize: 10, large: 12, Large: 14.4 }),
);
const FLAGS: Readonly<Record<string, Partial<Options>>> = {
  "ultra thin": { lineWidth: 0.1 },
  "very thin": { lineWidth: 0.2 },
  thin: { lineWidth: 0.4 },
  semithick: { lineWidth: 0.6 },
  thick: { lineWidth: 0.8 },
  "very thick": { lineWidth: 1.2 },
  "ultra thick": { lineWidth: 1.6 },
  solid: { dashes: [] },
  dashed: { dashes: [3, 3] },
  dotted: { dashes: [0.8, 2] },
  draw: { draws: true },
  fill: { fills: true },
  circle: { isCircle: true },
  rectangle: { isCircle: false },
  auto: { isBeside: true },
  swap: { isSwapped: true },
  midway: { position: 0.5 },
  "near start": { position: 0.25 },
  "near end": { position: 0.75 },
  "transform shape": { scalesNodes: true },
};
const SETTINGS: Readonly<Record<string, (value: string, options: Options) => Partial<Options>>> = {
  draw: (value) => (value === "none" ? { draws: false } : { draws: true, stroke: colourOf(value) }),
  fill: (value) => (value === "none" ? { fills: false } : { fills: true, fill: colourOf(value) }),
  text: (value) => ({ text: colourOf(value) }),
  color: coloured,
  "line width": (value) => ({ lineWidth: lengthOf(value) }),
  "dash pattern": (value) => ({
    dashes: value
      .split(/on|off/)
      .slice(1, 1 + DASHES_MAX)
      .map((each) => lengthOf(each)),
  }),
  step: (value) => ({ gridStep: value }),
  x: (value, { unit }) => ({ unit: [lengthOf(value), unit[1]] }),
  y: (value, { unit }) => ({ unit: [unit[0], lengthOf(value)] }),
  scale: (value, { scale }) => ({ scale: plus([0, 0], scale, numberOf(value)) }),
  xscale: (value, { scale }) => ({ scale: [scale[0] * numberOf(value), scale[1]] }),
  yscale: (value, { scale }) => ({ scale: [scale[0], scale[1] * numberOf(value)] }),
  xshift: (value, { scale, shift }) => ({ shift: plus(shift, [scale[0], 0], lengthOf(value)) }),
  yshift: (value, { scale, shift }) => ({ shift: plus(shift, [0, scale[1]], lengthOf(value)) }),
  font: (value) => ({ fontSize: FONT_SIZES.get(value.slice(1)) ?? unsupported(value) }),
  "inner sep": (value) => ({ padding: lengthOf(value) }),
  "minimum size": (value) => ({ widthMin: lengthOf(value), heightMin: lengthOf(value) }),
  "minimum width": (value) => ({ widthMin: lengthOf(value) }),
  "minimum height": (value) => ({ heightMin: lengthOf(value) }),
  anchor: (value) => ({ anchor: anchorOf(value), isBeside: false }),
  pos: (value) => ({ position: numberOf(value) }),
};
/** These change only the look, or matter only together with something unsupported. */
const LAYOUT = /^(?:>|shorten [<>]|align|node distance|baseline|line cap|line join|rounded corners)$/;
const ARROW = /^(<|[lL]atex|[sS]tealth)?-(>|[lL]atex|[sS]tealth)?$/;

function coloured(name: string): Partial<Options> {
  const colour = colourOf(name);
  return { stroke: colour, fill: colour, text: colour };
}

export function anchorOf(name: string): Point {
  if (!/^(?:center|north|south|(?:north |south )?(?:east|west))$/.test(name)) unsupported(name);
  return sideOf(name);
}

/** A node that is above its position has its anchor in the south. */
function sideOf(name: string): Point {
  const has = (words: RegExp): number => Number(words.test(name));
  return [has(/east|left/) - has(/west|right/), has(/north|below/) - has(/south|above/)];
}

/** `spend` is told the length of each key, because a short style name can stand for a long text. */
export function withKeys(before: Options, source: string, spend: (characters: number) => void): Options {
  let options = before;
  let keys = listOf(source);
  for (let count = 0; keys.length > 0; count += 1) {
    const key = keys.shift() ?? "";
    if (count > KEYS_MAX) unsupported(key);
    const style = options.styles.get(key);
    spend((style ?? key).length);
    if (style === undefined) options = { ...options, ...changeBy(key, options) };
    else keys = [...listOf(style), ...keys];
  }
  return options;
}

function changeBy(key: string, options: Options): Partial<Options> {
  const [written = "", ...rest] = key.split("=");
  const [name, value] = [written.trim(), unbraced(rest.join("="))];
  if (LAYOUT.test(name)) return {};
  if (name.endsWith("/.style")) {
    // TikZ applies `every edge` and its like without being asked.
    if (/^every (?!node\/)/.test(name) || options.styles.size > STYLES_MAX) unsupported(name);
    return { styles: new Map(options.styles).set(name.slice(0, -"/.style".length), value) };
  }
  if (rest.length > 0) {
    const setting = Object.hasOwn(SETTINGS, name) ? SETTINGS[name] : undefined;
    return setting?.(value, options) ?? unsupported(key);
  }
  if (/^(?:above|below|(?:above |below )?(?:left|right))$/.test(name)) return { anchor: sideOf(name), isBeside: false };
  const arrow = ARROW.exec(name);
  if (arrow !== null) return { hasStartTip: arrow[1] !== undefined, hasEndTip: arrow[2] !== undefined };
  return (Object.hasOwn(FLAGS, name) ? FLAGS[name] : undefined) ?? coloured(name);
}
