/** Waits until the product is at rest, so that a test can look once instead of guessing when. */
import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { deadline } from "./deadline.ts";
import { within } from "./eventually.ts";
import { workReports } from "./probe.cjs";
import { virtualWorld } from "./world/current.ts";

const TIMEOUT_MS = 60_000;
const PAUSE_MS = { min: 20, max: 250 };
/** Work on its way through a socket is in no one's report, so one quiet look proves nothing. */
const QUIET_LOOKS = 2;

/**
 * Returns when the given parts have nothing left to do: the nodes of each contest have the same log and desk, have
 * judged and fetched everything, and their consoles and pages have shown it. Polls look again at once.
 *
 * A part is a `RunningNode`, a process from `start`, a Playwright page, or something with `parts`, such as a `Machine`
 * or a network. Give a page together with its node, and leave out a node that the test has cut off.
 * `{ timeoutMs }` may stand among them.
 */
export async function settled(...given) {
  const timeoutMs = given.find((part) => "timeoutMs" in part)?.timeoutMs ?? TIMEOUT_MS;
  const parts = given.filter((part) => !("timeoutMs" in part)).flatMap((part) => part.parts ?? part);
  assert.ok(parts.length > 0, "settled() has nothing to wait for");
  const wait = virtualWorld() === undefined ? pausing(timeoutMs) : stepping(virtualWorld(), timeoutMs);

  /** Returns the shared values at which the parts have come to rest. */
  async function quiet(isRefresh) {
    let [quietLooks, lastBusy] = [0, ["the log or the desk keeps changing"]];
    for (let isFirst = true; ; isFirst = false) {
      const reports = await lookAt(parts, isRefresh && isFirst, timeoutMs);
      const busy = [...unfinishedIn(reports), ...disagreementsIn(reports)];
      quietLooks = busy.length === 0 && !(isRefresh && isFirst) ? quietLooks + 1 : 0;
      if (quietLooks === QUIET_LOOKS) return JSON.stringify(reports.flatMap(({ shared }) => shared ?? []));

      if (busy.length > 0) lastBusy = busy;
      if (!(await wait(busy.length > 0)))
        assert.fail([`not settled within ${timeoutMs} ms:`, ...lastBusy].join("\n  "));
    }
  }

  // The polls must have looked after the last change.
  let [before, after] = [undefined, await quiet(true)];
  while (before !== after) [before, after] = [after, await quiet(true)];
}

/** Both return a function that waits for the next look, and returns false if the time is up. */
function pausing(timeoutMs) {
  const hasPassed = deadline(timeoutMs);
  let pauseMs = PAUSE_MS.min;
  return async (isBusy) => {
    pauseMs = isBusy ? Math.min(PAUSE_MS.max, 1.5 * pauseMs) : PAUSE_MS.min;
    return !hasPassed() && (await delay(pauseMs, true));
  };
}

function stepping(world, timeoutMs) {
  const lastMs = world.clock.elapsedMs + timeoutMs;
  let isRested = false;
  return async (isBusy) => {
    // A look can begin work, which may need no timer.
    if (isBusy && isRested) return await world.step(lastMs);
    isRested = isBusy;
    await world.rest();
    return world.clock.elapsedMs <= lastMs;
  };
}

async function lookAt(parts, isRefresh, timeoutMs) {
  const nodes = parts.filter((part) => "library" in part);
  const others = parts.filter((part) => !nodes.includes(part));
  const looks = others.map(async (part) => {
    const name = "evaluate" in part ? `the page at ${new URL(part.url()).pathname}` : part.name;
    const look = "evaluate" in part ? lookAtPage(part, isRefresh) : lookAtProcess(part, isRefresh);
    return (await within(`${name} answers`, look, timeoutMs)).map((report) => ({ ...report, name }));
  });
  return [...lookAtNodes(nodes, isRefresh), ...(await Promise.all(looks)).flat()];
}

/** The test's process may run other nodes too. */
function lookAtNodes(nodes, isRefresh) {
  if (nodes.length === 0) return [];
  const reports = workReports(isRefresh);
  const ofNodes = nodes.flatMap(({ id, contest, settings }) => {
    const own = reports.filter(({ owner }) => owner?.id === id && owner.contest === contest);
    const name = `node ${settings.name ?? id}`;
    return own.length > 0 ? own.map((report) => ({ ...report, name })) : [{ name, busy: ["it is not running"] }];
  });
  const ofProcess = reports.filter(({ owner }) => owner === undefined);
  return [...ofNodes, ...ofProcess.map((report) => ({ ...report, name: "the test's process" }))];
}

async function lookAtProcess(running, isRefresh) {
  const { exitCode, signalCode } = running.process;
  assert.ok((exitCode ?? signalCode) === null, `${running.name} has ended: ${running.stderr()}`);
  const reply = await running.probe({ isRefresh });
  if (reply === undefined) return [{ busy: ["it does not answer"] }];
  const isRead = Buffer.byteLength(running.stdout() + running.stderr()) >= reply.printedBytes;
  return [...reply.reports, { busy: isRead ? [] : ["printing"] }];
}

async function lookAtPage(page, isRefresh) {
  try {
    await page.evaluate(nextFrame);
    const reports = await page.evaluate(workReports, isRefresh);
    return reports.length > 0 ? [...reports, { busy: await page.evaluate(animations) }] : [{ busy: ["loading"] }];
  } catch (error) {
    if (!/context was destroyed|navigat/.test(error.message)) throw error;
    return [{ busy: ["going to another address"] }];
  }
}

/** Components run their effects, and so begin their requests, after the next frame. A hidden page has no frames. */
function nextFrame() {
  return new Promise((resolve) => (document.hidden ? resolve() : requestAnimationFrame(() => setTimeout(resolve))));
}

/** Spinners and countdowns do not end. */
function animations() {
  const running = document.getAnimations().filter(({ playState }) => playState === "running");
  return running.some(({ effect }) => effect.getComputedTiming().endTime < 1000) ? ["animating"] : [];
}

function unfinishedIn(reports) {
  return reports.flatMap(({ name, busy }) => busy.map((what) => `${name}: ${what}`));
}

function disagreementsIn(reports) {
  const values = reports.flatMap(({ name, owner, shared = {} }) =>
    Object.entries(shared).map(([key, value]) => ({ name, key, value, contest: owner.contest })),
  );
  return [...Map.groupBy(values, ({ contest, key }) => `${contest} ${key}`).values()]
    .filter((group) => group.some(({ value }) => value !== group[0].value))
    .map((group) => `the ${group[0].key} differs: ${group.map(shortValueOf).join(", ")}`);
}

function shortValueOf({ name, value }) {
  return `${name} has ${value?.slice(0, 8) ?? "none"}`;
}
