import assert from "node:assert/strict";
import { test } from "node:test";
import { printGreeting } from "../../bin/commands/sage/greeting.ts";
import { otherTerminal } from "../../bin/support/output.ts";
import { memoryNode } from "../support/memory-node.ts";

test("greeting: a contest from the page, whose guests come a moment later: no advice that is meant for nodes", async (t) => {
  const { node } = await memoryNode(t, "name: Lesson\n");
  t.mock.method(node, "reachability", () => ({ state: "warn", text: "private", fix: "restart with --internet" }));
  const greeting = (isFromPage) => {
    let printed = "";
    const served = { page: "http://127.0.0.1:1/", api: null, guests: [] };
    const terminal = { isTerminal: false, write: (_stream, text) => (printed += text) };
    otherTerminal.run(terminal, () => printGreeting(node, served, true, isFromPage));
    return printed;
  };
  assert.match(greeting(false), /restart with --internet.*dikast recovery-key/s);
  assert.match(greeting(true), /dikast backup --keep/);
  assert.doesNotMatch(greeting(true), /--internet|recovery-key/);
});

test("greeting: a standby with private addresses: it says that the organizer's tunnel is not its own", async (t) => {
  const { node } = await memoryNode(t, "name: Round\n");
  const greeting = (state) => {
    let printed = "";
    t.mock.method(node, "reachability", () => ({ state, text: "private", fix: "" }));
    const terminal = { isTerminal: false, write: (_stream, text) => (printed += text) };
    otherTerminal.run(terminal, () => printGreeting(node, { page: null, api: null, guests: [] }, false));
    return printed;
  };
  assert.doesNotMatch(greeting("warn"), /tunnel/);
  t.mock.method(node.state.joining.seats, "standbys", () => [node.id]);
  assert.match(greeting("warn"), /is a standby.*does not lead here.*send that machine's link/s);
  assert.doesNotMatch(greeting("ok"), /tunnel/);
});
