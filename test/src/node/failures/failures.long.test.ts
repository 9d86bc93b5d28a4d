/**
 * Real processes, real libp2p: the central leader is killed, another one is stopped, and at last everybody is killed at
 * once and comes back in another order. Nothing with a receipt is lost (protocol.md §8).
 */
import { test } from "node:test";
import { hasVerdicts, leaderAt, openPeers, submit } from "./peers.ts";

const NAMES = ["Ada", "Bob", "Cyd", "Dan", "Eve"];

test("real processes: leader killed, leader stopped, everybody killed at once: the contest continues, nothing is lost", async (t) => {
  const { sage, nodes } = await openPeers(t, NAMES);
  const without = (...left) => nodes.filter((node) => !left.includes(node));
  await submit(nodes[0], "AC");
  await hasVerdicts(nodes[1], 1);

  const first = await leaderAt(nodes[0], nodes);
  const [witness] = without(first);
  await first.kill();
  await leaderAt(witness, without(first));
  await submit(witness, "WA");
  await hasVerdicts(witness, 2);
  await first.start(["join"]);

  const second = await leaderAt(witness, nodes);
  const [third] = without(first, second);
  second.signal("SIGSTOP");
  await leaderAt(third, without(second));
  second.signal("SIGCONT");
  await submit(third, "AC");
  await hasVerdicts(second, 3);

  // All at once, with a submission on its way; back in another order, the sage last.
  await submit(second, "CE");
  await Promise.all([sage, ...nodes].map((machine) => machine.kill()));
  await Promise.all([...nodes.toReversed().map((node) => node.start(["join"])), sage.start(["sage"])]);
  for (const node of nodes) await hasVerdicts(node, 4);
});
