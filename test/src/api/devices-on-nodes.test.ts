/** Limits on logins, in a world. `test/web/organizer/official.test.ts` has the page and the commands. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { GuestService } from "../../../src/api/service/index.ts";
import { HostConnection } from "../../../src/guest-client/host.ts";
import { openGuest } from "../../../src/guest-client/index.ts";
import { knownKey, newKey } from "../../../src/guest-client/key.ts";
import { submissionOf } from "../../../src/guest-client/messages.ts";
import { encodeMessage } from "../../../protocol/model/index.ts";
import { serveGuests } from "../../../src/servers/guests/index.ts";
import { RIGHT, startContest } from "../node/secrecy/contest.ts";
import { openWorld } from "../../support/world/index.ts";

const PROGRAM = { problem: "a", language: "python3", filename: "a.py", source: btoa(RIGHT), companions: [] };
const REFUSED = { code: "DIKAST_LOGIN_REFUSED" };
const submit = async (guest) => await guest.ask("submit", PROGRAM, () => {});

async function browserAt(address, password) {
  const stored = new Map();
  const storage = {
    getItem: (name) => stored.get(name) ?? null,
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  };
  const guest = await openGuest({ address, storage, checks: false });
  await guest.signIn("team1", password);
  return guest;
}

test("one device: other ways in are closed, until a release, a reset or the end", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "one_device: true\n", 1);
  const serve = async (name) => {
    const desk = new GuestService({
      node: contest.network.node(name),
      dataDirectory: path.join(contest.root, name),
      version: "1",
    });
    const server = await serveGuests({
      address: "127.0.0.1",
      port: 0,
      client: { files: async () => ({ files: [] }) },
      desk,
    });
    t.after(async () => await server.close());
    desk.open([`http://127.0.0.1:${server.port}`]);
    return desk.addresses[0];
  };
  const sage = contest.api("sage");
  const { id: team } = (await sage.ask("roster-add", { name: "Team 1", username: "team1", password: "old" })).team;
  await contest.open();
  const [address, rivals] = [await serve("sage"), await serve("p1")];
  const [home, seat] = [await browserAt(address, "old"), await browserAt(address, "old")];
  // The home page reads this in the background, which must not take the place.
  await home.ask("status", {}, () => {});
  await submit(seat);
  await assert.rejects(submit(home), REFUSED);

  const courier = await HostConnection.enter(address, newKey, null, "elsewhere");
  const { id, manifest } = courier.contest;
  const key = knownKey(home.exportKey());
  const { message } = submissionOf({ key, contest: id, manifest, sourceKeys: new Map(), at: Date.now() }, PROGRAM);
  await assert.rejects(
    courier.ask("deliver", { sealed: courier.sealed(encodeMessage(message)), receipt: null }),
    REFUSED,
  );
  const elsewhere = await HostConnection.enter(rivals, () => key, null, "elsewhere");
  assert.equal(elsewhere.refusal.reason, "host");
  await assert.rejects(
    elsewhere.ask("present", { message: Buffer.from(encodeMessage(message)).toString("base64") }),
    REFUSED,
  );

  await sage.ask("move-team", { team, device: null });
  await assert.rejects(submit(seat), REFUSED);
  await submit(home);

  await sage.ask("roster-reset", { team, password: "new" });
  await contest.until("the reset is logged", async () => (await sage.ask("devices", {})).teams[0].holder === null);
  await submit(await browserAt(address, "new"));
  const late = await browserAt(address, "new");
  assert.equal(late.refusal.value.reason, "device");
  await contest.end();
  await submit(late);
});
