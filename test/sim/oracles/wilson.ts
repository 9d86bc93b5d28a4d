/** Two-sided 99.9 %, so that seeded tests fail only when their subject is wrong. */
export const Z_999 = 3.2905;

/** Wilson's score interval of a proportion. */
export function wilson(successes, trials, z) {
  const p = successes / trials;
  const z2 = z * z;
  const centre = p + z2 / (2 * trials);
  const half = z * Math.sqrt((p * (1 - p)) / trials + z2 / (4 * trials * trials));
  return { low: (centre - half) / (1 + z2 / trials), high: (centre + half) / (1 + z2 / trials) };
}
