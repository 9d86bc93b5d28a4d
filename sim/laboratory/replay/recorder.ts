/** Records a run for the replay in the browser: clusters, votes, leaders, submissions and messages on their way. */
import type { Notice } from "../../../sessions/index.ts";
import type { Event, Hash, NodeId, SignedMessage } from "../../../protocol/model/index.ts";
import { type ContestWorld, type Host, narrate } from "../../index.ts";

/** Times are virtual milliseconds, and nodes are indexes. A cluster of −1 means the central scope. */
export interface Recording {
  readonly nodes: readonly { readonly role: string }[];
  readonly sages: number;
  readonly endMs: number;
  readonly kinds: readonly string[];
  readonly sessions: readonly (readonly [number, readonly (readonly number[])[]])[];
  readonly leaders: readonly (readonly [number, number, number])[];
  /** When, voter, candidate. */
  readonly votes: readonly (readonly [number, number, number])[];
  /** When, node, 1 for up. */
  readonly lives: readonly (readonly [number, number, number])[];
  /** Sent, arrived, from, to, kind. */
  readonly messages: readonly (readonly [number, number, number, number, number])[];
  readonly submissions: readonly RecordedSubmission[];
  /** When, node, what. */
  readonly lines: readonly (readonly [number, number, string])[];
  /** True if the recording was truncated. */
  readonly isCut: boolean;
}

export interface RecordedSubmission {
  readonly made: number;
  readonly node: number;
  readonly truth: string;
  /** When, cluster. */
  readonly assigned: (readonly [number, number])[];
  settled: number | null;
  verdict: string | null;
}

export const REPLAY_NODES_MAX = 100;
const MESSAGES_MAX = 60_000;
const LINES_MAX = 40_000;
/** What a viewer can follow; the others are heartbeats, acknowledgements and copies. */
const SHOWN: ReadonlySet<string> = new Set([
  "submission",
  "assign",
  "ask",
  "commitment",
  "reveal-request",
  "results",
  "verdict",
  "batch",
  "vote-request",
  "vote",
]);
const DULL =
  /^(?:!\s*\{"type":"(?:board-changed|block-committed|progress)"|committed of|ack of|append of|time-request of|timer )/;

/** `! {"type":"assigned","attempt":1}` as "assigned: attempt 1". */
function readable(text: string): string {
  if (!text.startsWith("! {")) return text;
  const { type, ...rest } = JSON.parse(text.slice(2)) as Readonly<Record<string, unknown>>;
  const said = Object.entries(rest).map(
    ([name, value]) => `${name} ${typeof value === "string" ? value : JSON.stringify(value)}`,
  );
  return `! ${String(type)}${said.length === 0 ? "" : `: ${said.join(", ")}`}`;
}

export class Recorder {
  readonly #contest: ContestWorld;
  readonly #roles: ReadonlyMap<number, string>;
  readonly #kinds: string[] = [];
  readonly #sessions = new Map<number, readonly [number, readonly (readonly number[])[]]>();
  readonly #leaders: (readonly [number, number, number])[] = [];
  readonly #votes: (readonly [number, number, number])[] = [];
  readonly #lives: (readonly [number, number, number])[] = [];
  readonly #messages: (readonly [number, number, number, number, number])[] = [];
  readonly #submissions = new Map<string, RecordedSubmission>();
  readonly #lines: (readonly [number, number, string])[] = [];
  readonly #sentMs = new WeakMap<SignedMessage, number>();
  readonly #recorded = new Set<string>();
  #isCut = false;

  /** Before the run begins. */
  constructor(contest: ContestWorld, cast: ReadonlyMap<string, readonly number[]>) {
    this.#contest = contest;
    this.#roles = new Map([...cast].flatMap(([role, nodes]) => nodes.map((node) => [node, role] as const)));
    const { world } = contest;
    const narrator = narrate((line) => this.#record(line));
    world.observers.push({
      sent: (_host, message) => {
        if (SHOWN.has(message.kind) && !this.#sentMs.has(message)) this.#sentMs.set(message, this.#now());
      },
      stepped: (host, event, effects, validity) => {
        if (event.type === "started") this.#lives.push([this.#now(), host.index, 1]);
        this.#arrived(host, event);
        narrator.stepped(this.#now(), host, event, effects, validity);
      },
      noticed: (host, given) => {
        this.#noticed(host, given as Notice);
        narrator.noticed(this.#now(), host, given as Notice);
      },
      crashed: (host) => {
        this.#lives.push([this.#now(), host.index, 0]);
        narrator.crashed(this.#now(), host);
      },
    });
  }

  read(): Recording {
    const { world, scenario } = this.#contest;
    return {
      nodes: world.hosts.map(({ index }) => ({
        role: index < scenario.sages ? "sage" : (this.#roles.get(index) ?? "honest"),
      })),
      sages: scenario.sages,
      endMs: this.#now(),
      kinds: this.#kinds,
      sessions: [...this.#sessions.values()],
      leaders: this.#leaders,
      votes: this.#votes,
      lives: this.#lives,
      messages: this.#messages,
      submissions: [...this.#submissions.values()],
      lines: this.#lines,
      isCut: this.#isCut,
    };
  }

  /** Microseconds are enough. */
  #now(): number {
    return Math.round(this.#contest.world.now) / 1000;
  }

  #record(line: string): void {
    const [, atMs = "0", node = "0", text = ""] = /^\s*([\d.]+)\s+n(\d+)\s+(.*)$/su.exec(line) ?? [];
    if (DULL.test(text)) return;
    if (text.startsWith("! ")) {
      // Every node reports most of these, and the first report is enough.
      if (this.#recorded.has(text)) return;
      this.#recorded.add(text);
    }
    if (this.#lines.length < LINES_MAX) this.#lines.push([Number(atMs), Number(node), readable(text)]);
    else this.#isCut = true;
  }

  #arrived(host: Host, event: Event): void {
    if (event.type !== "message-received" || event.via !== "direct" || !SHOWN.has(event.message.kind)) return;
    const sentMs = this.#sentMs.get(event.message);
    const from = this.#contest.nodeOf.get(event.from);
    if (sentMs === undefined || from === undefined) return;
    if (this.#messages.length >= MESSAGES_MAX) {
      this.#isCut = true;
      return;
    }
    const { kind } = event.message;
    if (!this.#kinds.includes(kind)) this.#kinds.push(kind);
    this.#messages.push([sentMs, this.#now(), from, host.index, this.#kinds.indexOf(kind)]);
  }

  #noticed(host: Host, notice: Notice): void {
    const atMs = this.#now();
    if (notice.type === "session-started") {
      const clusters = notice.clusters.map((members) => members.map((id) => this.#nodeOf(id)));
      if (!this.#sessions.has(notice.session)) this.#sessions.set(notice.session, [atMs, clusters]);
    } else if (notice.type === "vote-cast") this.#votes.push([atMs, host.index, this.#nodeOf(notice.candidate)]);
    else if (notice.type === "leader-elected" && notice.leader === host.id)
      this.#leaders.push([atMs, notice.scope === "central" ? -1 : notice.scope, host.index]);
    else if (notice.type === "submission-accepted") this.#accepted(notice.submission);
    else if (notice.type === "assigned") {
      const known = this.#submissions.get(notice.submission)?.assigned;
      // Every node reports it, and the first report counts.
      if (known !== undefined && known.length < notice.attempt) known.push([atMs, notice.cluster]);
    } else if (notice.type === "verdict-settled" && notice.submitter === host.id) {
      const known = this.#submissions.get(notice.submission);
      if (known !== undefined) Object.assign(known, { settled: atMs, verdict: notice.verdict });
    }
  }

  #nodeOf(id: NodeId): number {
    return this.#contest.nodeOf.get(id) ?? -1;
  }

  #accepted(submission: Hash): void {
    const planned = this.#contest.plannedOf.get(submission);
    if (planned === undefined || this.#submissions.has(submission)) return;
    const { atMs: made, node, verdict: truth } = planned;
    this.#submissions.set(submission, { made, node, truth, assigned: [], settled: null, verdict: null });
  }
}
