/** What a restart, a new machine, a guest and the organizer's page cost in a contest of one size. */
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { round3 } from "../support/statistics.ts";
import { nameOf, randomAttempt } from "./contest.ts";
import { copyOfContest } from "./history.ts";
import { MeasuredNode, until } from "./node.ts";
import { OrganizersPage, TABS } from "./organizer.ts";
import { inParallel, Visitor } from "./visitor.ts";

const SCOREBOARDS = 12;
/** The first few of each event build indexes and compile code, and are not measured. */
const WARM_UP_COUNT = 4;
/** The time between two events. In three weeks they come one by one, so nothing is saved by batching. */
const PAUSE_MS = 500;
/** Every machine has asked for the desk's changes within this time. */
const SPREAD_MS = 10_000;
const VERDICTS_PER_TAB = 3;
const QUIET_BYTES_MAX = 100_000;

export interface SizePlan {
  readonly folder: string;
  readonly guests: number;
  readonly submissionsEach: number;
  /** Without any, the sage judges, and has no standby either. */
  readonly judges: number;
  /** How often each event is measured. */
  readonly count: number;
  readonly chromium: Browser | undefined;
  /** A folder for the host's profile of each step, and the first judge's of catching up. */
  readonly profiles: string | undefined;
}

export type Figures = Record<string, number>;
type Report = (step: string, figures: object) => void;

interface Fleet {
  readonly sage: MeasuredNode;
  readonly standby: MeasuredNode | undefined;
  readonly judges: readonly MeasuredNode[];
}

/** Returns the host's processor time for each step, and the first judge's for catching up. */
export async function measureSize(plan: SizePlan, report: Report): Promise<Figures> {
  await copyOfContest(plan.folder, plan);
  const { fleet, costs } = await startFleet(plan, report);
  const { sage, standby, judges } = fleet;

  const watchers: Visitor[] = [];
  await inParallel(SCOREBOARDS, 1, async () => {
    watchers.push(await (await Visitor.register(sage.guestsOrigin)).open("scoreboard"));
  });
  const page = plan.chromium && (await OrganizersPage.open(plan.chromium, sage.organizersPage));
  if (page !== undefined) await measureTabs(page, watchers, report);
  Object.assign(costs, await measureEvents(plan, fleet, report));
  report("mebibytes", {
    host: sage.mebibytes(),
    standby: standby?.mebibytes(),
    judge: judges[0]?.mebibytes(),
  });

  await page?.close();
  Visitor.closeAll();
  await Promise.all([sage, standby, ...judges].map(async (node) => await node?.stop("SIGKILL")));
  return costs;
}

async function saveProfile({ profiles, guests }: SizePlan, node: MeasuredNode, step: string): Promise<void> {
  if (profiles !== undefined) await node.ask("saveProfile", path.join(profiles, `${guests}-${step}.cpuprofile`));
}

async function startFleet(plan: SizePlan, report: Report): Promise<{ fleet: Fleet; costs: Figures }> {
  const { folder } = plan;
  const profilesStart = plan.profiles !== undefined;
  const sage = await MeasuredNode.sage({ folder, slots: plan.judges === 0 ? 1 : 0, profilesStart });
  await until("the sage leads", async () => (await sage.status()).isCentralLeader);
  const restart = Math.round(sage.processorMs());
  const { guests, judged, blocks } = await sage.status();
  if (guests !== plan.guests || judged !== plan.guests * plan.submissionsEach)
    throw new Error(`the generated log has only ${guests} guests and ${judged} verdicts`);
  report("restart", { hostMs: restart, blocks, mebibytes: sage.mebibytes() });
  await saveProfile(plan, sage, "restart");
  if (plan.judges === 0) return { fleet: { sage, standby: undefined, judges: [] }, costs: { restart } };

  const catchUp = async (role: "judge" | "standby", number: number) => {
    const isFirst = number === 1;
    const slots = role === "judge" ? 1 : 0;
    const node = await sage.add(role, number, { folder, slots, profilesStart: profilesStart && isFirst });
    await until(`${node.name} has the log`, async () => (await node.status()).blocks >= blocks, 500);
    const ownMs = Math.round(node.processorMs());
    if (isFirst) {
      report(`a new ${role}`, { ownMs, receivedMB: round3((await node.ask("receivedBytes")) / 1e6) });
      await saveProfile(plan, node, role);
    }
    return { node, ownMs };
  };
  const [standby, ...judges] = await Promise.all([
    catchUp("standby", 1),
    ...Array.from({ length: plan.judges }, async (_, index) => await catchUp("judge", index + 1)),
  ]);
  await untilQuiet(standby.node);
  report("with its sources", { ownMs: Math.round(standby.node.processorMs()) });
  const fleet = { sage, standby: standby.node, judges: judges.map(({ node }) => node) };
  return { fleet, costs: { restart, "a new judge": judges[0]?.ownMs ?? Number.NaN } };
}

/** A standby that has the log still collects every source, which would be counted with the events. */
async function untilQuiet(standby: MeasuredNode): Promise<void> {
  await until("the standby has the sources", async () => {
    const before = await standby.ask("receivedBytes");
    await delay(SPREAD_MS / 2);
    return (await standby.ask("receivedBytes")) - before < QUIET_BYTES_MAX;
  });
}

async function measureTabs(page: OrganizersPage, authors: readonly Visitor[], report: Report): Promise<void> {
  let turn = 0;
  for (const tab of TABS) {
    await page.show(tab);
    const opening = await page.takeBytes();
    let verdicts = { bytes: 0, mostly: opening.mostly };
    for (let count = 0; count < VERDICTS_PER_TAB; count += 1) {
      await authors[(turn += 1) % authors.length]?.submit(randomAttempt(true));
      const { bytes, mostly } = await page.takeBytes();
      verdicts = { bytes: verdicts.bytes + bytes, mostly };
    }
    report(tab, { opening, verdict: { ...verdicts, bytes: Math.round(verdicts.bytes / VERDICTS_PER_TAB) } });
  }
  await page.show("Dashboard");
}

/** Returns what the fleet has used while `work` ran and its changes spread. */
async function usageOf({ sage, standby, judges: [judge] }: Fleet, work: () => Promise<unknown>) {
  const read = async () => ({
    seconds: performance.now() / 1000,
    hostMs: sage.processorMs(),
    standbyMs: standby?.processorMs() ?? 0,
    judgeBytes: (await judge?.ask("receivedBytes")) ?? 0,
    standbyBytes: (await standby?.ask("receivedBytes")) ?? 0,
  });
  const before = await read();
  await Promise.all([work().then(async () => await delay(2 * PAUSE_MS)), delay(SPREAD_MS)]);
  const after = await read();
  const names = Object.keys(after) as (keyof typeof after)[];
  return Object.fromEntries(names.map((name) => [name, after[name] - before[name]])) as typeof after;
}

function eventsAt({ guestsOrigin }: MeasuredNode): Record<string, (index: number) => Promise<unknown>> {
  const people: Visitor[] = [];
  const authors: Visitor[] = [];
  return {
    registration: async () => people.push(await Visitor.register(guestsOrigin)),
    async "wrong password"(index) {
      const visitor = await Visitor.arrive(guestsOrigin);
      await visitor.guest.signIn(nameOf(index), "aaaa-bbbb-cccc").catch((error: { readonly code?: string }) => {
        if (error.code !== "DIKAST_WRONG_LOGIN") throw error;
      });
      visitor.close();
    },
    async visit(index) {
      const visitor = await (people[index] as Visitor).open("problems");
      await visitor.guest.ask("problem-page", { problem: "a" }, () => {});
      visitor.leave();
    },
    async submission(index) {
      if (index < WARM_UP_COUNT) authors.push(await (await Visitor.register(guestsOrigin)).open("problems"));
      const author = authors[index % WARM_UP_COUNT] as Visitor;
      const submission = await author.submit(randomAttempt(index % 2 === 0));
      await author.guest.ask("submission", { submission }, () => {});
    },
  };
}

/** Each figure includes a share of what the fleet uses anyway. `net` is without it. */
async function measureEvents(plan: SizePlan, fleet: Fleet, report: Report): Promise<Figures> {
  const measure = async (step: string, work: () => Promise<unknown>) => {
    if (plan.profiles !== undefined) await fleet.sage.ask("beginProfile");
    const usage = await usageOf(fleet, work);
    await saveProfile(plan, fleet.sage, step.replaceAll(" ", "-"));
    return usage;
  };
  await delay(SPREAD_MS);
  const { seconds: idleSeconds, ...idle } = await measure("idle", async () => await delay(2 * SPREAD_MS));
  const perSecond = Object.entries(idle).map(
    ([name, used]) => [name as keyof typeof idle, used / idleSeconds] as const,
  );
  report("an idle second", Object.fromEntries(perSecond.map(([name, used]) => [name, round3(used)])));

  const costs: Figures = {};
  for (const [event, work] of Object.entries(eventsAt(fleet.sage))) {
    const repeat = async (from: number, count: number): Promise<void> =>
      await inParallel(count, 1, async (index) => await Promise.all([work(from + index), delay(PAUSE_MS)]));
    await repeat(0, WARM_UP_COUNT);
    await delay(2 * PAUSE_MS);
    const usage = await measure(event, async () => await repeat(WARM_UP_COUNT, plan.count));

    const gross = perSecond.map(([name]) => [name, round3(usage[name] / plan.count)]);
    const net = perSecond.map(([name, used]) => [name, round3((usage[name] - used * usage.seconds) / plan.count)]);
    report(event, { ...Object.fromEntries(gross), net: Object.fromEntries(net) });
    costs[event] = usage.hostMs / plan.count;
    costs[`${event}, net`] = (usage.hostMs - (idle.hostMs / idleSeconds) * usage.seconds) / plan.count;
  }
  return costs;
}
