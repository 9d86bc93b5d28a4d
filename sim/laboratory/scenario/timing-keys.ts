/** The protocol's own constants, by their names in `sessions/timing.ts`. */
import { DEFAULT_TIMING, type Timing } from "../../../sessions/index.ts";
import type { Key } from "./key.ts";

const TIMING_ABOUT: Readonly<Record<keyof Timing, string>> = {
  heartbeatMs: "the interval between a leader's heartbeats",
  suspectMs: "the longest silence before a leader is replaced",
  suspicion: "when a leader times out: adapted to its recent heartbeats, or always after `suspect`, as in Raft",
  deadMs: "the silence after which a member counts as dead",
  electionSpreadMinMs: "lower bound of the random wait before candidacy",
  electionSpreadMaxMs: "greatest bound of it",
  electionOrder: "who stands first: by lot, or after random waits as in Raft",
  electionTimeoutMinMs: "the shortest timeout of a round without a leader",
  electionTimeoutMaxMs: "… and at most",
  centralGraceMs: "how long the central election waits for every cluster",
  centralOpenMs: "the time after which cluster leaders open it regardless",
  mapLeadMs: "how early the next clusters are decided",
  retryMinMs: "the first delay of a retry",
  retryMaxMs: "… and so long at most",
  appendRetryMs: "the time until a block without a majority is resent",
  blockBatchMs: "how long a busy leader batches entries",
  busyLoad: "the messages in half a second above which a node works in rounds",
  roundMaxMs: "the length of a round under heavy load",
  standingClusters: "the number of clusters whose leaders stand first in the central election",
  announcePerThousandMs: "how long a leader batches committed blocks, per thousand members",
  catchUpMs: "the time until a missing block is requested",
  evaluationSilentMs: "an evaluator that is silent for this long is late",
  assignmentMs: "the longest a cluster may hold a task",
  standbyMs: "the time until a standby publishes a verdict itself",
  evaluationMaxMs: "an evaluation that runs longer is abandoned",
  censorshipMs: "the time without a receipt after which a submission counts against the leader",
  submissionBurst: "submissions that a contestant may make at once",
  submissionRefillMs: "the time in which a contestant earns one more",
  recoveryMs: "the time without a council majority after which the sages appoint a new council",
  progressMs: "the shortest interval between a task's progress reports",
};

const CHOICES: Partial<Readonly<Record<keyof Timing, readonly string[]>>> = {
  electionOrder: ["lot", "random"],
  suspicion: ["measured", "fixed"],
};

export function timingKeys(): readonly Key[] {
  return (Object.entries(DEFAULT_TIMING) as [keyof Timing, number | string][]).map(([field, value]) => {
    const about = TIMING_ABOUT[field];
    const choices = CHOICES[field];
    if (choices !== undefined) {
      return { section: "protocol", name: field, kind: choices, standard: String(value), about };
    }
    const isTime = field.endsWith("Ms");
    const name = field.replace(/Ms$/, "");
    return {
      section: "protocol",
      name,
      kind: isTime ? "duration" : "count",
      standard: isTime ? `${value} ms` : String(value),
      min: 1,
      max: 86_400_000,
      about,
    };
  });
}
