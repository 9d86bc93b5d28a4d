/** What a guests' server does with the requests of a partner. `one-address.test.ts` has whole machines. */
import assert from "node:assert/strict";
import { request } from "node:http";
import { duplexPair } from "node:stream";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { hashOfText } from "../../../protocol/model/index.ts";
import { serveGuests } from "../../../src/servers/guests/index.ts";
import { sealedAs } from "../../support/sealed-calls.ts";

const [CONTEST, EXAM] = ["contest", "exam"].map(hashOfText);
const client = { files: async () => ({ directory: "", script: "", imports: [], styles: [], files: [] }) };
const noop = () => {};
const issuerOf = (name) => (name.startsWith("home") ? "home" : undefined);

function deskOf(contest, name, fields = {}) {
  const call = async (_operation, _body, { address }) => ({ type: "status", name, address });
  return { contest, call, listen: () => noop, file: async () => undefined, others: () => [], ...fields };
}

/** The entry has the partner `home`, which also serves an exam on its port. */
async function pair(t) {
  const state = { isTrusted: true, isUp: true };
  const serve = async (desk) => {
    const server = await serveGuests({ address: "127.0.0.1", port: 0, client, desk, trustedProxies: "127.0.0.1" });
    t.after(() => server.close());
    return server;
  };

  const homeDesk = deskOf(CONTEST, "home", {
    partners: { tag: "home", issuerOf: noop, list: () => [], isTrusted: () => state.isTrusted },
    sealedFile: (name) => (name === "new.text" ? Buffer.from("sealed") : undefined),
  });
  const home = await serve(homeDesk);
  home.add(deskOf(EXAM, "exam"), null);

  async function open() {
    if (!state.isUp) throw new Error("it does not answer");
    const [near, far] = duplexPair().map((end) =>
      Object.assign(end, { setTimeout: noop, setKeepAlive: noop, ref: noop, unref: noop }),
    );
    home.acceptForwarded(far, homeDesk, "entry");
    return near;
  }
  const entry = await serve(
    deskOf(CONTEST, "entry", { partners: { tag: "entry", issuerOf, list: () => ["home"], open } }),
  );

  const url = `http://127.0.0.1:${entry.port}${contestPath(CONTEST)}`;
  /** `name` is the machine that has the session. */
  async function ask(name, headers = {}) {
    const options = { method: "POST", headers: { "x-forwarded-for": "203.0.113.7", ...headers } };
    const send = sealedAs({ entry, home }[name], "session", { tag: name });
    return await (await send(`${url}/guest/status`, options)).json();
  }
  return { state, url, open, ask };
}

test("forwarding: a session leads to its home, which sees the real client", async (t) => {
  const { ask } = await pair(t);
  const forged = { "x-dikast-arrival": JSON.stringify({ remoteAddress: "192.0.2.9" }) };
  for (const name of ["entry", "home"])
    assert.deepEqual(await ask(name, forged), { type: "status", name, address: "203.0.113.7" });
});

test("forwarding: a file that only a partner has is served, and one that none has is not found", async (t) => {
  const { url } = await pair(t);
  assert.equal(await (await fetch(`${url}/sealed/new.text`)).text(), "sealed");
  assert.equal((await fetch(`${url}/sealed/other.text`)).status, 404);
});

test("forwarding: a pipe reaches no other contest on the home's port", async (t) => {
  const { open } = await pair(t);
  async function askOverPipe(contest) {
    const pipe = await open();
    const headers = { host: "localhost", "x-dikast-arrival": JSON.stringify({ remoteAddress: "127.0.0.1" }) };
    const options = {
      method: "POST",
      path: `/guest/invitation?contest=${contest}`,
      headers,
      createConnection: () => pipe,
    };
    return await json(await new Promise((resolve) => request(options, resolve).end()));
  }
  assert.equal((await askOverPipe(CONTEST)).name, "home");
  assert.equal((await askOverPipe(EXAM)).error.code, "DIKAST_STARTING");
});

test("forwarding: a machine that has lost its seat cannot use its open pipes", async (t) => {
  const { ask, state } = await pair(t);
  assert.equal((await ask("home")).name, "home");
  state.isTrusted = false;
  assert.equal((await ask("home")).error.code, "DIKAST_STARTING");
});

test("forwarding: the home does not answer: the page is told to enter again", async (t) => {
  const { ask, state } = await pair(t);
  state.isUp = false;
  assert.equal((await ask("home")).error.code, "DIKAST_GUEST_UNKNOWN");
});
