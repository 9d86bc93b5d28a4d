/** A sage and two standbys behind one address, whose load balancer sends each request to the next machine. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { machineTagOf } from "../../../protocol/model/contest-path.ts";
import { entryCodeOf } from "../../../protocol/model/entry-code.ts";
import { tokenFor } from "../../../src/guest-client/entry-code.ts";
import { findContests } from "../../../src/guest-client/finding.ts";
import { openGuest } from "../../../src/guest-client/index.ts";
import { testLink } from "../../../src/node/link/index.ts";
import { newStorage } from "../../src/host/machine.ts";
import { balancer } from "../../support/balancer.ts";
import { eventually } from "../../support/eventually.ts";
import { openWorld } from "../../support/world/index.ts";
import { fleetAt, LONG_MS, PICTURE } from "./fleet.ts";

const homeOf = (guest) => guest.status.value.host?.node;
const hasStarted = ({ events }) => events.some(({ status }) => status?.phase === "running");
const ask = async (guest, name, fields = {}) => await guest.ask(name, fields, () => {});

async function submitAndRead(guest, remark) {
  const source = btoa(`# @FAKE@ sum\n# ${remark}\n`);
  const { submission } = await ask(guest, "submit", { problem: "A", language: "python3", filename: "a.py", source });
  const own = async () => (await ask(guest, "submissions", { of: guest.id })).submissions;
  assert.ok((await own()).some((view) => view.submission === submission));
  await eventually(
    `it is judged: ${remark}`,
    async () => (await own().catch(() => [])).some((view) => view.submission === submission && view.verdict === "AC"),
    LONG_MS,
  );
}

test("one address: guests take part through a round-robin balancer", async (t) => {
  const world = await openWorld(t);
  await using proxy = await balancer();
  proxy.ports.push(8081, 8082, 8083);
  const { contest, token, machines, organize } = await fleetAt(t, proxy.url, proxy.ports);
  await using pages = new AsyncDisposableStack();

  async function open(storage = newStorage()) {
    const guest = await openGuest({ address: proxy.url, contest, storage, isPaged: true });
    return Object.assign(guest, { storage, events: [] });
  }

  function listen(guest) {
    let [stop, isClosed] = [undefined, false];
    const again = () => {
      if (!isClosed)
        stop = guest.listen(
          (event) => guest.events.push(event),
          () => setTimeout(again, 200),
        );
    };
    again();
    pages.defer(() => {
      isClosed = true;
      stop();
    });
  }

  /** A guest's key chooses her home. */
  async function joinAt({ node }, name) {
    const guest = await open();
    guest.connect();
    await eventually("it has entered", () => homeOf(guest) !== undefined);
    if (homeOf(guest) !== node) return await joinAt({ node }, name);
    await guest.register(name, await tokenFor(proxy.url, entryCodeOf(token), contest));
    listen(guest);
    return guest;
  }

  const onEveryMachine = async (work) => await Array.fromAsync(machines, work);
  const guests = await onEveryMachine(async (machine, index) => await joinAt(machine, `Guest ${index}`));

  await t.test("every machine is the home of some, and no request fails on the way", async () => {
    assert.deepEqual(
      guests.map(homeOf),
      machines.map(({ node }) => node),
    );
    assert.deepEqual(
      proxy.log.filter(({ status }) => status >= 400),
      [],
    );
  });

  await t.test("the link's test finds each machine at the shared address", async () => {
    for (const { node } of machines)
      for (const { outcome } of await onEveryMachine(async () => await testLink(proxy.url, contest, node)))
        assert.equal(outcome, "passed");
  });

  await t.test("a stranger reads nothing, whichever machine she reaches or names", async () => {
    const stranger = await open();
    await onEveryMachine(async () => await assert.rejects(ask(stranger, "board"), { code: "DIKAST_LOGIN_REFUSED" }));
    await onEveryMachine(async () => {
      const headers = { "x-dikast": `${machineTagOf(machines[1].node)}made-up` };
      const response = await fetch(`${proxy.url}/guest/board?contest=${contest}`, { method: "POST", headers });
      assert.equal((await response.json()).error.code, "DIKAST_GUEST_UNKNOWN");
    });
  });

  await t.test("the home sees the client's address, and no client can claim another arrival", async () => {
    const headers = {
      "x-dikast": machineTagOf(machines[1].node),
      "x-dikast-arrival": "not JSON",
    };
    await onEveryMachine(async () => {
      const response = await fetch(`${proxy.url}/guest/host-card?contest=${contest}`, { method: "POST", headers });
      const { node, forwardedFor } = await response.json();
      assert.deepEqual([node, forwardedFor], [machines[1].node, "203.0.113.7"]);
    });
  });

  await t.test("before the start, a guest whose home has stopped answering keeps her name", async () => {
    machines[2].running.process.kill("SIGSTOP");
    await world.pass(0);
    proxy.ports.pop();
    try {
      const reloaded = await open(guests[2].storage);
      reloaded.connect();
      await eventually("she is known elsewhere", () => reloaded.name.value === "Guest 2", LONG_MS);
      assert.notEqual(homeOf(reloaded), machines[2].node);
      await eventually(
        "her open page moves",
        () => ![undefined, machines[2].node].includes(homeOf(guests[2])),
        LONG_MS,
      );
    } finally {
      machines[2].running.process.kill("SIGCONT");
      proxy.ports.push(machines[2].port);
    }
  });

  await organize("contest", "start");
  await eventually("every page hears of the start", () => guests.every(hasStarted), LONG_MS);

  await t.test("statements, pictures, submissions and reads right after them", async () => {
    await eventually("the problem opens", async () => (await ask(guests[1], "problems")).problems[0].state === "open");
    // Without a stream, a page has no encrypted statements, and reads the one with addresses for its pictures.
    const { page } = await ask(await open(guests[1].storage), "problem-page", { problem: "sum" });
    const [picture] = /\/files\/[^"]+/.exec(page.statements[0].html);
    const host = await guests[1].host();
    for (const bytes of await onEveryMachine(() => host.download(picture)))
      assert.ok(String(Buffer.from(bytes)) === PICTURE, `${bytes.length} bytes`);
    for (const guest of guests) await submitAndRead(guest, "first");
  });

  await t.test("a late guest's other device finds her drafts", async () => {
    const late = await joinAt(machines[1], "Late");
    const drafts = late.drafts();
    drafts.write("sum", "print(3)");
    assert.ok(await late.sendDrafts(drafts));
    await onEveryMachine(async () => {
      const device = await open();
      await device.importKey(late.exportKey());
      assert.equal((await device.fetchDrafts()).length, 1);
    });
  });

  await t.test("a login works everywhere until it is reset", async () => {
    const login = { username: "grace", password: "a long password" };
    await organize("team", "add", "Grace", "--username", login.username, "--password", login.password);
    const grace = await open();
    await eventually("she signs in", async () => await grace.signIn(login.username, login.password).catch(() => false));
    await onEveryMachine(() =>
      eventually(
        "her login finds the contest",
        async () => (await findContests(proxy.url, { login })).found.length > 0,
      ),
    );
    listen(grace);
    await submitAndRead(grace, "signed in");

    await organize("team", "reset", "Grace");
    await eventually("her page is told", () => grace.isReset.value);
    await onEveryMachine(async () => await assert.rejects(ask(grace, "board"), { code: "DIKAST_LOGIN_RESET" }));
  });

  await t.test("a standby is killed: its guests and the others keep submitting", async () => {
    machines[1].running.process.kill("SIGKILL");
    await machines[1].running.ended;
    await Promise.all(guests.map((guest) => submitAndRead(guest, "second")));
    assert.notEqual(homeOf(guests[1]), machines[1].node);
  });
});
