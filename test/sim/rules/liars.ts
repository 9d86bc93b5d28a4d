/** Helpers for scripted contests in which nodes sign false results. */
import { claimOf, truthOf, wrongVerdict } from "../../../sim/index.ts";

export const range = (from, to) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
export const wait = (s, seconds) => s.world.runUntil(s.world.now + seconds * 1e6);
export const verdictOf = (s, id, node = 1) => s.ledger(node).submissions.get(id).verdict?.statement.verdict;

const opposite = (request) => claimOf(request, wrongVerdict(truthOf(request)), "plot");

/** From now on these nodes report `resultOf(request)`. Returns the function that makes them honest again. */
export function lie(s, nodes, resultOf = opposite) {
  const before = nodes.map((node) => [s.world.hosts[node], s.world.hosts[node].evaluator]);
  for (const [host, honest] of before)
    host.evaluator = { ...honest, outcome: (request) => ({ ...honest.outcome(request), result: resultOf(request) }) };
  return () => before.forEach(([host, honest]) => (host.evaluator = honest));
}

/** The list to which the node's requests for idle runs are added. */
export function rerunsAt(s, node) {
  const requests = [];
  s.world.observers.push({
    stepped(host, _event, effects) {
      for (const { type, request } of host.index === node ? effects : [])
        if (type === "evaluate" && request.task.endsWith("/rerun")) requests.push(request);
    },
  });
  return requests;
}

/** Returns "ordered", or the code of the refusal. */
export function finalize(s, options = {}) {
  const replies = s.command(0, { type: "order", wish: { type: "finalize", ...options }, force: true });
  wait(s, 1);
  return replies.at(-1).code ?? replies.at(-1).type;
}
