/**
 * The baseline that dikast is compared with: one server on the first sage's machine, in the same world and under the
 * same failures. It is an ideal one. Its queue survives a crash, it restarts at once, and browsers retry tirelessly.
 */
import { drawLatency, type Host, type PlannedSubmission } from "../../index.ts";
import type { Watched } from "./gauge.ts";
import type { OpenRecord, SubmissionBook } from "./submission-book.ts";

const RETRY_MICROS = 100_000;

/** Takes the place of `contest.begin()`. The machines are switched on, but dikast's own code hears nothing. */
export function beginCentralJudge({ contest: { world, scenario } }: Watched, book: SubmissionBook): void {
  const server = world.hosts[0] as Host;
  const { slots = 1, speed = 1 } = scenario.machines?.[0] ?? {};
  const random = world.randomness.stream(-1, "laboratory/central");
  const queue: PlannedSubmission[] = [];
  const running = new Set<PlannedSubmission>();
  const isUp = (node: number): boolean => world.hosts[node]?.status === "up";
  const isConnected = (node: number): boolean => isUp(0) && isUp(node) && !world.network.severed(0, node);
  const when = (isReady: () => boolean, act: () => void): void =>
    isReady() ? act() : world.after(RETRY_MICROS, () => when(isReady, act));
  const transmit = (node: number, isPossible: () => boolean, arrive: () => void): void => {
    const isSent = (): boolean => isPossible() && !random.chance(scenario.loss);
    when(isSent, () => world.after(drawLatency(scenario.latency, node, 0, random), arrive));
  };
  const finish = (planned: PlannedSubmission): void => {
    const { node, verdict } = planned;
    const record = book.recordOf.get(planned) as OpenRecord;
    const judgedMs = world.now / 1000;
    Object.assign(record, { verdict, lastVerdict: verdict });
    transmit(
      node,
      () => isConnected(node) || book.gone.has(node),
      () => {
        record.verdictMs = book.gone.has(node) ? judgedMs : world.now / 1000;
        world.trace.addInteger(Math.round(world.now));
      },
    );
    running.delete(planned);
    work();
  };
  const work = (): void => {
    if (server.status === "down") return;
    for (const planned of queue.splice(0, slots - running.size)) {
      running.add(planned);
      world.afterOn(server, (planned.costMs * 1000) / speed, () => finish(planned));
    }
  };
  // The failures that aim at the leader hit the server.
  const lead = (): void => {
    world.noticed(server, { type: "leading" });
    work();
  };
  for (const host of world.hosts) {
    const inbound = ({ type }: { readonly type: string }): undefined =>
      void (host === server && type === "started" && lead());
    host.interceptors = [{ name: "central", inbound }];
    world.start(host.index);
  }
  world.observers.push({
    crashed(host) {
      if (host !== server) return;
      queue.unshift(...running);
      running.clear();
    },
  });
  const submit = (planned: PlannedSubmission): void => {
    book.made(planned, world.now / 1000);
    transmit(
      planned.node,
      () => isConnected(planned.node),
      () => {
        queue.push(planned);
        work();
      },
    );
  };
  for (const planned of scenario.workload)
    world.at(planned.atMs * 1000, () =>
      when(
        () => isUp(planned.node),
        () => submit(planned),
      ),
    );
}
