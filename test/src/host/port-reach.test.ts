/** Nodes on one port, of which one contest has a reverse proxy for nodes. */
import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import { connectionNameOf, recoveryNameOf } from "../../../src/node/network/connection-name.ts";
import { SharedPorts } from "../../../src/node/network/index.ts";
import { loadGuests } from "../../../src/servers/guests/index.ts";
import { eventually } from "../../support/eventually.ts";
import { answers, THROUGH_PROXY } from "../node/network/openings.ts";
import { contestIn, LOCAL, startRun } from "../inputs/running.ts";
import { openWorld } from "../../support/world/index.ts";

/** Nothing listens there. The tests set the headers of a proxy themselves. */
const PROXY_PORT = 8443;

test("port reach: a round has a proxy for nodes: a later round inherits it, and a lesson does not", async (t) => {
  const { directory } = await openWorld(t);
  const ports = new SharedPorts();
  const start = async (name, yaml, flags, options) => {
    const contest = await contestIn(path.join(directory, name));
    await appendFile(path.join(contest, "contest.yaml"), yaml);
    return await startRun("sage", path.join(directory, "data"), { ...LOCAL, ...flags }, { contest, ports, ...options });
  };
  const port = 4002;
  const proxy = { websocket: `127.0.0.1:${port}`, websocketUrl: `ws://127.0.0.1:${PROXY_PORT}` };
  await using round = await start("round", "", proxy);
  await using later = await start("later", "", {});
  await using lesson = await start("lesson", "duration: 1h\nhide_scoreboard: true\n", {});
  await using fromPage = await start("page", "", {}, { startsInRoom: true });

  const reached = async (headers) =>
    await Promise.all(
      [round, later, lesson, fromPage].map(({ run }) => answers(port, connectionNameOf(run.node.contest), headers)),
    );
  assert.deepEqual(await reached({}), [true, true, true, true]);
  assert.deepEqual(await reached(THROUGH_PROXY), [true, true, false, false]);
  assert.equal(await answers(port, "/noise", THROUGH_PROXY), false);
  await eventually("the teacher is told", () => /A node came from another/.test(lesson.run.node.load.warnings.join()));

  const { recoverySecret } = round.run.node.organized;
  const recoveryName = recoveryNameOf(publicIdOf(recoveryKeyFor(recoverySecret, "sign")));
  assert.equal(await answers(port, recoveryName, THROUGH_PROXY), true);
});

test("port reach: a round announces two addresses: a lesson inherits only the private one", async (t) => {
  const [{ directory }, ports] = [await openWorld(t), new SharedPorts()];
  const start = async (name, yaml, flags) => {
    const contest = await contestIn(path.join(directory, name));
    await appendFile(path.join(contest, "contest.yaml"), yaml);
    return await startRun("sage", path.join(directory, "data"), { ...LOCAL, ...flags }, { contest, ports });
  };
  const [inRoom, outside] = ["/ip4/192.168.1.5/tcp/9000", "/ip4/198.51.100.7/tcp/9000"];
  await using round = await start("round", "", { announce: `${outside},${inRoom}` });
  await using lesson = await start("lesson", "duration: 1h\nhide_scoreboard: true\n", {});
  assert.deepEqual(round.run.node.settings.announce, [outside, inRoom]);
  assert.deepEqual(lesson.run.node.settings.announce, [inRoom]);
});

test("port reach: a round from the page of a command with --guests-url: the proxy does not open it", async (t) => {
  const { directory } = await openWorld(t);
  const flags = { ...LOCAL, web: "0", guests: "127.0.0.1:0", guestsUrl: `http://127.0.0.1:${PROXY_PORT}` };
  const contest = await contestIn(directory);
  for (const startsInRoom of [true, false]) {
    await using round = await startRun("sage", path.join(directory, `${startsInRoom}`), flags, {
      contest,
      startsInRoom,
    });
    const { addresses } = await round.call("guests");
    assert.equal(addresses.includes(flags.guestsUrl), !startsInRoom);
    assert.equal((await loadGuests(round.run.directory)).isPublic, !startsInRoom);
  }
});
