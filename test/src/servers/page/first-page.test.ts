/** The first page's operations: what an invite says, one choice, refusals. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { FirstPage } from "../../../../src/servers/page/index.ts";
import { rig } from "./rig.ts";

const EARLIER = { contest: "c".repeat(64), name: "Spring", organizes: false, displayName: "Ada", lastUsedAt: 5 };

function firstPage(): FirstPage {
  return new FirstPage({
    version: "1",
    open: (text) => {
      if (!text.startsWith("dikast:")) throw Object.assign(new Error("no invite"), { code: "DIKAST_BAD_INVITE" });
      return { contest: "d".repeat(64), sages: ["/ip4/192.0.2.1/tcp/1"], needsName: true };
    },
    earlier: () => [EARLIER],
    look: async () => [{ contest: "e".repeat(64), name: "Near", invite: null }],
  });
}

const REFUSED: readonly (readonly [string, string, object, number, string])[] = [
  ["no invite", "join", { text: "http://example.org", name: "Ada" }, 400, "DIKAST_BAD_INVITE"],
  ["no name", "join", { text: "dikast:x", name: " " }, 400, "DIKAST_API_MALFORMED"],
  ["a name without end", "join", { text: "dikast:x", name: "x".repeat(61) }, 400, "DIKAST_API_MALFORMED"],
  ["half a character", "join", { text: "dikast:x", name: "\ud800" }, 400, "DIKAST_API_MALFORMED"],
  ["a contest that is not here", "continue", { contest: "f".repeat(64) }, 400, "DIKAST_API_MALFORMED"],
  ["an operation of a contest", "submit", {}, 409, "DIKAST_NO_CONTEST"],
  ["a name of every object", "constructor", {}, 409, "DIKAST_NO_CONTEST"],
];
for (const [what, operation, request, status, code] of REFUSED) {
  test(`first page: ${what}: refused, and the page still waits`, async (t) => {
    const backend = firstPage();
    const { send } = await rig(t, { backend });
    const refused = await send("POST", `/node/${operation}`, {}, JSON.stringify(request));
    assert.deepEqual([refused.status, JSON.parse(refused.body).error.code], [status, code]);
    const joined = await send("POST", "/node/continue", {}, JSON.stringify({ contest: EARLIER.contest }));
    assert.equal(joined.status, 200);
    assert.deepEqual(await backend.choice, { type: "continue", contest: EARLIER.contest });
  });
}

test("first page: an invite is shown, then joined once", async (t) => {
  const backend = firstPage();
  const { send } = await rig(t, { backend });
  const ask = async (operation: string, request: object): Promise<unknown> =>
    JSON.parse((await send("POST", `/node/${operation}`, {}, JSON.stringify(request))).body);
  const shown = { type: "invite", contest: "d".repeat(64), sages: ["/ip4/192.0.2.1/tcp/1"], needsName: true };
  assert.deepEqual(await ask("invite", { text: "dikast:x" }), shown);
  assert.deepEqual(await ask("contests", { look: false }), {
    type: "contests",
    looks: true,
    earlier: [EARLIER],
    nearby: [],
  });
  const nearby = [{ contest: "e".repeat(64), name: "Near", invite: null }];
  assert.deepEqual(await ask("contests", { look: true }), {
    type: "contests",
    looks: true,
    earlier: [EARLIER],
    nearby,
  });
  assert.deepEqual(await ask("join", { text: "dikast:x", name: " Ada " }), { type: "joined" });
  assert.deepEqual(await backend.choice, { type: "join", text: "dikast:x", name: "Ada" });
  assert.equal((await send("POST", "/node/join", {}, JSON.stringify({ text: "dikast:y", name: "Bob" }))).status, 409);
});
