import assert from "node:assert/strict";
import { test } from "node:test";
import { chosenSettings, droppedOptionsWarning } from "../../src/host/saved-settings.ts";
import { loadSettings } from "../../src/node/config/index.ts";
import { temporaryDirectory } from "../support/directories.ts";

test("a restart names the options that others connected through, if it lacks them", async (t) => {
  const dataDirectory = await temporaryDirectory(t);
  const settingsOf = async (flags) =>
    await loadSettings({ flags: { ...flags, dataDirectory }, environment: {}, workingDirectory: dataDirectory });
  const dropped = async (before, now = {}) =>
    droppedOptionsWarning(chosenSettings(await settingsOf(before)), await settingsOf(now))?.split("\n  ")[1];

  assert.equal(await dropped({ guests: "on", slots: "4" }), "--guests");
  assert.equal(await dropped({ guests: "8081", internet: "on" }), "--internet --guests 8081");
  assert.equal(
    await dropped({ websocket: "127.0.0.1:9443", api: "on", guestsUrl: "https://example.org/a" }),
    "--websocket 127.0.0.1:9443 --api 127.0.0.1:9080 --guests-url https://example.org/a",
  );
  assert.equal(await dropped({ guests: "on" }, { guests: "8081" }), undefined);
  assert.equal(await dropped({}), undefined);
});
