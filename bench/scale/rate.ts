/** What a submission costs each machine at the highest rate that this one sustains, and what its signatures cost. */
import path from "node:path";
import { fastSharedPoint, fastSigner, fastVerifier } from "../../src/node/identity/index.ts";
import { publicKeyOf } from "../../protocol/model/index.ts";
import { median, percentile, round3 } from "../support/statistics.ts";
import { writeContest } from "./contest.ts";
import { MeasuredNode } from "./node.ts";
import { inParallel, Visitor } from "./visitor.ts";

const UNDER_WAY = 600;
const JUDGES = 2;
/** In a rush, a slot gets one task in each cycle of 200 ms, however fast the program is. */
const JUDGE_SLOTS = 128;
const JOINING_AT_ONCE = 25;
const CURVE_REPEATS = 2000;

export interface RatePlan {
  readonly checkout: string;
  readonly folder: string;
  /** They take equal shares of the guests, and so does the sage, which also leads. */
  readonly standbys: number;
  /** After a burst, each may submit once a second, so more of them allow a higher rate. */
  readonly guests: number;
}

export interface Round {
  readonly perSecond: number;
  readonly verdictMs: { readonly median: number; readonly max: number };
  readonly perBlock: number;
  /** For one submission, by machine. */
  readonly processorMs: Readonly<Record<string, { readonly all: number; readonly busiestThread: number }>>;
}

export class BusyContest {
  readonly #nodes: readonly [MeasuredNode, ...MeasuredNode[]];
  readonly #guests: readonly Visitor[];

  private constructor(nodes: readonly [MeasuredNode, ...MeasuredNode[]], guests: Visitor[]) {
    this.#nodes = nodes;
    this.#guests = guests;
  }

  static async start({ standbys: count, guests: pages, ...place }: RatePlan): Promise<BusyContest> {
    await writeContest(place.folder);
    const sage = await MeasuredNode.sage({ ...place, slots: 0 });
    const add = async (role: "judge" | "standby", length: number, slots: number) =>
      await Promise.all(
        Array.from({ length }, async (_, index) => await sage.add(role, index + 1, { ...place, slots })),
      );
    const [standbys, judges] = await Promise.all([add("standby", count, 0), add("judge", JUDGES, JUDGE_SLOTS)]);

    const hosts = [sage, ...standbys];
    const guests: Visitor[] = [];
    await inParallel(pages, JOINING_AT_ONCE, async (index) => {
      const visitor = await Visitor.arrive((hosts[index % hosts.length] as MeasuredNode).guestsOrigin);
      await visitor.guest.register(visitor.name, null);
      guests.push(await visitor.open("events"));
    });
    await sage.startContest();
    await guests[0]?.submit();
    return new BusyContest([sage, ...standbys, ...judges], guests);
  }

  /** Each verdict lets another guest submit, so the rate is the highest that the slowest process allows. */
  async round(submissions: number): Promise<Round> {
    const [sage] = this.#nodes;
    const blocksBefore = (await sage.status()).blocks;
    const [before, began] = [this.#nodes.map((node) => node.threadsMs()), performance.now()];
    const waits: number[] = [];
    await inParallel(submissions, UNDER_WAY, async (index) => {
      const [guest, sentAt] = [this.#guests[index % this.#guests.length] as Visitor, performance.now()];
      await guest.submit();
      waits.push(performance.now() - sentAt);
    });

    const perSecond = Math.round((1000 * submissions) / (performance.now() - began));
    const processorMs = this.#nodes.map((node, index) => {
      const threads = Array.from(
        node.threadsMs(),
        ([thread, ms]) => (ms - (before[index]?.get(thread) ?? 0)) / submissions,
      );
      const all = round3(threads.reduce((sum, ms) => sum + ms));
      return [node.name, { all, busiestThread: round3(Math.max(...threads)) }] as const;
    });
    return {
      perSecond,
      verdictMs: { median: Math.round(median(waits)), max: percentile(waits, 1) },
      perBlock: round3(submissions / ((await sage.status()).blocks - blocksBefore)),
      processorMs: Object.fromEntries(processorMs),
    };
  }

  /** Saves a profile of each machine, as `PREFIX-NAME.cpuprofile`. */
  async profile(submissions: number, folder: string, prefix: string): Promise<void> {
    for (const node of this.#nodes) await node.ask("beginProfile");
    await this.round(submissions);
    for (const node of this.#nodes)
      await node.ask("saveProfile", path.join(folder, `${prefix}-${node.name}.cpuprofile`));
  }

  async stop(): Promise<void> {
    for (const guest of this.#guests) guest.close();
    await Promise.all(this.#nodes.map(async (node) => await node.stop("SIGKILL")));
  }
}

function timed(work: () => unknown): number {
  const before = process.threadCpuUsage();
  for (let count = 0; count < CURVE_REPEATS; count += 1) work();
  return round3(process.threadCpuUsage(before).user / 1000 / CURVE_REPEATS);
}

export function curveCostsMs(): Record<"sign" | "verify" | "agree", number> {
  const [key, digest] = [new Uint8Array(32).fill(7), new Uint8Array(32).fill(9)];
  const signer = fastSigner(key);
  const signature = signer.sign(digest);
  return {
    sign: timed(() => signer.sign(digest)),
    verify: timed(() => fastVerifier.verify(digest, signature, signer.id)),
    agree: timed(() => fastSharedPoint?.(key, publicKeyOf(signer.id))),
  };
}
