/** Marks the samples' positions in a statement with empty elements, which the page fills. */
import type { Budget } from "./budget.ts";
import { element, type Html } from "./html.ts";
import type { RenderedSample } from "./model.ts";

export class SamplePlaces {
  readonly #samples: readonly RenderedSample[];
  readonly #budget: Budget;
  #next = 0;

  constructor(samples: readonly RenderedSample[], budget: Budget) {
    this.#samples = samples;
    this.#budget = budget;
  }

  next(): Html[] {
    if (this.#next >= this.#samples.length) {
      this.#budget.warn("the statement asks for one more sample than the package has");
      return [];
    }
    this.#next += 1;
    return [place(this.#next - 1)];
  }

  remaining(): Html[] {
    const first = this.#next;
    this.#next = this.#samples.length;
    return this.#samples.slice(first).map((_, index) => place(first + index));
  }

  named(name: string): Html[] | undefined {
    const index = this.#samples.findIndex((sample) => sample.name === name);
    return index < 0 ? undefined : [place(index)];
  }
}

function place(index: number): Html {
  return element("div", [], { "data-sample": String(index) });
}
