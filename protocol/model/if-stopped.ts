/** What would happen if this machine stopped now. The terminal and the page print the same sentence. */

/** Cloudflare offers it free of charge and without an account. It is contacted only if the organizer chooses it. */
export const PUBLIC_STUN = "stun.cloudflare.com:3478";

export interface StopFacts {
  /** The organizer's other machines that are ready, if they are enough to run the contest. */
  readonly standbys: readonly string[];
  readonly stage: "before" | "running" | "paused" | "ended";
  /** Whether enough contestants' nodes are connected to keep the log on their own. */
  readonly hasCouncil: boolean;
  /** Whether those nodes, or another trusted judge, may read the tests. */
  readonly hasJudge: boolean;
  /** Whether the solvers of some problem would judge it. */
  readonly hasSolvers: boolean;
  /** `stranded` means that browsers take part, and can reach no other machine. `untested`, that none has tried. */
  readonly guests: "none" | "carried" | "partly-tested" | "untested" | "partly-stranded" | "stranded";
  /** How many nodes reach the contest only through this machine. */
  readonly dependents: number;
}

export interface IfStopped {
  readonly outcome:
    | "taken-over"
    | "judged"
    | "partly-judged"
    | "recorded"
    | "halted"
    | "no-start"
    | "no-resuming"
    | "no-results";
  readonly standby?: string;
  /** The exceptions to the outcome, who would lose their only way in. */
  readonly cutOff?: "guests" | "some-guests" | "nodes" | "both";
  /** The browsers that have not yet found out whether they can reach another machine. */
  readonly untested?: "guests" | "some-guests";
}

export function ifStopped(facts: StopFacts): IfStopped {
  const [standby] = facts.standbys;
  if (standby !== undefined) return { outcome: "taken-over", standby, ...cutOffBy(facts), ...untestedIn(facts) };
  if (facts.stage === "before") return { outcome: "no-start" };
  if (facts.stage === "paused") return { outcome: "no-resuming" };
  if (facts.stage === "ended") return { outcome: "no-results" };
  if (!facts.hasCouncil) return { outcome: "halted" };
  const withoutJudge = facts.hasSolvers ? "partly-judged" : "recorded";
  return { outcome: facts.hasJudge ? "judged" : withoutJudge, ...cutOffBy(facts), ...untestedIn(facts) };
}

function cutOffBy({ guests, dependents }: StopFacts): Pick<IfStopped, "cutOff"> {
  if (guests === "stranded") return { cutOff: dependents > 0 ? "both" : "guests" };
  if (guests === "partly-stranded") return { cutOff: dependents > 0 ? "both" : "some-guests" };
  return dependents > 0 ? { cutOff: "nodes" } : {};
}

function untestedIn({ guests }: StopFacts): Pick<IfStopped, "untested"> {
  if (guests === "untested") return { untested: "guests" };
  return guests === "partly-tested" ? { untested: "some-guests" } : {};
}

/** The page has these in each of its languages. */
export const IF_STOPPED_TEXTS = {
  sentence: (outcome: string, exception: string): string => `If this machine stopped now, ${outcome}${exception}.`,
  outcomes: {
    "taken-over": (standby: string): string => `${standby} would take over`,
    judged: (): string => "judging would continue on the other machines, and finalizing would wait for it",
    "partly-judged": (): string =>
      "nodes would keep judging each other on the problems that have three solvers, and other verdicts would wait for it",
    recorded: (): string => "submissions would keep their times, and their verdicts would wait for it",
    halted: (): string => "submissions would wait on the contestants' devices, with no time and no verdict",
    "no-start": (): string => "no one could join, and the contest could not start",
    "no-resuming": (): string => "the contest could not be resumed",
    "no-results": (): string => "the results could not be finalized",
  },
  cutOff: {
    guests: ", but browsers would be cut off",
    "some-guests": ", but some browsers would be cut off",
    nodes: ", but some nodes would be cut off",
    both: ", but some browsers and nodes would be cut off",
  },
  untested: {
    guests: "Whether browsers can reach another machine is not tested yet.",
    "some-guests": "For some browsers, the path to another machine is not tested yet.",
  },
  stunOffer: `Browsers and machines in different homes need a STUN server to find each other, and this contest has none. Cloudflare runs a free one (${PUBLIC_STUN}).`,
  stunLearns:
    "It learns the IP address of each browser and machine, and when they connect. It sees no names, problems or programs.",
};

/** It contains a machine's name, which the caller must escape. */
export function ifStoppedText(
  { outcome, standby = "", cutOff, untested }: IfStopped,
  words = IF_STOPPED_TEXTS,
): string {
  const sentence = words.sentence(words.outcomes[outcome](standby), cutOff === undefined ? "" : words.cutOff[cutOff]);
  return untested === undefined ? sentence : `${sentence} ${words.untested[untested]}`;
}
