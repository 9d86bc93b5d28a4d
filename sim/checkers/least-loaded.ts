/**
 * Invariant 10 from protocol 5 on: no new task goes to a cluster with work while another one has none (protocol.md
 * §6.3). It counts tasks itself, and does not depend on how the scheduler estimates costs and capacities.
 */
import { DISPUTE_PANEL, type Hash, type LogEntry, sessionOfTerm } from "../../protocol/model/index.ts";
import { certificatesIn } from "../../protocol/model/messages/confirmation.ts";
import { assignsByLoad } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "10-least-loaded";

/** After these a cluster may rightly be passed over, or may have work that the checker does not count. */
const DISTURBING: ReadonlySet<LogEntry["type"]> = new Set([
  "absence",
  "departure",
  "recovery",
  "merge",
  "dispute",
  "evidence",
  "order",
  "dead-letter",
]);
/** A smaller cluster cannot judge its own members. */
const MEMBERS_MIN = 3;

export const leastLoaded: CheckerMaker = ({ contest, isHonest, maps, model }) => {
  if (!assignsByLoad(contest.scenario)) return { name: NAME, kinds: [] };
  const tasks = new Map<Hash, number>();
  let session = -1;
  let isDisturbed = false;
  const idleCluster = (busy: ReadonlySet<number>): number | undefined => {
    for (let cluster = 0; ; cluster += 1) {
      const [members, redrawn] = maps.clustersOf(session, cluster);
      if (members === undefined || members.length < MEMBERS_MIN || redrawn !== undefined) return undefined;
      if (!busy.has(cluster)) return cluster;
    }
  };
  return {
    name: NAME,
    kinds: [],
    committed({ index, block, message }) {
      if (sessionOfTerm(block.term) !== session) tasks.clear();
      session = sessionOfTerm(block.term);
      // A liar's assignments may be void.
      isDisturbed ||=
        !isHonest(contest.nodeOf.get(message.signer) ?? -1) ||
        block.entries.some(
          (entry) => DISTURBING.has(entry.type) || (entry.type === "map" && entry.session === session),
        );
      // A correction excludes the false verdict's signers.
      isDisturbed ||= block.entries.some((entry) => entry.type === "confirmation" && certificatesIn(entry).length > 0);
      if (isDisturbed) return;
      for (const entry of block.entries) {
        if (entry.type !== "assignment") continue;
        const { submission, cluster, attempt } = entry;
        const busy = new Set(tasks.values());
        const idle = attempt === 1 && cluster < DISPUTE_PANEL && busy.has(cluster) ? idleCluster(busy) : undefined;
        if (idle !== undefined)
          throw new Violation(
            NAME,
            `block ${index} adds to the work of cluster ${cluster}, while cluster ${idle} is idle`,
          );
        tasks.set(submission, cluster);
      }
      // A block is built from the log before it, so its own verdicts count only now.
      for (const id of tasks.keys()) if (model.submissions.get(id)?.settled !== "no") tasks.delete(id);
    },
  };
};
