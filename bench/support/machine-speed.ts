/** Prices stand for the reference machine, so native times from another one are scaled before they are compared. */
import { COST_PER_VIRTUAL_MS, COST_TABLE } from "../../sandbox/wasm/meter/index.ts";
import type { CorpusProgram } from "./corpus.ts";
import { Prepared } from "./execution.ts";
import { median } from "./statistics.ts";

/** On the reference machine, `COST_TABLE` charges the median reference program this multiple of its native time. */
const REFERENCE_RATIO = 1.12;

/**
 * How many times faster this machine is, or 1 without a reference program.
 * @param mediumMs the native time of each program on its medium size.
 */
export function machineSpeed(programs: readonly CorpusProgram[], mediumMs: readonly number[]): number {
  const ratios = programs.flatMap(({ isReference, wasm, sizes: [, medium] }, i) =>
    isReference ? [new Prepared(wasm, true, COST_TABLE).run(medium).cost / COST_PER_VIRTUAL_MS / mediumMs[i]!] : [],
  );
  return ratios.length === 0 ? 1 : median(ratios) / REFERENCE_RATIO;
}
