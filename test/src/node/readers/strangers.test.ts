/** Nodes in a world: what a node gets that knows only a contest's id. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { askForSolutions } from "../../../../src/node/runtime/solution-exchange.ts";
import { askAround } from "../../../../src/node/sages/index.ts";
import { saveMembership } from "../../../../src/node/config/index.ts";
import { startContest } from "../secrecy/contest.ts";
import { openWorld } from "../../../support/world/index.ts";
import { multiaddr } from "@multiformats/multiaddr";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { decodePacket, PACKET_BYTES_MAX } from "../../../../sessions/sending/index.ts";
import { fetchEscrow } from "../../../../src/node/escrow/index.ts";
import { topicOf } from "../../../../src/node/network/connection-name.ts";
import { framesOf } from "../../../../src/node/network/frames.ts";
import { createHost } from "../../../../src/node/network/host.ts";
import { PACKET_PROTOCOL } from "../../../../src/node/network/outgoing-streams.ts";
import { libp2pPrivateKey } from "../../../../src/node/network/private-key.ts";

const EXAM = "exam: true\nevaluators: organizers\n";

test("strangers: a contest with a token publishes its solutions: only those who may read it get them", async (t) => {
  await openWorld(t);
  const editorial = { "contest/a/solution/solution.en.md": "Use the plus sign.\n" };
  const contest = await startContest(t, "registration: token\nevaluators: organizers\n", 1, editorial);
  const [sage, member] = ["sage", "p1"].map((name) => contest.network.node(name));
  const source = `${contest.root}/contest`;
  await saveMembership(sage.settings.dataDirectory, {
    role: "sage",
    contest: sage.contest,
    sages: [],
    token: null,
    source,
  });
  await contest.open();
  await contest.end();
  await contest.api("sage").ask("publish-solutions", {});
  await contest.api("sage").ask("order", { wish: { type: "finalize" }, force: true });
  await contest.until("a member gets them", async () => {
    await member.solutions.askForDecision();
    return (await member.solutions.materials("a"))?.length > 0;
  });

  const peers = [{ id: sage.id, addresses: sage.addresses() }];
  const search = { contest: sage.contest, secretKey: randomBytes(32), peers, signal: AbortSignal.timeout(60_000) };
  const reply = await askAround(search, async (_connection, peer, host) => ({
    files: await askForSolutions(host, peer, { contest: sage.contest, ask: "materials", of: "a" }),
  }));
  assert.deepEqual(reply, { files: undefined });
});

test("strangers: an exam with open registration has a class list: another node neither joins nor watches", async (t) => {
  await openWorld(t);
  const { network, received, api, until } = await startContest(t, EXAM, 1);
  await api("sage").ask("roster-add", { name: "Ada", username: "ada", password: "secret of ada" });
  await network.startParticipant("joiner");
  await network.startOther("watcher", "observer");
  const [joiner, watcher, early] = ["joiner", "watcher", "p1"].map((name) => network.node(name));
  const kindsAt = (name) => (received.get(name) ?? []).map(({ kind }) => kind);
  await until("the joiner has its answer", () => /welcome|rejected/.test(kindsAt("joiner").join()));
  assert.equal(joiner.state.admission, null);

  await api("sage").ask("open-contest", {});
  await until("the node that joined before the list follows the log", () => early.status().blocks > 0);
  const { attempt } = watcher.state.joining;
  await until("the watcher has asked again", () => watcher.state.live || watcher.state.joining.attempt >= attempt + 2);
  const leaked = [...kindsAt("joiner"), ...kindsAt("watcher")].filter((kind) =>
    /roster|committed|log-range/.test(kind),
  );
  assert.deepEqual(leaked, []);
  assert.match(watcher.connectivity().trouble, /only those who take this exam/);
});

test("strangers: an exam with a token has a class list: the token does not admit another node", async (t) => {
  await openWorld(t);
  const { network, received, api, until } = await startContest(t, `${EXAM}registration: token\n`, 1);
  await api("sage").ask("roster-add", { name: "Ada", username: "ada", password: "secret of ada" });
  await network.startParticipant("joiner");
  await until("it has its answer", () => received.get("joiner")?.some(({ kind }) => /welcome|rejected/.test(kind)));
  assert.equal(network.node("joiner").state.admission, null);
});

test("strangers: a connection from the room without the link learns nothing that names a private contest", async (t) => {
  await openWorld(t);
  const { network, api, until } = await startContest(t, "registration: token\n", 1);
  const sage = network.node("sage");
  const host = await createHost({
    privateKey: libp2pPrivateKey(randomBytes(32)),
    listen: [],
    topic: topicOf(sage.contest),
  });
  const kinds = new Set();
  await host.handle(PACKET_PROTOCOL, async (stream) => {
    const frames = framesOf(stream, { maxDataLength: PACKET_BYTES_MAX });
    for (let packet; (packet = await frames.read().catch(() => undefined)); )
      for (const { message, outline } of decodePacket(packet.subarray()))
        kinds.add((outline?.message ?? message)?.kind);
  });
  await host.start();
  t.after(async () => await host.stop());
  const connection = await host.dial(multiaddr(sage.addresses()[0]));
  const { gossip } = host.services;
  await until("the sage names its topic", () => gossip.getSubscribers(topicOf(sage.contest)).length > 0);
  assert.ok(!topicOf(sage.contest).includes(sage.contest.slice(0, 16)));
  gossip.subscribe(topicOf(sage.contest));

  await api("sage").ask("open-contest", {});
  await until("the log has begun", () => network.node("p1").status().blocks > 0);
  assert.equal(await fetchEscrow(connection, hashOfText("a guess")), undefined);
  assert.notEqual(await fetchEscrow(connection, sage.contest), undefined);
  assert.deepEqual([...kinds].filter(Boolean), []);
});
