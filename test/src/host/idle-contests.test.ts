import assert from "node:assert/strict";
import { test } from "node:test";
import { closeIdleContests } from "../../../src/host/idle-contests.ts";
import { SCHEDULE_FILE } from "../../../src/node/config/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("a finished contest: it closes only without pending work, and opens when its guests' address is lost", async (t) => {
  const directory = await temporaryDirectory(t);
  await SCHEDULE_FILE.write(directory, { startsAt: 1, endsAt: 2, isFinal: false });
  const status = { pending: 1 };
  const mail = { isOn: true, hasWork: true };
  const node = { status: () => status, state: { outbox: new Map(), requests: new Map() }, organizing: { mail } };
  const homework = { directory, node, backend: {}, guestsPort: 8080, activity: { idleMs: 60_000, touch() {} } };
  const runs = [{ guestsPort: 8080, activity: { idleMs: 0 } }, homework];
  const opener = {
    closedAsUnused: new Set(),
    contests: () => [{ directory }],
    closeUnused: () => opener.closedAsUnused.add(runs.pop().directory),
    open: () => runs.push(homework),
  };
  const options = { settings: { closeAfter: 1 }, onFailure: assert.ifError };
  t.mock.timers.enable({ apis: ["setInterval"] });
  t.after(closeIdleContests({ options, runs, opener }, () => false));
  const isOpenLater = () => {
    t.mock.timers.tick(60_000);
    return runs.includes(homework);
  };
  assert.ok(isOpenLater());
  status.pending = 0;
  assert.ok(isOpenLater(), "mail is still waiting");
  mail.hasWork = false;
  assert.ok(!isOpenLater());
  runs.pop();
  assert.ok(isOpenLater());
});
