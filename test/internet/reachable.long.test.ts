/** Machines that others can dial find each other, and need no sage once the contest runs. */
import { test } from "node:test";
import { repeats, sized } from "../support/forms.ts";
import { all, Contest, missing, until } from "./contest.ts";
import type { Internet, Machine } from "./internet.ts";

const skip = missing();

const SETUPS: Readonly<Record<string, (internet: Internet, name: string) => Machine>> = {
  "all public": (internet, name) => internet.public(name),
  "all behind 1:1 NAT": (internet, name) => internet.cloud(name),
  "IPv6 only": (internet, name) => internet.public(name, ["ipv6"]),
};

for (const [setup, machine] of Object.entries(SETUPS)) {
  test(`internet: ${setup}: direct TCP connections, and verdicts before and after the sage dies`, {
    // The mix below has each of these machines.
    skip: repeats("test/internet/reachable.long.test.ts").skip || skip,
  }, async (t) => {
    const contest = new Contest(t);
    const host = machine(contest.internet, "sage");
    // A sage behind 1:1 NAT cannot learn its address before a peer has connected.
    const sage = await contest.sage(
      host,
      setup.includes("NAT") ? ["--port", "9000", "--announce", `${host.ip}:9000`] : [],
    );
    const nodes = await contest.join(["a", "b", "c"].map((name) => machine(contest.internet, name)));
    await contest.open(sage, nodes);
    await nodes[0]?.getsAccepted();
    const isTcp = async (node: (typeof nodes)[number]): Promise<boolean> =>
      (await node.pathsTo(nodes)).every((path) => path?.type === "direct" && path.transport === "tcp");
    await until("all are connected by TCP", async () => await all(nodes, isTcp), 30_000);
    await sage.kill();
    await nodes[1]?.getsAccepted();
  });
}

test("internet: a mix with homes: verdicts before and after the sage dies", {
  skip,
}, async (t) => {
  const contest = new Contest(t, sized("fake", "wasm"));
  const { internet } = contest;
  const sage = await contest.sage(internet.public("sage"));
  const machines = [
    internet.home("home", "symmetric"),
    internet.public("v6", ["ipv6"]),
    internet.cloud("cloud"),
    internet.public("pub"),
  ];
  const nodes = await contest.join(machines);
  await contest.open(sage, nodes);
  await nodes[0]?.getsAccepted();
  await sage.kill();
  // The machine without IPv4 reaches the home and the cloud through the one that has both.
  await Promise.all(nodes.slice(0, 2).map(async (node) => await node.getsAccepted()));
  await until(
    "all are connected",
    async () => await all(nodes, async (node) => (await node.pathsTo(nodes)).every(Boolean)),
  );
});
