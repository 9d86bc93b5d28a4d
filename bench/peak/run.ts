/** One contest of `bench/peak.ts`, in a process of its own. Its argument is a {@link Plan} in JSON. */
import { startContest } from "./contest.ts";
import { idleVerdictMs, overload, stall, type Step, step, warmUp } from "./measures.ts";

export type Load =
  | { readonly type: "climb"; readonly from: number; readonly seconds: number; readonly steps: number }
  | { readonly type: "stress"; readonly sustained: number; readonly overloadSeconds: number; readonly endAt: number };
export type Plan = Load & { readonly checkout: string; readonly nodes: number };

export interface Climbed {
  readonly sustainedPerSecond: number;
  readonly leaderCpuMs: number;
  readonly idleVerdictMs: number;
  readonly submissionBytes: number;
}

process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
process.once("disconnect", () => process.exit(1));
const plan = JSON.parse(process.argv[2] ?? "") as Plan;
const report = (line: object): Promise<unknown> => new Promise((resolve) => void process.send?.(line, resolve));
const contest = await startContest(plan.checkout, plan.nodes);

if (plan.type === "climb") {
  const idleMs = await idleVerdictMs(contest);
  await warmUp(contest, plan.from);
  let best: Step | undefined;
  for (let index = 0, rate = plan.from; index < plan.steps; index += 1) {
    const found = await step(contest, rate, plan.seconds);
    await report(found);
    if (!found.isSustained) break;
    best = found;
    rate = Math.round(rate * (found.cores.all < 0.7 * found.cores.machine && found.cores.leader < 0.7 ? 1.5 : 1.2));
  }
  await report({
    sustainedPerSecond: best?.perSecond ?? 0,
    leaderCpuMs: best?.cpuMsPerSubmission.leader ?? Number.NaN,
    idleVerdictMs: idleMs,
    submissionBytes: contest.submissionBytes,
  } satisfies Climbed);
} else {
  const half = Math.round(plan.sustained / 2);
  await warmUp(contest, half / 2);
  await warmUp(contest, half);
  await report({ stall: await stall(contest, half) });
  if (plan.overloadSeconds > 0)
    await report({ overload: await overload(contest, plan.sustained, plan.overloadSeconds, plan.endAt) });
}
process.exit(0);
