/** Explains why a cluster got a task. */
import type { Choice } from "../../src/ledger/submission.ts";
import { formatMs } from "../../src/model/format.ts";

export function choiceText(cluster: number, { home, loadMs, homeLoadMs }: Choice): string {
  const load = loadMs === 0 ? "idle" : `${formatMs(loadMs)} of work`;
  const lot =
    cluster === home ? "also the lot's choice" : `the lot's cluster ${home} had ${formatMs(homeLoadMs)} of work`;
  return `least loaded: ${load}; ${lot}`;
}
