/** The protocol's own constants, by their names in `sessions/timing.ts`. */
import { DEFAULT_TIMING, type Timing } from "../../../sessions/index.ts";
import type { Key } from "./key.ts";

const TIMING_ABOUT: Readonly<Record<keyof Timing, string>> = {
  heartbeatMs: "the interval between a leader's heartbeats",
  suspectMs: "a leader silent for so long is replaced, at the latest",
  suspicion: "how soon it is missed: as its heartbeats came lately, or always after `suspect`, as in Raft",
  deadMs: "a member silent for so long is dead",
  electionSpreadMinMs: "least bound of the random wait before candidacy",
  electionSpreadMaxMs: "greatest bound of it",
  electionOrder: "who stands first: by lot, or after random waits as in Raft",
  electionTimeoutMinMs: "a round without a leader ends after so long, at least",
  electionTimeoutMaxMs: "… and at most",
  centralGraceMs: "the central election waits so long for every cluster",
  centralOpenMs: "cluster leaders open it themselves after so long",
  mapLeadMs: "the next clusters are decided so long before they begin",
  retryMinMs: "what is retried waits so long at first",
  retryMaxMs: "… and so long at most",
  appendRetryMs: "a block without a majority is sent again after so long",
  blockBatchMs: "a busy leader collects entries for so long",
  standingClusters: "the leaders of so many clusters stand for the central election first",
  announcePerThousandMs: "a leader collects committed blocks for so long for each thousand members",
  catchUpMs: "a missing block is asked for after so long",
  evaluationSilentMs: "an evaluator that is silent for this long is late",
  assignmentMs: "the longest a cluster may hold a task",
  standbyMs: "a standby publishes a verdict itself after so long",
  evaluationMaxMs: "an evaluation that runs longer is abandoned",
  censorshipMs: "a submission without receipt for so long counts against the leader",
  submissionBurst: "submissions that a contestant may make at once",
  submissionRefillMs: "… and one more each time so long has passed",
  recoveryMs: "sages without a majority of the council for so long name another one",
  progressMs: "at most one sign of progress of a task in so long",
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
