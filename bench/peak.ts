/**
 * The highest rate of submissions that a leader and its council sustain as real processes, with the fake sandbox.
 *
 *     node bench/peak.ts [--nodes 5] [--from 50] [--seconds 15] [--steps 12]        on Linux
 *
 *     --against FOLDER   also measures another checkout, and prints the ratios
 *     --etcd PROGRAM     also measures five members of etcd, with writes of a submission's size
 *     --stress           suspends each checkout's leader for three seconds at half of its rate, and offers this
 *                        checkout three times its rate for 30 seconds
 *     --sustained RATE   takes this as the rate of this checkout, instead of measuring it
 *     --minutes 15       stops after this time
 *
 * The rate grows by half with each step, and by a fifth once the machine is nearly full, until a receipt takes more
 * than two seconds or the verdicts fall two seconds behind. Each line shows how many cores each role used. A process at
 * 1.0 is the limit, and a total near the machine's cores means that the machine is.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { parseArgs } from "node:util";
import { etcdWritesPerSecond } from "./peak/etcd.ts";
import type { Climbed, Load, Plan } from "./peak/run.ts";
import { round3 } from "./support/statistics.ts";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "5" },
    from: { type: "string", default: "50" },
    seconds: { type: "string", default: "15" },
    steps: { type: "string", default: "12" },
    against: { type: "string" },
    etcd: { type: "string" },
    stress: { type: "boolean", default: false },
    sustained: { type: "string" },
    minutes: { type: "string", default: "15" },
  },
});
const HERE = path.dirname(import.meta.dirname);
const OVERLOAD_SECONDS = 30;
const endAt = Date.now() + Number(values.minutes) * 60_000;

function print(line: object): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

/** Each load gets a new contest, because a failed step leaves a backlog. Returns its last line, unless it failed. */
async function run(checkout: string, load: Load): Promise<object | undefined> {
  const plan: Plan = { ...load, checkout: path.resolve(checkout), nodes: Number(values.nodes) };
  const script = path.join(import.meta.dirname, "peak", "run.ts");
  const child = fork(script, [JSON.stringify(plan)], { timeout: Math.max(1, Math.round(endAt - Date.now())) });
  const name = checkout === HERE ? "this" : checkout;
  let last: object | undefined;
  child.on("message", (line: object) => {
    last = line;
    print({ checkout: name, ...line });
  });
  await once(child, "close");
  if (child.exitCode === 0) return last;
  print({ checkout: name, failed: load.type, isOutOfTime: Date.now() >= endAt });
  process.exitCode = 1;
  return undefined;
}

async function climb(checkout: string): Promise<Climbed | undefined> {
  const [from, seconds, steps] = [Number(values.from), Number(values.seconds), Number(values.steps)];
  return (await run(checkout, { type: "climb", from, seconds, steps })) as Climbed | undefined;
}

async function stress(checkout: string, sustained: number, overloadSeconds: number): Promise<void> {
  if (sustained > 0) await run(checkout, { type: "stress", sustained, overloadSeconds, endAt: endAt - 3000 });
}

const own = values.sustained === undefined ? await climb(HERE) : undefined;
const other = values.against === undefined ? undefined : await climb(values.against);
if (own !== undefined && other !== undefined) {
  const names = ["sustainedPerSecond", "leaderCpuMs", "idleVerdictMs"] as const;
  print({ ratios: Object.fromEntries(names.map((name) => [name, round3(own[name] / other[name])])) });
}
if (values.etcd !== undefined) {
  const bytes = own?.submissionBytes ?? 300;
  print({ etcd: { bytes, writesPerSecond: await etcdWritesPerSecond(values.etcd, bytes) } });
}
if (values.stress) {
  await stress(HERE, own?.sustainedPerSecond ?? Number(values.sustained), OVERLOAD_SECONDS);
  if (values.against !== undefined) await stress(values.against, other?.sustainedPerSecond ?? 0, 0);
}
