/** The protocol's own constants, by their names in `sessions/timing.ts`. */
import { DEFAULT_TIMING, type Timing } from "../../../sessions/index.ts";
import type { Key } from "./key.ts";

const TIMING_ABOUT: Readonly<Record<keyof Timing, string>> = {
  heartbeatMs: "the interval between a leader's heartbeats; idle clusters of a large contest send fewer",
  quietMs: "the time without a block or a task after which leaders send half as many heartbeats",
  suspectMs: "the longest silence before a leader is replaced",
  suspicion: "when a leader times out: adapted to its recent heartbeats, or always after `suspect`, as in Raft",
  deadMs: "the silence after which a member counts as dead",
  electionSpreadMinMs: "the narrowest range of a candidate's wait; it widens with round trips and lost rounds",
  electionSpreadMaxMs: "the widest range of a candidate's wait",
  electionDelayMs: "with electionOrder random: a fixed wait before the random one",
  electionWaits: "with electionOrder random: the distribution of the wait, whose mean is half the range",
  electionOrder: "who stands first: by lot, or after random waits as in Raft",
  electionTimeoutMinMs: "the shortest timeout of a round without a leader",
  electionTimeoutMaxMs: "the longest timeout of a round without a leader, before up to 25 % of jitter",
  centralGraceMs: "how long the central election waits for every cluster",
  centralOpenMs: "the time after which cluster leaders open it regardless",
  mapLeadMs: "how early the next clusters are decided",
  retryMinMs: "the first retry waits between half of this and all of it",
  retryMaxMs: "the longest delay of a retry",
  appendRetryMs: "the time until a block without a majority is resent",
  blockBatchMs: "the shortest interval between two blocks",
  busyLoad: "the messages and log entries in half a second above which a node works in cycles",
  roundMaxMs: "the length of a cycle under heavy load",
  standingClusters: "the number of clusters whose leaders stand first in the central election",
  announcePerThousandMs: "how long a leader batches committed blocks, per thousand members; at most 1 s in all",
  catchUpMs: "the time until a missing block is requested",
  evaluationSilentMs: "an evaluator that is silent for this long is late",
  assignmentMs: "how long a cluster may hold a task, beyond the work that was queued before it",
  standbyMs: "the time until a cluster's member publishes a verdict in place of its leader",
  evaluationMaxMs: "an evaluation without progress for this long is abandoned",
  censorshipMs: "the time without a receipt after which a submission counts against the leader",
  submissionBurst: "submissions that a contestant may make at once",
  submissionRefillMs: "the time in which a contestant earns one more",
  recoveryMs: "the time without a council majority after which the sages appoint a new council",
  progressMs: "the shortest interval between a task's progress reports",
};

const CHOICES: Partial<Readonly<Record<keyof Timing, readonly string[]>>> = {
  electionOrder: ["lot", "random"],
  electionWaits: ["uniform", "triangular", "exponential", "fixed"],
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
      min: field === "electionDelayMs" || field === "roundMaxMs" ? 0 : 1,
      max: 86_400_000,
      about,
    };
  });
}
