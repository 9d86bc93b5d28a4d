/** What a guest's session may expect of every path to a full host. `open` returns its `address` and `send`. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { HostConnection } from "../../src/guest-client/host.ts";
import { newKey } from "../../src/guest-client/key.ts";
import { UNREACHABLE } from "../../src/guest-client/transport.ts";
import { eventually } from "../support/eventually.ts";

export function guestTransportSuite(name, open) {
  async function enter() {
    const path = await open();
    const key = newKey();
    return { ...path, key, host: await HostConnection.enter(path.address, () => key, null, "", undefined, path.send) };
  }

  test(`${name}: requests at once each get their own reply, compressed or not`, async () => {
    const { host } = await enter();
    const names = ["status", "hosts", "problems", "rules", "invitation"];
    const replies = await Promise.all(names.map(async (each) => await host.read(each, {})));
    assert.deepEqual(
      replies.map(({ type }) => type),
      names,
    );
  });

  test(`${name}: a refusal keeps its code, and the session continues`, async () => {
    const { host } = await enter();
    await assert.rejects(host.ask("verdict-proof", { submission: "0".repeat(64) }), {
      code: "DIKAST_UNKNOWN_SUBMISSION",
    });
    await assert.rejects(host.read("roster", {}), ({ code }) => code.startsWith("DIKAST_"));
    assert.equal((await host.read("status", {})).type, "status");
  });

  test(`${name}: a body of many frames arrives whole, and one above the limit is refused`, async () => {
    const { host } = await enter();
    const message = Buffer.alloc(150_000).toString("base64");
    await assert.rejects(host.ask("present", { message }), /not a signed message/);
    await assert.rejects(host.read("status", { message }), ({ code }) => code !== undefined);
  });

  test(`${name}: an aborted request is not an outage`, async () => {
    const { host } = await enter();
    await assert.rejects(host.read("status", {}, AbortSignal.abort()), { name: "AbortError" });
  });

  test(`${name}: events begin with hello, and the host notices when the page leaves`, async () => {
    const { host, key, openPages, isPolled, cut } = await enter();
    const [events, stop, before] = [[], new AbortController(), openPages()];
    const listening = host.listen((event) => events.push(event), stop.signal, true).catch(() => {});
    await eventually("hello", () => events.length > 0);
    assert.deepEqual([events[0].type, events[0].node, openPages()], ["hello", key.signer.id, before + 1]);
    stop.abort();
    await listening;
    // Between two polls a page has no connection, so its host notices only after a timeout, or when it closes.
    if (isPolled) await cut();
    await eventually("the stream is closed", () => openPages() === before);
  });

  test(`${name}: a broken path is an outage`, async () => {
    const { host, cut } = await enter();
    await cut();
    await assert.rejects(host.read("status", {}), { code: UNREACHABLE });
  });
}
