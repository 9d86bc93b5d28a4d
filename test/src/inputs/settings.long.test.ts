/** No setting stops a node for good: it starts or says why not, and afterwards it starts without being told again. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { GUEST_SERVING_OPERATIONS, HELPER_OPERATIONS } from "../../../src/api/operations/serving.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";
import { SETTINGS } from "../../../src/node/config/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { sized, thinned } from "../../support/forms.ts";
import { fc } from "../../support/properties.ts";
import { confineToLoopback } from "./loopback.ts";
import { contestIn, LOCAL, startRun } from "./running.ts";
import { arbitraryOf, carelessTexts, describeInput, isRefusal, PASTES } from "./values.ts";

const VALUES = sized(1, 1_000);
/** These would ask the router, call out on the network, hold the machine awake, or start a real sandbox. */
const NOT_CONFINED = ["internet", "nearby", "keepAwake", "sandbox", "evaluator"];

const pasted = (...texts) => texts.flatMap((text) => PASTES.map((paste) => paste(text)));
const NUMBERS = pasted("0", "1", "0.001", "1024", "99999999").concat("none", "auto", "never", "1e-9");

/** Every address is on this machine. `port` belongs to the test, so it is taken. */
function candidatesOf(folder, port) {
  const multiaddrs = (at) => [
    ...pasted(`/ip4/127.0.0.1/tcp/${at}`),
    ...["x", "/ws", "/tls", "/p2p/x", `/ws/http-path/${"a".repeat(300)}`].map(
      (end) => `/ip4/127.0.0.1/tcp/${at}${end}`,
    ),
    "/ip4/127.0.0.1/tcp/70000",
    `/ip4/127.0.0.256/tcp/${at}`,
    `/ip6/127.0.0.1/tcp/${at}`,
    Array.from({ length: 40 }, () => `/ip4/127.0.0.1/tcp/${at}`).join(),
  ];
  const places = pasted("127.0.0.1:0").concat(`127.0.0.1:${port}`, "[::1%lo]:0", "off");
  const ends = ["/a b", "/zoë", "/%", "?a", "#a", ...[150, 178, 300].map((length) => `/${"a".repeat(length)}`)];
  const urls = pasted(`http://127.0.0.1:${port}`).concat("", ...ends.map((end) => `http://127.0.0.1:${port}${end}`));
  const files = ["missing", "a/b/c", "", "contest/contest.yaml", "a".repeat(300)].map((file) =>
    path.join(folder, file),
  );
  return {
    listen: [...multiaddrs(0), `/ip4/127.0.0.1/tcp/${port}`, "none"],
    announce: [...multiaddrs(port), ...pasted(`127.0.0.1:${port}`)],
    websocket: places,
    websocketUrl: urls,
    relay: ["auto", "always", "never"],
    relayLimit: NUMBERS,
    stun: pasted(`127.0.0.1:${port}`),
    name: carelessTexts(60),
    region: carelessTexts(32),
    unofficial: ["on"],
    division: carelessTexts(32),
    logLevel: ["trace", "silent"],
    cacheMib: NUMBERS,
    slots: NUMBERS,
    priority: ["auto", "normal"],
    unloadAfter: NUMBERS,
    closeAfter: NUMBERS,
    warmUp: ["on", "off"],
    web: ["0"],
    api: places,
    guests: places,
    guestsUrl: urls,
    trustedProxies: pasted("127.0.0.1", "10.0.0.0/8", "none").concat("", "::/0"),
    juryPort: ["0"],
    juryUrl: urls,
    guestsRun: ["host"],
    tlsCert: files,
    tlsKey: files,
    judgeSecretFile: files,
    standbySecretFile: files,
    smtpFile: files,
    lowBattery: NUMBERS,
    template: files,
    directoryUrl: urls,
    editorPorts: pasted(`${port}`).concat(""),
  };
}

/** What a setting needs beside it to have any effect. */
const COMPANIONS = {
  websocketUrl: { websocket: "127.0.0.1:0" },
  guestsUrl: { guests: "127.0.0.1:0" },
  trustedProxies: { guests: "127.0.0.1:0" },
  tlsCert: { guests: "127.0.0.1:0" },
  tlsKey: { guests: "127.0.0.1:0" },
};

const isSentToOthers = ([key]) => ["name", "region", "division", "announce", "guestsUrl"].includes(key);

/** One text for each different value that the setting accepts. */
function acceptedTexts(key, candidates) {
  const accepted = candidates.filter((text) => SETTINGS[key].read(text) !== undefined);
  return [...new Map(accepted.map((text) => [JSON.stringify(SETTINGS[key].read(text)), text])).values()];
}

test("inputs: every setting has values to try", () => {
  assert.deepEqual([...Object.keys(candidatesOf("", 1)), ...NOT_CONFINED].sort(), Object.keys(SETTINGS).sort());
});

for (const command of ["sage", "join"])
  test(`inputs: dikast ${command} with each setting: it starts or refuses, and starts again without it`, async (t) => {
    const folder = await temporaryDirectory(t);
    const [port, contest] = [await confineToLoopback(t), await contestIn(folder)];
    await using sage = await startRun("sage", path.join(folder, "sage"), LOCAL, { contest });
    const given = command === "sage" ? { contest } : { invite: sage.invite };
    let count = 0;

    async function startAndStop(directory, flags) {
      await using node = await startRun(command, directory, flags, given);
      const { state } = node.run.node;
      const isAnswered = () => state.joining.admission !== null || node.run.isEnding || /rejected/.test(node.output());
      if (command === "join") await eventually("the sage answers", isAnswered);
    }

    const faults = [];
    for (const [key, candidates] of thinned(Object.entries(candidatesOf(folder, port)), 5, isSentToOthers)) {
      const texts = acceptedTexts(key, candidates);
      const size = Math.min(VALUES, texts.length);
      const [drawn] = fc.sample(fc.subarray(texts, { minLength: size, maxLength: size }), {
        seed: fc.readConfigureGlobal().seed + count,
        numRuns: 1,
      });
      for (const text of drawn) {
        const directory = path.join(folder, `node-${count++}`);
        const note = (step) => (error) =>
          void faults.push(`${step} ${key} ${describeInput(text)}: ${error.code} ${error.message.slice(0, 200)}`);
        const flags = { ...LOCAL, ...COMPANIONS[key], [key]: text };
        await startAndStop(directory, flags).catch((error) => isRefusal(error) || note("with")(error));
        await startAndStop(directory, LOCAL).catch(
          (error) => error.code === "DIKAST_REJECTED_NAME_TAKEN" || note("after")(error),
        );
      }
    }
    assert.ok(faults.length === 0, `${count} tried\n${faults.join("\n")}`);
  });

const OF_SAGE = ["serve-guests", "invite-helper", "dismiss-helper", "connect", "post-to-forum", "open-in-editor"];
/** Only a contestant's node gets past the first check of these. */
const OF_MEMBER = ["ask", "print", "submit", "dispute"];

test("inputs: the operations that need servers or a member: the node answers or refuses, and restarts", async (t) => {
  const folder = await temporaryDirectory(t);
  const [port, contest] = [await confineToLoopback(t), await contestIn(folder)];
  const flags = { ...LOCAL, web: "0", guests: "127.0.0.1:0", editorPorts: `${port}` };
  const contracts = { ...OPERATIONS, ...GUEST_SERVING_OPERATIONS, ...HELPER_OPERATIONS };
  const { announce, guestsUrl } = candidatesOf(folder, port);
  // These names are refused, and `confineToLoopback` would stop a look-up if they were not.
  const addresses = [...announce, ...guestsUrl, "https://code_club.localhost", `https://${"a.".repeat(125)}localhost`];
  const submissions = ["0".repeat(64)];
  const meaningful = { problem: ["A"], filename: ["a.cpp"], submission: submissions };
  const only = {
    publicAddress: addresses,
    address: addresses,
    url: addresses,
    isElsewhere: [false],
    place: ["machine"],
  };
  const world = {
    meaningful: (field) => meaningful[field] ?? [],
    confined: (field) => only[field] && fc.constantFrom(...only[field]),
  };

  const faults = [];
  async function sendAll(node, names) {
    for (const name of names) {
      const schema = contracts[name].request;
      const numRuns = sized(4, 40) * (name === "serve-guests" ? 10 : 1);
      for (const request of fc.sample(arbitraryOf(schema, world), numRuns).filter((drawn) => v.is(schema, drawn))) {
        const what = `${name} ${describeInput(request)}`;
        const signal = AbortSignal.timeout(500);
        await node.call(name, request, signal).catch((error) => {
          if (!isRefusal(error) && !signal.aborted) faults.push(`${what}: ${error.stack}`);
        });
        assert.ok(!node.run.isEnding, `the node stopped after ${what}`);
      }
    }
  }

  {
    await using sage = await startRun("sage", path.join(folder, "sage"), flags, { contest });
    await using member = await startRun("join", path.join(folder, "member"), LOCAL, { invite: sage.invite });
    await eventually("the member is admitted", () => member.run.node.state.joining.admission !== null);
    await eventually(
      "the contest opens",
      async () =>
        await sage
          .call("open-contest", { inMs: 0 })
          .then(Boolean, (error) => assert.equal(error.code, "DIKAST_OPENING")),
    );
    await eventually("the problem opens", () => member.run.node.problems()[0]?.state === "open");
    const program = { problem: "A", language: "cpp", filename: "a.cpp", source: btoa("int main() {}") };
    submissions.push((await member.call("submit", program)).submission);
    await sendAll(member, OF_MEMBER);
    await sendAll(sage, OF_SAGE);
  }
  await using sage = await startRun("sage", path.join(folder, "sage"), flags, { contest });
  await using member = await startRun("join", path.join(folder, "member"), LOCAL);
  for (const node of [sage, member]) assert.equal((await node.call("status")).status.name, "Round");
  assert.ok(faults.length === 0, faults.join("\n"));
});

test("inputs: an earlier release has stored settings that fail: each is named, and the rest stay", async (t) => {
  const folder = await temporaryDirectory(t);
  const [port, contest, directory] = [await confineToLoopback(t), await contestIn(folder), path.join(folder, "sage")];
  await (await startRun("sage", directory, LOCAL, { contest }))[Symbol.asyncDispose]();
  const failing = {
    announce: [`/ip4/127.0.0.1/tcp/${port}.`],
    guests: { address: "::1%lo", port: 0 },
    slots: "many",
    stun: [7],
  };
  const stored = { ...failing, tlsCert: path.join(folder, "gone.pem"), region: "north" };
  await writeFile(path.join(directory, "resume.json"), JSON.stringify(stored));

  await using sage = await startRun("sage", directory, LOCAL, { contest });
  const named = Array.from(sage.output().matchAll(/^warning: ignored the saved (?:--)?(\w+)/gm), ([, name]) => name);
  assert.deepEqual(named, ["announce", "stun", "slots", "guests", "certificate"]);
  const { ignoredSettings } = await sage.call("machines");
  assert.deepEqual(ignoredSettings, sage.output().match(/(?<=^warning: )ignored the saved .*/gm));
  assert.equal(sage.run.plan.settings.region, "north");
});

test("inputs: a start fails because its port is taken: the next start has the settings from before", async (t) => {
  const folder = await temporaryDirectory(t);
  const [port, contest, directory] = [await confineToLoopback(t), await contestIn(folder), path.join(folder, "sage")];
  await (await startRun("sage", directory, { ...LOCAL, region: "north" }, { contest }))[Symbol.asyncDispose]();
  const failing = { ...LOCAL, region: "south", api: `127.0.0.1:${port}` };
  await assert.rejects(startRun("sage", directory, failing, { contest }), { code: "DIKAST_PORT_TAKEN" });

  await using sage = await startRun("sage", directory, LOCAL, { contest });
  assert.partialDeepStrictEqual(sage.run.plan.settings, { region: "north", api: "off" });
});
