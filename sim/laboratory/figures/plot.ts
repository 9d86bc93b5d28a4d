/** Plots as SVG: one text without scripts, fonts or references, and the same bytes for the same data. */
import { escapeHtml } from "../../../protocol/model/index.ts";
import { linearScale, logScale, type Scale } from "./scale.ts";

export interface PlotPoint {
  /** A number, or the place among `categories`. */
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
  /** True if nothing was observed, so the interval only bounds what may have been missed. */
  readonly isUnseen?: boolean;
  /** It is drawn with an arrow instead of the upper half of its interval. */
  readonly isLowerBound?: boolean;
  /** A few characters beside the marker. */
  readonly label?: string;
  /** The interval of `x`, if that is measured too. */
  readonly across?: { readonly low: number; readonly high: number; readonly isUnseen?: boolean };
}

export interface Series {
  readonly name: string;
  readonly points: readonly PlotPoint[];
  /** For a formula or another reference line. */
  readonly isDashed?: boolean;
  /** For a second measure in the colour of the first. Unlike a reference line, it has its intervals. */
  readonly isDotted?: boolean;
  /** Its points have no order, so no line connects them. */
  readonly isUnjoined?: boolean;
  /** The index of its colour and marker, which related series share. The default is the series' own index. */
  readonly color?: number;
}

export interface PlotData {
  /** The title of the vertical axis. */
  readonly title: string;
  readonly xLabel: string;
  /** Instead of numbers along x. */
  readonly categories?: readonly string[];
  readonly series: readonly Series[];
  /** Lines under the plot, so that they stay with it wherever it is published. */
  readonly notes?: readonly string[];
  readonly logX?: boolean;
  readonly logY?: boolean;
  readonly writeX: (value: number) => string;
  readonly writeY: (value: number) => string;
}

const WIDTH = 720;
const HEIGHT = 420;
const LEFT = 88;
const RIGHT = 24;
const TOP = 44;
const BOTTOM = 56;
const LEGEND_LINE = 20;
/** A longer one in the legend takes a line of its own. */
const NAME_CHARACTERS_MAX = 40;
const DODGE = 5;
const CHARACTER_WIDTH = 8;
/** The approximate width of a tick's label. */
const TICK_WIDTH = 62;
/** Okabe and Ito's colours, which people with any colour vision can distinguish. */
const COLORS = ["#0072b2", "#d55e00", "#009e73", "#cc79a7", "#b8860b", "#56b4e9", "#7f7f7f", "#332288"];

const STYLE = `text{font:13px system-ui,sans-serif;fill:#222}.t{font-weight:600;font-size:15px}.n{font-size:12px;stroke:none}.g{stroke:#e3e3e3}.a{stroke:#888}.b{fill:#fff}
@media(prefers-color-scheme:dark){text{fill:#ddd}.g{stroke:#3a3a3a}.a{stroke:#999}.b{fill:#1b1b1b}}`;

export function plotSvg(data: PlotData): string {
  const { series, categories, title, xLabel, notes = [] } = data;
  const isNamed = series.length > 1;
  const notesTop = HEIGHT + (isNamed ? 8 + Math.ceil(series.length / columnsOf(series)) * LEGEND_LINE : 0);
  const height = notesTop + notes.length * LEGEND_LINE;
  const [bottom, right] = [HEIGHT - BOTTOM, WIDTH - RIGHT];
  const points = series.flatMap((each) => each.points);
  const x = categories === undefined ? scaleX(data, points, right) : bandScale(categories.length, right);
  const y = scaleY(data, points, bottom);
  const writeX = (tick: number): string => (categories === undefined ? data.writeX(tick) : (categories[tick] ?? ""));
  const parts = [
    `<rect class="b" width="${WIDTH}" height="${height}"/>`,
    text(LEFT, 24, title, "start", "t"),
    ...y.ticks.flatMap((tick) => [
      `<path class="g" d="M${LEFT} ${at(y.place(tick))}H${right}"/>`,
      text(LEFT - 8, y.place(tick) + 4, data.writeY(tick), "end"),
    ]),
    ...x.ticks.map((tick) => text(x.place(tick), bottom + 20, writeX(tick), "middle")),
    `<path class="a" d="M${LEFT} ${bottom}H${right}"/>`,
    text((LEFT + right) / 2, bottom + 42, xLabel, "middle"),
    ...series.map((each, index) => seriesSvg(each, index, data, x, y)),
    ...(isNamed ? series.map((each, index) => legendSvg(each, index, columnsOf(series))) : []),
    ...notes.map((note, index) => text(LEFT, notesTop + 12 + index * LEGEND_LINE, note, "start", "n")),
  ];
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${escapeHtml(title)}">
<style>${STYLE}</style>
${parts.join("\n")}
</svg>
`;
}

function scaleX({ logX }: PlotData, points: readonly PlotPoint[], right: number): Scale {
  const values = points
    .flatMap(({ x, across }) => (across === undefined || across.isUnseen === true ? [x] : [x, across.low, across.high]))
    .filter((value) => Number.isFinite(value));
  const [low, high] = [least(values), most(values)];
  const make = logX === true && low > 0 ? logScale : linearScale;
  const scale = make(low, high, LEFT + 16, right - 16);
  const distinct = [...new Set(values)].sort((a, b) => a - b);
  if (distinct.length > scale.ticks.length + 2 || points.some(({ across }) => across !== undefined)) return scale;
  // With few values, the ticks are the values themselves, as far as their labels fit.
  const ticks: number[] = [];
  for (const value of distinct) {
    const before = ticks.at(-1);
    if (before === undefined || scale.place(value) - scale.place(before) >= TICK_WIDTH) ticks.push(value);
  }
  return { ticks, place: scale.place };
}

/** Room for the intervals; from zero, unless the scale is logarithmic. */
function scaleY({ logY }: PlotData, points: readonly PlotPoint[], bottom: number): Scale {
  const ends = points
    .flatMap(({ y, low, high, isUnseen }) => (isUnseen === true ? [y] : [y, low, high]))
    .filter((value) => Number.isFinite(value));
  const positive = ends.filter((value) => value > 0);
  if (logY === true && positive.length > 0) return logScale(least(positive), most(positive), bottom, TOP);
  return linearScale(Math.min(0, least(ends)), most(ends), bottom, TOP);
}

function bandScale(count: number, right: number): Scale {
  const width = (right - LEFT) / count;
  return {
    ticks: Array.from({ length: count }, (_, index) => index),
    place: (index) => LEFT + (index + 0.5) * width,
  };
}

function least(values: readonly number[]): number {
  return values.reduce((found, value) => Math.min(found, value), values[0] ?? 0);
}

function most(values: readonly number[]): number {
  return values.reduce((found, value) => Math.max(found, value), values[0] ?? 1);
}

function seriesSvg(
  { name, points, isDashed, isDotted, isUnjoined, color: own }: Series,
  index: number,
  data: PlotData,
  x: Scale,
  y: Scale,
): string {
  const shape = own ?? index;
  const color = COLORS[shape % COLORS.length] ?? "";
  // Series that stand beside each other, so that no interval hides another one.
  const isScatter = points.some(({ across }) => across !== undefined);
  const shift = isScatter ? 0 : (index - (data.series.length - 1) / 2) * DODGE;
  const [top, bottom] = [y.place(y.ticks.at(-1) ?? 1), y.place(y.ticks[0] ?? 0)];
  const clipped = (value: number): number =>
    Number.isFinite(value) ? Math.min(bottom, Math.max(top, y.place(value))) : value > 0 ? top : bottom;
  const places = points.map((point) => ({ point, left: x.place(point.x) + shift, top: clipped(point.y) }));
  const joined = isUnjoined === true ? [] : places;
  const line = joined.map((place, at_) => `${at_ === 0 ? "M" : "L"}${at(place.left)} ${at(place.top)}`).join("");
  const dash = dashOf(isDashed, isDotted);
  const markers = places.map(({ point, left, top: center }) => {
    const { y: mean, low, high } = point;
    const label = `${name === "" ? "" : `${name}: `}${point.isLowerBound === true ? "≥ " : ""}${data.writeY(mean)} [${bound(data, low)}, ${bound(data, high)}]`;
    const dots = point.isUnseen === true ? ' stroke-dasharray="1 5"' : "";
    const end = point.isLowerBound === true ? `${at(center - 16)}m-4 5l4 -5l4 5` : at(clipped(high));
    // One seed has no interval, and a bar across the whole plot would only hide the points.
    const isUnbounded = !Number.isFinite(low) && !Number.isFinite(high);
    const bar = isDashed === true || isUnbounded ? "" : `<path d="M${at(left)} ${at(clipped(low))}V${end}"${dots}/>`;
    const fitsRight = left + 6 + CHARACTER_WIDTH * (point.label?.length ?? 0) < WIDTH;
    const beside = point.label
      ? text(left + (fitsRight ? 6 : -6), center - 6, point.label, fitsRight ? "start" : "end", "n")
      : "";
    return `<g>${bar}${barAcross(point, center, x)}${marker(shape, left, center, isDashed === true)}${beside}<title>${escapeHtml(label)}</title></g>`;
  });
  return `<g stroke="${color}" fill="${color}" stroke-width="1.8"><path d="${line}" fill="none"${dash}/>${markers.join("")}</g>`;
}

function dashOf(isDashed = false, isDotted = false): string {
  if (isDashed) return ' stroke-dasharray="6 4"';
  return isDotted ? ' stroke-dasharray="2 2"' : "";
}

function barAcross({ across }: PlotPoint, top: number, x: Scale): string {
  if (across === undefined) return "";
  const [from, to] = [across.low, across.high].map((value) =>
    at(Math.min(WIDTH - RIGHT, Math.max(LEFT, x.place(value)))),
  );
  return `<path d="M${from} ${at(top)}H${to}"${across.isUnseen === true ? ' stroke-dasharray="1 5"' : ""}/>`;
}

function bound(data: PlotData, value: number): string {
  return Number.isFinite(value) ? data.writeY(value) : "?";
}

/** Marker shapes distinguish the series in print too. */
function marker(index: number, left: number, top: number, isSmall: boolean): string {
  const size = isSmall ? 1.5 : 4;
  if (index % 3 === 0) return `<circle cx="${at(left)}" cy="${at(top)}" r="${size}"/>`;
  if (index % 3 === 1)
    return `<rect x="${at(left - size)}" y="${at(top - size)}" width="${2 * size}" height="${2 * size}"/>`;
  return `<path d="M${at(left)} ${at(top - size - 1)}l${size + 1} ${2 * size + 1}h${-2 * size - 2}z"/>`;
}

function columnsOf(series: readonly Series[]): number {
  return series.some((each) => each.name.length > NAME_CHARACTERS_MAX) ? 1 : 2;
}

function legendSvg({ name, isDashed, isDotted, color: own }: Series, index: number, columns: number): string {
  const left = LEFT + (index % columns) * ((WIDTH - LEFT - RIGHT) / 2);
  const top = HEIGHT + 12 + Math.floor(index / columns) * LEGEND_LINE;
  const shape = own ?? index;
  const color = COLORS[shape % COLORS.length] ?? "";
  const dash = dashOf(isDashed, isDotted);
  return `<g stroke="${color}" fill="${color}" stroke-width="1.8"><path d="M${at(left)} ${top}h24"${dash}/>${marker(shape, left + 12, top, isDashed === true)}</g>${text(left + 32, top + 4, name)}`;
}

function text(left: number, top: number, content: string, anchor = "start", style = ""): string {
  const styled = style === "" ? "" : ` class="${style}"`;
  return `<text x="${at(left)}" y="${at(top)}" text-anchor="${anchor}"${styled}>${escapeHtml(content)}</text>`;
}

function at(place: number): string {
  return String(Math.round(place * 10) / 10);
}
