/** Nodes with a laboratory role or a custom one. The simulator's own roles are in its scenario. */
import type { EvaluationOutcome, EvaluationRequest, Hash } from "../../../protocol/model/index.ts";
import { claimOf, type ContestWorld, type EvaluatorModel, type Host, truthOf, wrongVerdict } from "../../index.ts";
import type { Behaviour, OwnRole, Task } from "./extension.ts";
import { type Gauge, shareOf, type Watched } from "./gauge.ts";

/** They get the verdict without running anything. */
const IDLE: ReadonlySet<string> = new Set(["lazy", "guessing", "copying"]);
/** The others are ready by then, most of the time. */
const COPYING_WAIT_MAX = 1.3;
const INSTANT_MICROS = 1000;

export type Cast = ReadonlyMap<string, readonly number[]>;

export function playRoles(contest: ContestWorld, cast: Cast, own: Readonly<Record<string, OwnRole>>): void {
  const { world } = contest;
  const hostsOf = (role: string): readonly Host[] =>
    (cast.get(role) ?? []).flatMap((node) => {
      const host = world.hosts[node];
      return host === undefined ? [] : [host];
    });
  for (const host of hostsOf("guessing")) {
    host.evaluator = {
      ...host.evaluator,
      costMicros: () => INSTANT_MICROS,
      // Assumes that a correct guess of the verdict also has the right digest, which is the best case for guessing.
      outcome: (request) => ({ type: "judged", result: claimOf(request, "AC", "") }),
    };
  }
  const copiers = hostsOf("copying");
  if (copiers.length > 0) copyResults(world.hosts, copiers);
  for (const [role, make] of Object.entries(own)) {
    const accomplices = cast.get(role) ?? [];
    for (const host of hostsOf(role)) {
      const random = world.randomness.stream(host.index, `role/${role}`);
      behave(host, make({ node: host.index, random, accomplices }), role);
    }
  }
}

/** Models a protocol without commitments, where a node that waits can copy the first result. */
function copyResults(hosts: readonly Host[], copiers: readonly Host[]): void {
  const open = new Map<string, EvaluationOutcome>();
  for (const host of hosts) {
    if (copiers.includes(host)) continue;
    const { evaluator } = host;
    host.evaluator = {
      ...evaluator,
      outcome(request, random) {
        const outcome = evaluator.outcome(request, random);
        if (!open.has(request.task)) open.set(request.task, outcome);
        return outcome;
      },
    };
  }
  for (const host of copiers) {
    const honest = host.evaluator;
    host.evaluator = {
      ...honest,
      costMicros: (request, random) => honest.costMicros(request, random) * COPYING_WAIT_MAX,
      outcome: (request) => open.get(request.task) ?? { type: "judged", result: claimOf(request, "AC", "") },
    };
  }
}

function taskOf(request: EvaluationRequest): Task {
  const truth = truthOf(request);
  return { id: request.task, truth, opposite: wrongVerdict(truth) };
}

function behave(host: Host, { judge, costMs, hears, says }: Behaviour, role: string): void {
  const honest = host.evaluator;
  const evaluator: EvaluatorModel = {
    ...honest,
    ...(costMs === undefined
      ? {}
      : { costMicros: (request: EvaluationRequest) => Math.max(1, costMs(taskOf(request)) * 1000) }),
    ...(judge === undefined
      ? {}
      : {
          outcome(request: EvaluationRequest): EvaluationOutcome {
            const task = taskOf(request);
            const verdict = judge(task);
            if (verdict === null) return { type: "abstained", reason: role };
            return { type: "judged", result: claimOf(request, verdict, verdict === task.truth ? "" : "plot") };
          },
        }),
  };
  host.evaluator = evaluator;
  host.interceptors = [
    ...host.interceptors,
    {
      name: role,
      ...(hears === undefined ? {} : { inbound: hears }),
      ...(says === undefined ? {} : { outbound: says }),
    },
  ];
}

function keyOf({ submission, attempt }: { readonly submission: Hash; readonly attempt: number }): string {
  return `${submission}/${attempt}`;
}

/** How often results of nodes that run nothing agree with the verdict. */
export function freeRideGauge({ contest, fromMs }: Watched, cast: Cast): Gauge {
  const idle = new Set([...cast].flatMap(([role, nodes]) => (IDLE.has(role) ? nodes : [])));
  const claims = new Map<string, string[]>();
  const settled = new Map<string, string>();
  return {
    noticed(atMs, host, notice) {
      if (idle.size === 0) return;
      if (notice.type === "verdict-settled") settled.set(keyOf(notice), notice.verdict);
      if (notice.type !== "evaluation-finished" || !idle.has(host.index)) return;
      // They judge the warm-up's submissions honestly.
      if ((contest.plannedOf.get(notice.submission)?.atMs ?? atMs) < fromMs) return;
      const known = claims.get(keyOf(notice));
      if (known === undefined) claims.set(keyOf(notice), [notice.verdict]);
      else known.push(notice.verdict);
    },
    read() {
      const heard = [...claims].flatMap(([key, verdicts]) => {
        const verdict = settled.get(key);
        return verdict === undefined ? [] : verdicts.map((claimed) => claimed === verdict);
      });
      return { freeRides: shareOf(heard, (agrees) => agrees) };
    },
  };
}
