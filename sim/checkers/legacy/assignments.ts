/**
 * No task goes to a busy cluster while another suitable one is idle (protocol.md §6.3, §9). This
 * is weaker than the scheduling rule, but does not depend on how costs are counted.
 */
import { type Block, type EntryOf, type Hash, type NodeId, TRUSTED } from "../../../protocol/model/index.ts";
import { hasLots } from "../../contest/scenario.ts";
import { type CheckerMaker, Violation } from "../checker.ts";

const NAME = "10-assignments";

export const assignments: CheckerMaker = ({ contest, isHonest, maps, model }) => {
  // Later versions have `least-loaded.ts`.
  if (hasLots(contest.scenario)) return { name: NAME, kinds: [] };
  let session = -1;
  const led = new Set<number>();
  const tasks = new Map<Hash, number>();
  const tried = new Map<Hash, Set<number>>();
  /** Each submission's latest attempt, across all sessions. */
  const attempts = new Map<Hash, number>();
  const wrong = new Set<string>();
  /** Clusters with these nodes may be skipped. */
  const suspended = new Set<NodeId>();
  /**
   * A dishonest leader may have favoured a cluster without this checker noticing, so it checks nothing in that session.
   */
  let isUnsure = false;
  const hasWork = (cluster: number): boolean => [...tasks.values()].includes(cluster);
  const idleBeside = ({ submission, cluster }: EntryOf<"assignment">): number | undefined => {
    // If nodes have redrawn the session, a number may refer to a cluster that no longer exists.
    if (maps.clustersOf(session, 0).length !== 1) return undefined;
    return [...led].find((other) => {
      if (other === cluster || hasWork(other) || tried.get(submission)?.has(other) === true) return false;
      return !maps
        .clustersOf(session, other)
        .flat()
        .some((member) => suspended.has(member));
    });
  };
  const assigned = (entry: EntryOf<"assignment">, isFavouring: boolean): void => {
    const { submission, cluster, attempt } = entry;
    // The entry is void, because a leader that fell behind assigned the same attempt twice.
    if (attempt <= (attempts.get(submission) ?? 0)) return;
    if (cluster === TRUSTED) {
      attempts.set(submission, attempt);
      tasks.delete(submission);
      return;
    }
    const place = `${submission}/${attempt}/${entry.session}/${cluster}`;
    // An honest leader may legitimately make the same choice later.
    wrong.delete(place);
    if (entry.session !== session || isUnsure) return;
    const isBusy = [...tasks].some(([id, other]) => other === cluster && id !== submission);
    if ((isBusy && idleBeside(entry) !== undefined) || !led.has(cluster)) {
      wrong.add(place);
      return;
    }
    isUnsure ||= isFavouring && led.size > 1;
    attempts.set(submission, attempt);
    tasks.set(submission, cluster);
    tried.set(submission, (tried.get(submission) ?? new Set()).add(cluster));
  };
  const look = (block: Block, signer: NodeId): void => {
    const node = contest.nodeOf.get(signer);
    const isFavouring = node !== undefined && contest.scenario.liars[node] === "favouring";
    for (const entry of block.entries) {
      if (entry.type !== "term" || entry.certificate.session === session) continue;
      session = entry.certificate.session;
      led.clear();
      tasks.clear();
      tried.clear();
      isUnsure = false;
    }
    // A block is built from the log that precedes it.
    for (const entry of block.entries) if (entry.type === "assignment") assigned(entry, isFavouring);
    for (const entry of block.entries) if (entry.type === "cluster-leader") led.add(entry.certificate.cluster ?? -1);
    for (const id of tasks.keys()) if (model.submissions.get(id)?.settled !== "no") tasks.delete(id);
  };
  return {
    name: NAME,
    committed({ block, message }) {
      look(block, message.signer);
    },
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      if (notice.type === "excluded" || notice.type === "quarantined") suspended.add(notice.node);
      if (notice.type !== "assigned") return;
      const { submission, attempt, cluster } = notice;
      if (!wrong.has(`${submission}/${attempt}/${session}/${cluster}`)) return;
      throw new Violation(
        NAME,
        `node ${host.index} believes that cluster ${cluster} was next, and another one had nothing to do`,
      );
    },
  };
};
