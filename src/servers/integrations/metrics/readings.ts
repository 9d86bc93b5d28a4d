/** The metrics that are read from a node's state at each scrape. */
import type { NodeReadings } from "../backend.ts";

export interface Figure {
  /** Without `dikast_`. */
  readonly name: string;
  readonly help: string;
  /** A counter only grows, except at a restart. */
  readonly type: "gauge" | "counter";
  readonly label?: string;
  /** Returns one value, a value for each label, or null if there is none now. */
  readonly of: (readings: NodeReadings) => number | null | Readonly<Record<string, number>>;
}

const flag = (is: boolean): number => (is ? 1 : 0);
const seconds = (ms: number): number => ms / 1000;

export const FIGURES: readonly Figure[] = [
  {
    name: "contest_running",
    help: "1 while the contest runs, pauses included",
    type: "gauge",
    of: ({ status }) => flag(status.phase === "running"),
  },
  { name: "contest_paused", help: "1 during a pause", type: "gauge", of: ({ status }) => flag(status.paused) },
  {
    name: "contest_frozen",
    help: "1 while the scoreboard is frozen",
    type: "gauge",
    of: ({ status }) => flag(status.frozen),
  },
  {
    name: "contest_end_timestamp_seconds",
    help: "When the contest is currently due to end",
    type: "gauge",
    of: ({ status }) => (status.endsAt === null ? null : seconds(status.endsAt)),
  },
  { name: "members", help: "Registered nodes", type: "gauge", of: ({ status }) => status.registered },
  {
    name: "submissions_waiting",
    help: "Submissions in the whole contest that have no verdict yet",
    type: "gauge",
    of: ({ status }) => status.pending,
  },
  {
    name: "submissions_waiting_seconds",
    help: "How long the oldest submission without a verdict has waited, or 0",
    type: "gauge",
    of: ({ oldestWaitingMs }) => seconds(oldestWaitingMs),
  },
  {
    name: "dead_letters",
    help: "Submissions that no cluster could judge and that need an organizer",
    type: "gauge",
    of: ({ deadLetters }) => deadLetters,
  },
  { name: "receipts_total", help: "Submissions received", type: "counter", of: ({ receipts }) => receipts },
  { name: "verdicts_total", help: "Submissions judged", type: "counter", of: ({ status }) => status.judged },
  {
    name: "outbox_submissions",
    help: "This node's own submissions that have no verdict yet",
    type: "gauge",
    of: ({ status }) => status.outbox,
  },
  {
    name: "evaluations",
    help: "Evaluations on this node, by state",
    type: "gauge",
    label: "state",
    of: ({ status }) => ({ running: status.evaluating, queued: status.queued }),
  },
  {
    name: "leader_known",
    help: "1 while this node knows the leader of the contest, or of its cluster",
    type: "gauge",
    label: "of",
    of: ({ status }) => ({
      contest: flag(status.central !== null),
      ...(status.cluster === null ? {} : { cluster: flag(status.cluster.leader !== null) }),
    }),
  },
  {
    name: "leading",
    help: "1 while this node leads the contest, or its cluster",
    type: "gauge",
    label: "of",
    of: ({ status }) => ({ contest: flag(status.isCentralLeader), cluster: flag(status.isClusterLeader) }),
  },
  {
    name: "peers",
    help: "Other nodes, connected and known",
    type: "gauge",
    label: "state",
    of: ({ peers }) => ({ ...peers }),
  },
  {
    name: "peers_needed",
    help: "0 if the contest works on this node alone, as on a sage whose contestants use browsers",
    type: "gauge",
    of: ({ needsPeers = true }) => flag(needsPeers),
  },
  {
    name: "log_blocks",
    help: "Blocks in this node's copy of the log",
    type: "gauge",
    of: ({ status }) => status.blocks,
  },
  {
    name: "problems",
    help: "The contest's problems, by download state on this node",
    type: "gauge",
    label: "state",
    of: ({ problems }) => problems,
  },
  {
    name: "clock_offset_seconds",
    help: "How far the contest's clock is ahead of this machine's",
    type: "gauge",
    of: ({ status }) => seconds(status.clock.offsetMs),
  },
  {
    name: "disk_free_bytes",
    help: "Free space on the data directory's disk",
    type: "gauge",
    of: ({ diskFreeBytes }) => diskFreeBytes,
  },
  {
    name: "messages_total",
    help: "Messages from other nodes, by outcome",
    type: "counter",
    label: "outcome",
    of: ({ counters: { driver } }) => ({
      accepted: driver.accepted,
      ignored: driver.ignored,
      rejected: driver.rejected,
      dropped: driver.inboxDropped,
    }),
  },
  {
    name: "network_messages_total",
    help: "Network messages, by route",
    type: "counter",
    label: "way",
    of: ({ counters: { network } }) => ({ ...network }),
  },
];
