/** One of the organizer's machines decides about every account, wherever the request arrives. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { AccountRouter } from "../../../../src/node/accounts/index.ts";
import { linkedHosts } from "../../../support/linked-hosts.ts";
import { contest, idsOf, signersNamed } from "../../../support/signers.ts";

const [NODE, LAPTOP, STANDBY] = idsOf(signersNamed("machine", 3));
const organizers = () => [LAPTOP, STANDBY];

function hall() {
  const links = linkedHosts();
  /** The returned function says who has decided, and for which client. */
  async function start(self, name, options = {}) {
    const decide = async (_box, client) => new TextEncoder().encode(`${name} for ${client}`);
    const router = new AccountRouter({ contest, self, host: links.hostOf(self), organizers, decide, ...options });
    await router.serve();
    return async () => {
      const answer = await router.ask(new Uint8Array(1), "192.0.2.1");
      return answer && new TextDecoder().decode(answer);
    };
  }
  return { ...links, start };
}

test("account router: the first machine that runs decides, and believes only the organizers about a client", async () => {
  const { start, disconnected } = hall();
  const [node, standby] = [await start(NODE, "node"), await start(STANDBY, "standby")];
  // The laptop does not know the protocol, like one of 0.10.0.
  assert.deepEqual([await node(), await standby()], ["standby for other nodes", "standby for 192.0.2.1"]);
  await start(LAPTOP, "laptop");
  assert.deepEqual([await node(), await standby()], ["laptop for other nodes", "laptop for 192.0.2.1"]);
  disconnected.add(LAPTOP).add(STANDBY);
  assert.deepEqual([await node(), await standby()], [null, "standby for 192.0.2.1"]);
});

test("account router: a node that picks the standby still gets the laptop's decision", async () => {
  const { start } = hall();
  await Promise.all([start(LAPTOP, "laptop"), start(STANDBY, "standby")]);
  const node = await start(NODE, "node", { organizers: () => [STANDBY] });
  assert.equal(await node(), "laptop for other nodes");
});

test("account router: after a lost answer, no second machine acts", async () => {
  const { start } = hall();
  await start(LAPTOP, "laptop", { contest: hashOfText("another") });
  assert.equal(await (await start(STANDBY, "standby"))(), null);
});
