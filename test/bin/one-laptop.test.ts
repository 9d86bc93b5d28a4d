/** A contest that starts with one machine and a guest. Other machines join later. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { Browser } from "../../bench/guests/browser.ts";
import { connectApi } from "../../src/api/client/index.ts";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { run } from "../support/in-process.ts";
import { publicYaml } from "../support/public-settings.ts";
import { PACKAGE, writeTree } from "../support/trees.ts";
import { sized } from "../support/forms.ts";
import { openWorld } from "../support/world/index.ts";

const ENVIRONMENT = {
  DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
  DIKAST_GUESTS: "127.0.0.1:0",
  DIKAST_WEB: "off",
  DIKAST_SANDBOX: "fake",
};
const LONG_MS = 90_000;
/** Guests may submit once every two seconds. */
const PAUSE_MS = 2000;

// In test/src/node/secrecy/organizing.test.ts, an invited machine judges a secret contest.
for (const [evaluators, helpers] of sized(
  [["all", 3]],
  [
    ["all", 3],
    ["organizers", 1],
  ],
))
  test(`one laptop: evaluators: ${evaluators}: it judges alone, and machines that join later help`, async (t) => {
    const { directory } = await openWorld(t);
    const files = Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]);
    const settings = `registration: token\nevaluators: ${evaluators}\nsession_length: 6s\n`;
    const contest = await writeTree(path.join(directory, "contest"), {
      ...Object.fromEntries(files),
      "contest.yaml": publicYaml(settings),
    });
    const stops = [];
    t.after(async () => await Promise.all(stops.toReversed().map(async (stop) => await stop())));
    const node = async (name: string, ...args: readonly string[]) => {
      const running = start([...args, "--json", "--slots", "1", "--data-dir", path.join(directory, name)], ENVIRONMENT);
      return await lineOf(running, "ready", LONG_MS);
    };
    const sage = await node("sage", "sage", "--contest", contest, "--lead", "1");
    const [address, token] = sage.guests[0].split("/#token=");
    const ada = await Browser.join(address, "Ada", token, false);
    stops.push(() => ada.leave());
    assert.equal((await run("contest", "start", "--data-dir", path.join(directory, "sage"))).code, 0);
    await eventually("she has the statement", () => ada.statementAt > 0, LONG_MS);
    const api = await connectApi(path.join(directory, "sage"));
    stops.push(() => api.close());
    /** Two at once, so that a single judge is busy. */
    const signersOfTwo = async () => {
      const verdicts = [];
      for (let count = 0; count < 2; count += 1) {
        await ada.submit(`# @FAKE@ delay ${2 * PAUSE_MS}\n# @FAKE@ print hello\n# ${ada.submitted.length}\n`);
        verdicts.push(ada.verdictOfLast());
      }
      for (const { verdict } of await Promise.all(verdicts)) assert.equal(verdict, "AC");
      const proofs = ada.submitted.slice(-2).map(async (submission) => await api.call("proof", { submission }));
      return (await Promise.all(proofs)).flatMap(({ proof }) => proof.certificate.signers);
    };
    assert.deepEqual(await signersOfTwo(), [sage.node, sage.node]);

    const invite = evaluators === "organizers" ? (await api.call("judges", {})).invite : sage.invite;
    for (let count = 0; count < helpers; count += 1) {
      const helper = await node(`helper ${count}`, "join", invite, "--role", "juror");
      assert.doesNotMatch(helper.guests[0], /judge-/, "the judges' token is not in the guests' link");
    }
    await eventually(
      "another machine judges",
      async () => (await signersOfTwo()).some((id) => id !== sage.node),
      LONG_MS,
    );
  });
