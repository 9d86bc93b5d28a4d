/** What a study found, for people and for other programs: tables, plots and one page. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { parquetWriteBuffer } from "hyparquet-writer";
import { type PlotData, plotSvg, reportHtml, type ReportTable, type Series } from "../figures/index.ts";
import {
  amountText,
  type Axis,
  baseOf,
  coordinatesOf,
  KEY_OF,
  MEASURE_OF,
  type Plot,
  pointCount,
  type Study,
  type Unit,
  type Value,
} from "../scenario/index.ts";
import type { Estimate } from "../statistics/index.ts";
import { csvLine } from "./csv.ts";
import type { Inputs } from "./inputs.ts";
import { columnsOf, type Results, rowOf } from "./results.ts";
import { type Summary, summarize, unitOf } from "./summary.ts";

/** Also what `sim report` prints. */
export interface Written {
  readonly summary: Summary;
  /** The estimates as text, with a line of headings first. */
  readonly table: readonly (readonly string[])[];
  /** In the folder of the results. */
  readonly files: readonly string[];
}

export function writeReport(inputs: Inputs, results: Results): Written {
  const summary = summarize(inputs, results.records);
  const plots = inputs.study.plots.map((plot, index) => ({
    name: `figure-${index + 1}.svg`,
    svg: plotSvg(plotData(inputs, plot, summary)),
  }));
  const seeds = new Set(results.records.map(({ run }) => Math.floor((run - 1) / pointCount(inputs.study)))).size;
  const tables = tablesOf(inputs, summary);
  const page = reportHtml({
    title: inputs.study.title,
    question: inputs.study.question,
    figures: plots.map((plot) => plot.svg),
    tables,
    facts: [
      `${results.records.length} runs of the production machines in the simulator: ${pointCount(inputs.study)} points with ${seeds} seeds.`,
      "The sample is the seed: each interval is 95 %, over seeds (Student's t).",
      `dikast ${results.made.version}, code ${results.made.code}. To repeat a run: dikast sim rerun manifest.json --run N`,
    ],
    scenario: inputs.text,
  });
  const files: Readonly<Record<string, string | Uint8Array>> = {
    "runs.parquet": parquet(inputs, results),
    "summary.csv": summaryCsv(inputs, summary),
    "comparisons.csv": comparisonsCsv(inputs, summary),
    ...Object.fromEntries(plots.map((plot) => [plot.name, plot.svg])),
    "report.html": page,
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(results.folder, name), content);
  const [found] = tables;
  return { summary, table: found === undefined ? [] : [found.head, ...found.rows], files: Object.keys(files) };
}

/** The columns of `runs.csv`. */
function parquet(inputs: Inputs, results: Results): Uint8Array {
  const rows = results.records.map((record) => rowOf(inputs.study, record));
  const columnData = columnsOf(inputs).map(({ name }, column) => {
    const data = rows.map((row) => row[column] ?? null);
    if (column < 2) return { name, data, type: "INT32" as const, nullable: false };
    const isNumber = data.every((cell) => cell === null || typeof cell === "number");
    if (isNumber) return { name, data, type: "DOUBLE" as const, nullable: true };
    return {
      name,
      data: data.map((cell) => (cell === null ? null : String(cell))),
      type: "STRING" as const,
      nullable: true,
    };
  });
  return new Uint8Array(parquetWriteBuffer({ columnData }));
}

function settingsOf(study: Study, point: number): readonly Value[] {
  const places = coordinatesOf(study, point);
  return study.axes.map((axis, index) => axis.values[places[index] ?? 0] ?? "");
}

function summaryCsv(inputs: Inputs, { findings }: Summary): string {
  const { study } = inputs;
  const head = [...study.axes.map((axis) => axis.name), "measure", "unit", "mean", "low", "high", "seeds"];
  const lines = findings.map(({ point, measure, estimate: { mean, low, high, seeds } }) =>
    csvLine([...settingsOf(study, point), measure, baseOf(unitOf(inputs, measure)), mean, low, high, seeds]),
  );
  return `${[csvLine(head), ...lines].join("\n")}\n`;
}

function comparisonsCsv(inputs: Inputs, { comparisons }: Summary): string {
  const { axes } = inputs.study;
  const head = [
    "measure",
    "axis",
    "from",
    "to",
    ...axes.map((axis) => `at_${axis.name}`),
    "difference",
    "low",
    "high",
    "seeds",
  ];
  const lines = comparisons.map(({ measure, axis, from, to, at, difference: { mean, low, high, seeds } }) =>
    csvLine([measure, axis, from, to, ...axes.map((each) => at[each.name] ?? null), mean, low, high, seeds]),
  );
  return `${[csvLine(head), ...lines].join("\n")}\n`;
}

function unitOfAxis(name: string): Unit | undefined {
  const kind = KEY_OF.get(name)?.kind;
  return typeof kind === "string" && kind !== "flag" && kind !== "file" ? kind : undefined;
}

function settingText(name: string, value: Value): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  return typeof value === "number" ? amountText(value, unitOfAxis(name) ?? "share") : value;
}

/** Three digits are more than most intervals justify. */
function rounded(value: number): number {
  return Number(value.toPrecision(3));
}

function measureText(inputs: Inputs, measure: string, value: number): string {
  return Number.isFinite(value) ? amountText(rounded(value), unitOf(inputs, measure)) : "?";
}

function intervalText(inputs: Inputs, measure: string, { mean, low, high, seeds }: Estimate): string {
  const [middle = "", from, to] = [mean, low, high].map((value) => measureText(inputs, measure, value));
  if (seeds === 1) return `${middle} (one seed)`;
  // Formulas, and values that are the same for every seed.
  if (from === middle && to === middle) return middle;
  return `${middle} [${from}, ${to}]`;
}

function tablesOf(inputs: Inputs, { findings, comparisons }: Summary): readonly ReportTable[] {
  const { study } = inputs;
  const points = [...new Set(findings.map((finding) => finding.point))].sort((a, b) => a - b);
  const found = points.map((point) => [
    ...settingsOf(study, point).map((value, index) => settingText(study.axes[index]?.name ?? "", value)),
    ...study.measures.map((measure) => {
      const finding = findings.find((each) => each.point === point && each.measure === measure);
      return finding === undefined ? "–" : intervalText(inputs, measure, finding.estimate);
    }),
  ]);
  const tables: ReportTable[] = [
    {
      title: "Results",
      about: "Means over seeds, with their intervals.",
      head: [...study.axes.map((axis) => axis.name), ...study.measures],
      rows: found,
    },
  ];
  if (comparisons.length === 0) return tables;
  tables.push({
    title: "Compared seed by seed",
    about: `How much more a measure is after the change. An interval without 0 is a difference; one in twenty misses 0 by chance alone.`,
    head: ["measure", "change", "where", "difference"],
    rows: comparisons.map(({ measure, axis, from, to, at, difference }) => [
      measure,
      `${axis}: ${settingText(axis, from)} → ${settingText(axis, to)}`,
      Object.entries(at)
        .map(([name, value]) => `${name} ${settingText(name, value)}`)
        .join(", "),
      intervalText(inputs, measure, difference),
    ]),
  });
  return tables;
}

/** Axes that the plot does not show are held at their first values. */
function plotData(inputs: Inputs, plot: Plot, { findings }: Summary): PlotData {
  const { study } = inputs;
  const x = study.axes.find((axis) => axis.name === plot.x);
  const lines = study.axes.find((axis) => axis.name === plot.lines);
  const [measure = ""] = plot.y;
  const isNumeric = x?.values.every((value) => typeof value === "number") === true;
  const series = (lines?.values ?? [null]).flatMap((value, line) =>
    plot.y.map((shown, index): Series => {
      const points = findings.flatMap(({ point, measure: found, estimate: { mean, low, high, isUnseen = false } }) => {
        const places = coordinatesOf(study, point);
        const isShown = study.axes.every((axis, each) => axis === x || places[each] === (axis === lines ? line : 0));
        if (found !== shown || !isShown) return [];
        const place = places[x === undefined ? 0 : study.axes.indexOf(x)] ?? 0;
        return [{ x: isNumeric ? Number(x?.values[place]) : place, y: mean, low, high, isUnseen }];
      });
      const color = lines === undefined ? index : line;
      return { name: seriesName(plot, lines, value, shown), points, isDashed: index > 0, color };
    }),
  );
  const about = MEASURE_OF.get(measure)?.about ?? inputs.extension.measures[measure]?.about ?? measure;
  return {
    title: about.charAt(0).toUpperCase() + about.slice(1),
    xLabel: x === undefined ? "" : [x.name, KEY_OF.get(x.name)?.about].filter((part) => part !== undefined).join(": "),
    ...(isNumeric ? {} : { categories: (x?.values ?? [""]).map((value) => settingText(plot.x, value)) }),
    series: series.filter((each) => each.points.length > 0),
    logX: plot.logX,
    logY: plot.logY,
    writeX: (value) => settingText(plot.x, value),
    writeY: (value) => measureText(inputs, measure, value),
  };
}

/** The title already names the first measure. */
function seriesName(plot: Plot, lines: Axis | undefined, value: Value | null, measure: string): string {
  const setting = lines === undefined || value === null ? "" : settingText(lines.name, value);
  const line = lines === undefined || lines.name === "arm" ? setting : `${lines.name} ${setting}`;
  if (measure === plot.y[0]) return line === "" && plot.y.length > 1 ? measure : line;
  const other = measure.endsWith(".formula") ? "formula" : measure;
  return line === "" ? other : `${line}: ${other}`;
}
