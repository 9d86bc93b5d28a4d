/** Explains why a cluster got a task. */
import type { Choice } from "../../protocol/ledger/submission.ts";
import { formatMs } from "../../protocol/model/format.ts";

export function choiceText(cluster: number, { home, loadMs, homeLoadMs }: Choice): string {
  const load = loadMs === 0 ? "idle" : `${formatMs(loadMs)} of work`;
  const drawn = cluster === home ? "" : `; cluster ${home}, drawn at random, had ${formatMs(homeLoadMs)} of work`;
  return `least loaded: ${load}${drawn}`;
}
