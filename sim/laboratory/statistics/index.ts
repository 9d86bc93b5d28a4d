/**
 * Intervals over seeds. Whatever happens within one run shares its clusters, its leaders and its network: thousands of
 * submissions of one seed are one sample. Points share seeds, so two of them are compared seed by seed.
 */
export interface Estimate {
  readonly mean: number;
  /** 95 %, two-sided. */
  readonly low: number;
  readonly high: number;
  /** Seeds that had something to measure. */
  readonly seeds: number;
  /** A share that was 0, or 1, with every seed. */
  readonly isUnseen?: true;
}

/** Student's t, 97.5 %: degrees of freedom 1 to 30. */
const T_975 = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045, 2.042,
];
const NORMAL_975 = 1.96;

export function studentT(freedom: number): number {
  // Cornish and Fisher's first term is right to three digits from there on.
  return T_975[freedom - 1] ?? NORMAL_975 * (1 + (NORMAL_975 ** 2 + 1) / (4 * freedom));
}

/** Undefined for no seeds; one alone has an interval without bounds. */
export function estimate(values: readonly number[], mayBeShare = false): Estimate | undefined {
  const seeds = values.length;
  // A processor's load can exceed 100 %.
  const isShare = mayBeShare && values.every((value) => value >= 0 && value <= 1);
  if (seeds === 0) return undefined;
  const mean = values.reduce((sum, value) => sum + value, 0) / seeds;
  if (seeds === 1) return { mean, low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY, seeds };
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (seeds - 1);
  const half = studentT(seeds - 1) * Math.sqrt(variance / seeds);
  if (!isShare) return { mean, low: mean - half, high: mean + half, seeds };
  // An event that was never observed may still occur. This is the 97.5 % upper bound on its probability per seed.
  const unseen = 1 - 0.025 ** (1 / seeds);
  if (variance === 0 && mean === 0) return { mean, low: 0, high: unseen, seeds, isUnseen: true };
  if (variance === 0 && mean === 1) return { mean, low: 1 - unseen, high: 1, seeds, isUnseen: true };
  return { mean, low: Math.max(0, mean - half), high: Math.min(1, mean + half), seeds };
}

/** How much more the second of each pair is than the first. */
export function difference(pairs: readonly (readonly [number, number])[]): Estimate | undefined {
  return estimate(pairs.map(([first, second]) => second - first));
}
