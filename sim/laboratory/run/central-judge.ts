/** The baseline of a conventional judge: one server runs every submission. Its queue survives a crash. */
import type { PlannedSubmission } from "../../index.ts";
import type { Watched } from "./gauge.ts";
import { IdealServer } from "./ideal-server.ts";
import type { SubmissionBook } from "./submission-book.ts";

export function beginCentralJudge(watched: Watched, book: SubmissionBook): void {
  const { world, scenario } = watched.contest;
  const server = new IdealServer(watched, book);
  const { slots = 1, speed = 1 } = scenario.machines?.[0] ?? {};
  const queue: PlannedSubmission[] = [];
  const running = new Set<PlannedSubmission>();
  const finish = (planned: PlannedSubmission): void => {
    server.announce(planned, planned.verdict);
    running.delete(planned);
    work();
  };
  const work = (): void => {
    if (server.host.status === "down") return;
    for (const planned of queue.splice(0, slots - running.size)) {
      running.add(planned);
      world.afterOn(server.host, (planned.costMs * 1000) / speed, () => finish(planned));
    }
  };
  world.observers.push({
    crashed(host) {
      if (host !== server.host) return;
      queue.unshift(...running);
      running.clear();
    },
  });
  server.begin((planned) => {
    queue.push(planned);
    work();
  }, work);
}
