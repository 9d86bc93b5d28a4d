import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { offerInvites } from "../../../src/host/enrollment.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("enrollment: the recovery key is replaced: only a new secret is accepted, also after a restart", async (t) => {
  const file = path.join(await temporaryDirectory(t), "secret");
  const seats = { recoveryKey: "first" };
  const enrollers = [];
  const listeners = [];
  const replaceKey = (key) => {
    seats.recoveryKey = key;
    for (const listener of listeners) listener({ type: "authority-passed" });
  };
  const node = {
    subscribe: (listener) => listeners.push(listener),
    settings: { judgeSecretFile: "", standbySecretFile: file },
    organized: {},
    organizing: { isOrganizer: true, desk: new LwwMap({ write: async () => {} }, () => {}) },
    state: { joining: { seats } },
    serveEnrollment: async (given) => enrollers.push(...given),
  };
  const start = () => offerInvites(node, {}, { info: () => {}, warn: () => {} });
  await start();
  replaceKey("second");
  assert.equal(await enrollers[0].secret(), null);
  await start();
  assert.equal(await enrollers[1].secret(), null);
  writeFileSync(file, "n".repeat(32));
  assert.equal(await enrollers[1].secret(), "n".repeat(32));
  writeFileSync(file, "u".repeat(32));
  replaceKey("third");
  assert.equal(await enrollers[1].secret(), null, "a secret that no machine has used yet is retired too");
});
