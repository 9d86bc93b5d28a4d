/** What one look at a node says, as figures: each with its name, its meaning and where it comes from. */
import type { NodeReadings } from "../backend.ts";

export interface Figure {
  /** Without `dikast_`. */
  readonly name: string;
  readonly help: string;
  /** counter: only grows, but for a restart. */
  readonly type: "gauge" | "counter";
  readonly label?: string;
  /** One value, or one for each of the label's values; null: there is none now. */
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
    help: "1 while the board is frozen",
    type: "gauge",
    of: ({ status }) => flag(status.frozen),
  },
  {
    name: "contest_end_timestamp_seconds",
    help: "When the contest ends, by what is known now",
    type: "gauge",
    of: ({ status }) => (status.endsAt === null ? null : seconds(status.endsAt)),
  },
  { name: "members", help: "Nodes that are registered", type: "gauge", of: ({ status }) => status.registered },
  {
    name: "submissions_waiting",
    help: "Submissions that were received and have no verdict yet, in the whole contest",
    type: "gauge",
    of: ({ status }) => status.pending,
  },
  {
    name: "submissions_waiting_seconds",
    help: "How long the oldest of them has waited; 0 without any",
    type: "gauge",
    of: ({ oldestWaitingMs }) => seconds(oldestWaitingMs),
  },
  {
    name: "dead_letters",
    help: "Submissions that no cluster could judge and that an organizer has to look at",
    type: "gauge",
    of: ({ deadLetters }) => deadLetters,
  },
  { name: "receipts_total", help: "Submissions received", type: "counter", of: ({ receipts }) => receipts },
  { name: "verdicts_total", help: "Submissions judged", type: "counter", of: ({ status }) => status.judged },
  {
    name: "outbox_submissions",
    help: "Submissions of this node's own that wait for their verdict",
    type: "gauge",
    of: ({ status }) => status.outbox,
  },
  {
    name: "evaluations",
    help: "What this node judges for others, by state",
    type: "gauge",
    label: "state",
    of: ({ status }) => ({ running: status.evaluating, queued: status.queued }),
  },
  {
    name: "leader_known",
    help: "1 while this node knows the leader: of the contest, and of its own cluster",
    type: "gauge",
    label: "of",
    of: ({ status }) => ({
      contest: flag(status.central !== null),
      ...(status.cluster === null ? {} : { cluster: flag(status.cluster.leader !== null) }),
    }),
  },
  {
    name: "leading",
    help: "1 while this node is the leader: of the contest, of its cluster",
    type: "gauge",
    label: "of",
    of: ({ status }) => ({ contest: flag(status.isCentralLeader), cluster: flag(status.isClusterLeader) }),
  },
  {
    name: "peers",
    help: "Other nodes: those connected, and all that are known",
    type: "gauge",
    label: "state",
    of: ({ peers }) => ({ ...peers }),
  },
  {
    name: "log_blocks",
    help: "Blocks of the contest's log at this node",
    type: "gauge",
    of: ({ status }) => status.blocks,
  },
  {
    name: "problems",
    help: "The contest's problems, by how far this node is with them",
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
    help: "Room left where the node keeps its data",
    type: "gauge",
    of: ({ diskFreeBytes }) => diskFreeBytes,
  },
  {
    name: "messages_total",
    help: "Messages from other nodes, by what this one did with them",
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
    help: "Messages on the network, by their way",
    type: "counter",
    label: "way",
    of: ({ counters: { network } }) => ({ ...network }),
  },
];
