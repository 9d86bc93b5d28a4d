/** What the round costs the organizer's machines. */
import { descendantsOf, kibOf, treeMs } from "../support/processes.ts";
import type { Homes } from "./homes.ts";

/** Call it at the start, and call its result at the end. */
export function meterCosts({ laptop, standbys, sentBytes }: Homes): () => void {
  const machines = [laptop, ...standbys].map(({ pid }) => ({ pid, beforeMs: treeMs(pid) }));
  const sentBefore = sentBytes();
  return () => {
    const rows = machines.map(({ pid, beforeMs }) => ({
      machine: pid === laptop.pid ? "laptop" : "standby",
      "processor time before the start, s": Math.round(beforeMs / 1000),
      "in the round, s": Math.round((treeMs(pid) - beforeMs) / 1000),
      "memory at the end, MiB": Math.round(
        [pid, ...descendantsOf(pid)].reduce((sum, each) => sum + kibOf(each), 0) / 1024,
      ),
    }));
    console.table(rows);
    const [before, during] = [sentBefore, sentBytes() - sentBefore].map((bytes) => Math.round(bytes / 1e6));
    console.log(`The laptop sent ${before} MB before the start, and ${during} MB in the round.`);
  };
}
