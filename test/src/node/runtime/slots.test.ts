import assert from "node:assert/strict";
import { test } from "node:test";
import { SharedSandboxes } from "../../../../src/host/shared-sandboxes.ts";
import { keptSettings, saveSettings } from "../../../../src/host/saved-settings.ts";
import { loadSettings } from "../../../../src/node/config/index.ts";
import { slotsFor } from "../../../../src/node/runtime/slots.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const GIB = 2 ** 30;
const AUTO = { slots: 1, areSlotsAutomatic: true, sandbox: "wasm", evaluator: "" };
const LAPTOP = { cores: 8, totalBytes: 16 * GIB, availableBytes: 12 * GIB, platform: "linux" };

for (const [name, settings, isDedicated, hardware, slots] of [
  ["an organizer's laptop", {}, true, {}, 7],
  ["a contestant's laptop", {}, false, {}, 1],
  ["one core", {}, true, { cores: 1 }, 1],
  ["a container with 4 GiB", {}, true, { totalBytes: 4 * GIB, availableBytes: 3.8 * GIB }, 2],
  ["a Mac whose memory is full of cached files", {}, true, { platform: "darwin", availableBytes: 0 }, 6],
  ["Windows with little free memory", {}, true, { platform: "win32", availableBytes: GIB }, 1],
  ["Docker, which measures time", { sandbox: "docker" }, true, {}, 1],
  ["a chosen number", { slots: 0 }, true, {}, 0],
] as const) {
  test(`slots: ${name}: ${slots}`, () => {
    assert.equal(slotsFor({ ...AUTO, ...settings }, isDedicated, { ...LAPTOP, ...hardware }), slots);
  });
}

test("slots: two contests share a sandbox: it has the larger number, until that contest closes", async () => {
  const sizes = [];
  const { share } = new SharedSandboxes();
  const open = () => share("key", async () => ({ resize: (workers) => sizes.push(workers) }));
  const [organized, joined] = [await open(), await open()];
  organized.resize(7);
  joined.resize(1);
  await organized.close();
  assert.deepEqual(sizes, [7, 7, 1]);
});

test("slots: the setting is always a number, and a restart keeps a chosen one", async (t) => {
  const dataDirectory = await temporaryDirectory(t);
  const load = (slots) => loadSettings({ flags: { slots, dataDirectory }, environment: {}, workingDirectory: "/" });
  assert.equal((await load(undefined)).slots, 1);
  for (const [before, now, expected] of [
    [undefined, undefined, 7],
    ["auto", undefined, 7],
    ["1", undefined, 1],
    ["4", undefined, 4],
    ["4", "1", 1],
    ["1", "auto", 7],
  ]) {
    await saveSettings(await load(before));
    const given = await load(now);
    assert.equal(slotsFor({ ...given, ...(await keptSettings(dataDirectory, given)) }, true, LAPTOP), expected);
  }
});
