/** Seeded choices for tests that draw their own steps. */
import { nextInteger, randomFrom } from "../../protocol/model/random.ts";

export function dice(seed) {
  const state = randomFrom(BigInt(seed));
  const below = (bound) => nextInteger(state, bound);
  const shuffled = (list) =>
    list
      .map((each) => [below(2 ** 30), each])
      .sort(([a], [b]) => a - b)
      .map(([, each]) => each);
  return { below, shuffled, pick: (list) => list[below(list.length)] };
}
