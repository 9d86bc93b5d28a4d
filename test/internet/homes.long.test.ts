/** Machines behind home routers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask } from "../../bin/support/api.ts";
import { start } from "../support/command.ts";
import { within } from "../support/eventually.ts";
import { repeats, sized } from "../support/forms.ts";
import { all, Contest, missing, type Node, until } from "./contest.ts";

const skip = missing();

async function directShare(nodes: readonly Node[]): Promise<number> {
  const paths = (await Promise.all(nodes.map(async (node) => await node.pathsTo(nodes)))).flat();
  return paths.filter((path) => path?.type === "direct").length / paths.length;
}

test("internet: many homes: connect directly, and carry on for two sessions after the sage dies", {
  skip,
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const sage = await contest.sage(internet.public("sage"), ["--session-length", "15"]);
  const homes = Array.from({ length: sized(6, 9) }, (_, at) => internet.home(`h${at}`));
  // Two homes meet only after the sage has gone, so their neighbours must introduce them, without any STUN server.
  internet.filter(homes[0]!, `ip daddr ${homes[1]!.ip} drop`, `ip saddr ${homes[1]!.ip} drop`);
  const nodes = await contest.join(homes);
  const tookMs = await until("90 % of all pairs are direct", async () => (await directShare(nodes)) >= 0.9);
  t.diagnostic(`90 % direct ${tookMs} ms after the last node started`);
  await contest.open(sage, nodes);
  await nodes[0]!.getsAccepted();
  // A node names a neighbour as a relay beside the sage, and its caller picks one at random.
  const [path] = await nodes[0]!.pathsTo([nodes[1]!]);
  assert.equal(path?.type, "relayed");

  await sage.kill();
  internet.filter(homes[0]!);
  const last = (await nodes[0]!.status()).session ?? 0;
  for (const later of [1, 2]) {
    await until(`session ${last + later}`, async () => ((await nodes[later]!.status()).session ?? 0) >= last + later);
    await nodes[later]!.getsAccepted();
  }
  await until("the two are direct as well", async () => (await directShare(nodes)) === 1);
});

/** Makes the native library fail to load, as it does on a platform without a prebuilt one. */
const WITHOUT_LIBRARY = `--import data:text/javascript,${encodeURIComponent(
  `process.getBuiltinModule("node:module").registerHooks({ resolve: (name, context, next) =>
    next(name === "node-datachannel" ? "not-installed" : name, context) });`,
)}`;

test("internet: a symmetric NAT, and a node that cannot punch: get verdicts after the sage dies", {
  skip:
    repeats(
      "test/internet/reachable.long.test.ts",
      "test/src/node/network/relay.test.ts",
      "test/bin/native-code.long.test.ts",
    ).skip || skip,
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const sage = await contest.sage(internet.public("sage"));
  const nodes = await contest.join([internet.home("sym", "symmetric"), internet.public("pub"), internet.home("h1")]);
  const [plain] = (await contest.join([internet.home("h2")], [], { NODE_OPTIONS: WITHOUT_LIBRARY })) as [Node];
  const [symmetric, reachable, home] = nodes as [Node, Node, Node];
  await contest.open(sage, [...nodes, plain]);
  await symmetric.getsAccepted();
  const holdsBoth = async (): Promise<boolean> =>
    (await ask({ dataDir: symmetric.dataDir }, { type: "connections" })).network?.relays.join() ===
    `${reachable.id},${sage.id}`;
  await until("it holds both relays", holdsBoth);
  const doctor = start(["doctor", "--data-dir", plain.dataDir], { NODE_OPTIONS: WITHOUT_LIBRARY });
  assert.match((await doctor.ended).stdout, /transports +hole punching is not available/);

  await sage.kill();
  await Promise.all([symmetric.getsAccepted(), plain.getsAccepted()]);
  const through = { type: "relayed", relay: reachable.id };
  await until("it reaches the homes", async () => (await symmetric.pathsTo([home, plain])).every(Boolean));
  assert.deepEqual(await symmetric.pathsTo([home, plain]), [through, through]);
});

test("internet: an address changes during the contest: the node is back within 15 s", { skip }, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const sage = await contest.sage(internet.public("sage"));
  const nodes = await contest.join(["a", "b", "c"].map((name) => internet.home(name)));
  const [moved, ...others] = nodes as [Node, ...Node[]];
  await contest.open(sage, nodes);
  const changes = {
    "the router's": () => internet.renumber(moved.machine),
    "the machine's": () => internet.move(moved.machine, "192.168.1.77"),
  };
  for (const [whose, change] of Object.entries(changes)) {
    await until("all are direct", async () => await all(nodes, async (node) => await node.isDirectTo(nodes)));
    const startedMs = Date.now();
    change();
    await moved.getsAccepted();
    await others[0]!.getsAccepted();
    const tookMs = Date.now() - startedMs;
    t.diagnostic(`two verdicts ${tookMs} ms after ${whose} address changed`);
    assert.ok(tookMs <= 15_000, `${whose} address: ${tookMs} ms`);
  }
  const isAtNewAddress = async (node: Node): Promise<boolean> =>
    JSON.stringify(await node.pathsTo([moved])).includes(`"${moved.machine.ip}:`);
  await until("the others are direct to the new address", async () => await all(others, isAtNewAddress));

  // The native library's threads must not keep a stopped node alive.
  await moved.command("stop");
  assert.equal((await within("the node exits", moved.running.ended, 20_000)).code, 0);
});

test("internet: a standby at home: both sages say what other networks could not reach", { skip }, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const sage = await contest.sage(internet.public("sage"), ["--guests"]);
  const { invite } = await ask({ dataDir: sage.dataDir }, { type: "standby-invite" });
  const standby = contest.launch(internet.home("standby"), ["join", invite, "--guests"]);
  await until("the standby runs", () => standby.notices("ready").length > 0);
  const bothSay = (cause) =>
    all([sage, standby], async ({ dataDir }) => (await ask({ dataDir }, { type: "standbys" })).risk?.cause === cause);
  await until("only the sage can be dialled", () => bothSay("address"));
  await contest.join([internet.public("pub")]);
  // Distant guests reach the standby over their channels, so it needs no public address for them.
  await until("either machine can be lost", () => bothSay(undefined));
});
