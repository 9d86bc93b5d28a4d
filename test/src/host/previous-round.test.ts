/** What a club's next round takes over, if the process was started without the last round's options. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { createClass } from "../../../src/classroom/store/editing/index.ts";
import { editRegistry } from "../../../src/classroom/store/index.ts";
import { lastRoundAddress } from "../../../src/host/previous-round.ts";
import { besideOthers, saveSettings } from "../../../src/host/saved-settings.ts";
import { loadSettings, saveMembership, SCHEDULE_FILE, SETTINGS } from "../../../src/node/config/index.ts";
import { newFolder } from "../../../src/setup/folders.ts";
import { temporaryDirectory } from "../../support/directories.ts";

const CONTEST = "ab".repeat(32);

/** No machine has an address of this range, which is reserved for documentation. */
const LOST = "/ip4/203.0.113.7/tcp/9000";

async function nextRoundAfter(t, last, given, adapt = (settings) => settings) {
  const root = await temporaryDirectory(t);
  const settingsWith = async (listen) =>
    await loadSettings({ flags: { dataDirectory: root, listen }, environment: {}, workingDirectory: root });
  await saveMembership(root, { role: "sage", contest: CONTEST, sages: [], token: null, name: "Round 1" });
  await SCHEDULE_FILE.write(root, { startsAt: 1, endsAt: 2, isFinal: true });
  await saveSettings(await settingsWith(last));
  await editRegistry(root, (registry) => registry.contests.set(CONTEST, createClass(registry, "Tuesday", "club").id));
  const draft = await newFolder(root, "Round 2");
  await writeFile(path.join(draft, "contest.yaml"), "name: Round 2\nclass: Tuesday\n");
  return await lastRoundAddress(root, draft, adapt(await settingsWith(given)));
}

// The port is left open, because `commonPort` takes the last round's unless another program has it.
for (const [situation, last, given, expected] of [
  ["the last one listened on one address", "/ip4/127.0.0.1/tcp/9000", undefined, ["/ip4/127.0.0.1/tcp/0"]],
  ["the last one had only a port", "9000", undefined, SETTINGS.listen.fallback],
  ["this process has an address of its own", LOST, "/ip4/10.9.0.1/tcp/0", undefined],
  ["the organizer has entered a port", LOST, "9001", undefined],
])
  test(`club: the next round: ${String(situation)}: its node listens there`, async (t) => {
    const { settings } = await nextRoundAfter(t, last, given);
    assert.deepEqual(settings.listen, expected);
  });

test("club: the next round: the machine has lost the last one's address: the error says what to do", async (t) => {
  const { message } = await nextRoundAfter(t, LOST).catch((error) => error);
  assert.match(message, /last round listened on 203\.0\.113\.7/);

  // The advice must also work while the last round is still open in the process.
  const advised = /--listen (\S+)/.exec(message)[1].replace("ADDRESS", "127.0.0.1");
  const { settings } = await nextRoundAfter(t, LOST, advised, besideOthers);
  assert.equal(settings.listen, undefined);
});
