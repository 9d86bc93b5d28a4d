/**
 * What a study found: an estimate for each point and measure, and what changes from one value of an axis to the next.
 */
import {
  type Axis,
  coordinatesOf,
  MEASURE_OF,
  pointCount,
  runOf,
  type Study,
  type Unit,
  type Value,
} from "../scenario/index.ts";
import { difference, type Estimate, estimate } from "../statistics/index.ts";
import type { Inputs } from "./inputs.ts";
import type { RunRecord } from "./results.ts";

export interface Finding {
  readonly point: number;
  readonly measure: string;
  readonly estimate: Estimate;
}

export interface Comparison {
  readonly measure: string;
  readonly axis: string;
  readonly from: Value;
  readonly to: Value;
  /** Where it is compared: the other axes' values. */
  readonly at: Readonly<Record<string, Value>>;
  readonly difference: Estimate;
}

export interface Summary {
  readonly findings: readonly Finding[];
  readonly comparisons: readonly Comparison[];
}

export function unitOf({ extension }: Pick<Inputs, "extension">, measure: string): Unit {
  return (MEASURE_OF.get(measure) ?? extension.measures[measure])?.unit ?? "number";
}

export function summarize(inputs: Pick<Inputs, "study" | "extension">, records: readonly RunRecord[]): Summary {
  const { study } = inputs;
  /** By measure, point and seed. */
  const samples = new Map<string, Map<number, number>>();
  for (const { run, values } of records) {
    const { point, seed } = runOf(study, run);
    for (const measure of study.measures) {
      const value = values[measure];
      if (value === null || value === undefined) continue;
      const key = `${measure}/${point}`;
      const known = samples.get(key);
      if (known === undefined) samples.set(key, new Map([[seed, value]]));
      else known.set(seed, value);
    }
  }
  const samplesOf = (measure: string, point: number): ReadonlyMap<number, number> =>
    samples.get(`${measure}/${point}`) ?? new Map();
  const points = Array.from({ length: pointCount(study) }, (_, point) => point);
  const findings = study.measures.flatMap((measure) =>
    points.flatMap((point): Finding[] => {
      const isShare = unitOf(inputs, measure) === "share";
      const found = estimate([...samplesOf(measure, point).values()], isShare);
      return found === undefined ? [] : [{ point, measure, estimate: found }];
    }),
  );
  const comparisons = study.measures.flatMap((measure) =>
    comparedAxes(study).flatMap((axis) =>
      points.flatMap((point) => comparison(study, axis, point, (at) => samplesOf(measure, at), measure)),
    ),
  );
  return { findings, comparisons };
}

/** The axes that a study compares: its arms and its plots' lines, or else its first axis. */
function comparedAxes({ axes, plots }: Study): readonly Axis[] {
  const lines = axes.filter((axis) => axis.name === "arm" || plots.some((plot) => plot.lines === axis.name));
  return lines.length > 0 ? lines : axes.slice(0, 1);
}

/** This point against the one that has the axis' first value and is otherwise equal. */
function comparison(
  study: Study,
  axis: Axis,
  point: number,
  samplesAt: (point: number) => ReadonlyMap<number, number>,
  measure: string,
): readonly Comparison[] {
  const places = coordinatesOf(study, point);
  const index = study.axes.indexOf(axis);
  const place = places[index] ?? 0;
  if (place === 0) return [];
  const stride = study.axes.slice(index + 1).reduce((size, each) => size * each.values.length, 1);
  const [base, own] = [samplesAt(point - place * stride), samplesAt(point)];
  const found = difference(
    [...own].flatMap(([seed, value]) => {
      const other = base.get(seed);
      return other === undefined ? [] : [[other, value] as const];
    }),
  );
  if (found === undefined) return [];
  const at = study.axes.flatMap((each, where) =>
    each === axis ? [] : [[each.name, each.values[places[where] ?? 0] ?? ""] as const],
  );
  const [from = "", to = ""] = [axis.values[0], axis.values[place]];
  return [{ measure, axis: axis.name, from, to, at: Object.fromEntries(at), difference: found }];
}
