/** Distributions of up and down times. They are given by their mean, so that only the shape differs between them. */
import type { RandomStream } from "../../index.ts";

export type Draw = (random: RandomStream) => number;

/** @param shape Weibull's k, the deviation of the logarithm, or Pareto's α */
export function distribution(name: string, mean: number, shape?: number): Draw {
  switch (name) {
    case "fixed":
      return () => mean;
    case "exponential":
      return (random) => mean * random.exponential();
    case "weibull": {
      const k = shape ?? 0.6;
      const scale = mean / gamma(1 + 1 / k);
      return (random) => scale * random.weibull(k);
    }
    case "lognormal": {
      const sigma = shape ?? 1;
      return (random) => mean * Math.exp(sigma * random.normal() - sigma ** 2 / 2);
    }
    case "pareto": {
      const alpha = shape ?? 2;
      return (random) => mean * (1 - 1 / alpha) * Math.exp(random.exponential() / alpha);
    }
    default:
      throw new RangeError(`unknown distribution "${name}"`);
  }
}

/** Stirling's series, which is right to six digits from 20 on. */
function gamma(x: number): number {
  if (x < 20) return gamma(x + 1) / x;
  return Math.sqrt((2 * Math.PI) / x) * (x / Math.E) ** x * Math.exp(1 / (12 * x));
}
