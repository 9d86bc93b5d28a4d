/** A scripted contest with the real timing, in which nodes get SIGTERM. */
import { begin } from "../forks/script.ts";

export const range = (from, count) => Array.from({ length: count }, (_, index) => from + index);

/** One contestant, and judges from node 2 on that join with the judges' invite. */
export function fleet(judges, joinsMs = (_judge) => 1) {
  const lateJoiners = Object.fromEntries(range(0, judges).map((judge) => [2 + judge, joinsMs(judge)]));
  return { participants: 1, jurors: judges, invitesJudges: true, evaluators: "organizers", lateJoiners };
}

export function stoppable(options) {
  const s = begin({ timing: {}, reruns: "none", ...options });
  const now = () => s.world.now / 1e6;
  return {
    ...s,
    wait: (seconds) => s.until(now() + seconds),
    /** The list fills as the nodes exit. */
    stop(nodes) {
      const [since, exits] = [now(), []];
      for (const node of nodes)
        s.world.command(node, { type: "hand-over" }, ({ outcome }) => {
          exits.push({ node, outcome, seconds: now() - since });
          s.world.after(1, () => s.world.crash(node));
        });
      return exits;
    },
    /** Returns a function that gives the seconds until the submitter had its verdict. */
    timed(node, costMs = 50) {
      const { now: since } = s.state(node);
      const id = s.submit(node, "AC", costMs);
      return () => ((s.ledger(node).submissions.get(id)?.verdict?.at ?? Number.POSITIVE_INFINITY) - since) / 1000;
    },
  };
}
