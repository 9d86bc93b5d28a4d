/**
 * Prints what happens in the demo's network. Every node reports its events as *notices*, and each event is printed
 * once, however many nodes report it.
 *
 * An election's `scope` is a cluster's number or "central", and a `round` is one attempt to elect its leader. With
 * `--once`, the demo runs a fixed script and exits. Without it, the demo is *live* and has a page.
 */
import process from "node:process";
import { currentTime } from "../../system/clock/index.ts";
import { DISPUTE_PANEL, type NodeId } from "../../protocol/model/index.ts";
import { noticeLine, type NoticeNames } from "../support/notices.ts";
import { counted, print, printJson, styled } from "../support/output.ts";
import { wrapped } from "../support/paragraphs.ts";
import type { AnyNotice, NodeProcess } from "./node-process.ts";
import { type Activity, StatusLine } from "./status-line.ts";

/** Events that are printed with the name of the reporting node. */
const LOCAL_EVENTS: ReadonlySet<string> = new Set([
  "evaluation-finished",
  "escalated",
  "caught-up",
  "submission-refused",
]);
/** The sage already reports registrations, so each node's own report would only repeat them. */
const SILENT_EVENTS: ReadonlySet<string> = new Set([
  "contest-known",
  "registered",
  "vote-cast",
  "keys-released",
  "roster",
]);
/** The protocol's ordinary work, which only `--verbose` prints. */
const ROUTINE_EVENTS: ReadonlySet<string> = new Set([
  "admitted",
  "registration-closed",
  "session-started",
  "leader-elected",
  "re-election",
  "assigned",
  "evaluation-finished",
  "escalated",
  "caught-up",
  "died",
  "returned",
]);
/** `--once` prints one line of its own for each submission instead. */
const SUBMISSION_EVENTS: ReadonlySet<string> = new Set(["submission-accepted", "verdict-settled", "disputed"]);
/** How many events are remembered for deduplication. Old ones do not recur. */
const SEEN_MAX = 20_000;
/** Catching up on this many blocks of the log is not worth a line. */
const ROUTINE_LAG_BLOCKS = 3;
const COLUMNS_DEFAULT = 80;
/** As wide as the time that begins a line. */
const INDENT = " ".repeat(8);

export interface NarratorCounts {
  readonly sessions: number;
  /** The largest number of clusters in any session. */
  readonly clusters: number;
  /** The number of elections that have produced a leader, in the clusters and centrally. */
  readonly elections: number;
}

export interface NarratorOptions {
  readonly verbose?: true;
  readonly once?: true;
}

export class Narrator {
  readonly names: NoticeNames;
  readonly #json: boolean;
  readonly #options: NarratorOptions;
  readonly #status = new StatusLine(() => this.#time());
  readonly #startedMs = currentTime();
  /** The events that have been reported already, by {@link keyOf}. */
  readonly #seenKeys = new Set<string>();
  readonly #sessions = new Set<number>();
  readonly #elections = new Set<string>();
  /** The largest number of clusters in any session so far. */
  #clusters = 0;
  #isSilenced = false;

  constructor(json: boolean, names: NoticeNames, options: NarratorOptions = {}) {
    this.#json = json;
    this.names = names;
    this.#options = options;
  }

  counts(): NarratorCounts {
    return { sessions: this.#sessions.size, clusters: this.#clusters, elections: this.#elections.size };
  }

  /** Suppresses the disconnects that are reported during shutdown. */
  silence(): void {
    this.waitFor(undefined);
    this.#isSilenced = true;
  }

  /** Names the activity to show as progress, until the next call. */
  waitFor(activity: Activity | undefined): void {
    if (!this.#json && !this.#isSilenced) this.#status.set(activity);
  }

  /** Prints wrapped text with a timestamp. */
  say(line: string): void {
    const text = wrapped(line, (process.stdout.columns || COLUMNS_DEFAULT) - INDENT.length);
    this.row(text.replaceAll("\n", `\n${INDENT}`));
  }

  /** Says something only with `--verbose`. */
  detail(line: string): void {
    if (this.#options.verbose === true) this.say(line);
  }

  /** Prints a line with its timestamp, and does not wrap it. */
  row(line: string): void {
    this.plain(`${styled("dim", this.#time())} ${line}`);
  }

  heading(line: string): void {
    this.plain(`\n${INDENT}${styled("bold", line)}`);
  }

  /** Prints wrapped text without a timestamp. */
  paragraph(text: string): void {
    this.plain(wrapped(text, process.stdout.columns || COLUMNS_DEFAULT));
  }

  /** Prints a line without a timestamp. */
  plain(line: string): void {
    if (this.#json || this.#isSilenced) return;
    this.#status.makeRoom();
    print(line);
  }

  /** Prints one of the demo's own events, only with `--json`. */
  event(type: string, fields: Readonly<Record<string, unknown>>): void {
    if (this.#json) printJson({ type, at: currentTime(), ...fields });
  }

  onNotice(node: NodeProcess, notice: AnyNotice): void {
    this.#count(notice);

    const key = keyOf(node, notice);
    if (this.#isSilenced || key === undefined || this.#seenKeys.has(key)) return;
    if (this.#seenKeys.size >= SEEN_MAX) this.#seenKeys.clear();
    this.#seenKeys.add(key);

    if (this.#json) {
      printJson({ at: currentTime(), reporter: node.name, ...notice });
      return;
    }

    const { verbose = false, once = false } = this.#options;
    const isShownByDefault = once
      ? !ROUTINE_EVENTS.has(notice.type) && !SUBMISSION_EVENTS.has(notice.type)
      : !ROUTINE_EVENTS.has(notice.type) || isInTimeline(notice);
    if (!verbose && !isShownByDefault) return;
    const line = SILENT_EVENTS.has(notice.type) ? undefined : this.#lineOf(notice);
    if (line === undefined) return;
    this.say(`${LOCAL_EVENTS.has(notice.type) ? `${node.name}: ` : ""}${line}`);
  }

  /** The live demo words an event as its page does. `--once` and `--verbose` keep the protocol's numbers. */
  #lineOf(notice: AnyNotice): string | undefined {
    const { names } = this;
    if (this.#options.once === true || this.#options.verbose === true) return noticeLine(notice, names);
    if (notice.type !== "session-started") return noticeLine(numberedAsOnPage(notice), names);
    return `session ${notice.session + 1} began with ${counted(notice.clusters.length, "newly drawn cluster")}`;
  }

  #time(): string {
    return `${((currentTime() - this.#startedMs) / 1000).toFixed(1).padStart(6)}s`;
  }

  #count(notice: AnyNotice): void {
    if (notice.type === "session-started") {
      this.#sessions.add(notice.session);
      this.#clusters = Math.max(this.#clusters, notice.clusters.length);
    }
    if (notice.type === "leader-elected") {
      this.#elections.add(`${notice.session}/${notice.scope}/${notice.round}`);
    }
  }
}

/** The live demo prints the routine events that its page lists. */
function isInTimeline(notice: AnyNotice): boolean {
  if (notice.type === "leader-elected") return notice.scope === "central";
  return ["session-started", "assigned", "died", "returned"].includes(notice.type);
}

/** The protocol counts sessions and clusters from 0, and the page from 1. */
function numberedAsOnPage(notice: AnyNotice): AnyNotice {
  if (notice.type === "disputed") return { ...notice, session: notice.session + 1 };
  const hasCluster = notice.type === "assigned" || notice.type === "verdict-settled";
  // The numbers from `DISPUTE_PANEL` up are reserved for special groups of judges, and are not shown.
  if (!hasCluster || notice.cluster >= DISPUTE_PANEL) return notice;
  const choice = notice.type === "assigned" ? notice.choice : undefined;
  return { ...notice, cluster: notice.cluster + 1, ...(choice && { choice: { ...choice, home: choice.home + 1 } }) };
}

/** The key by which duplicate reports are recognized. Undefined for events that are not printed. */
function keyOf(node: NodeProcess, notice: AnyNotice): string | undefined {
  switch (notice.type) {
    case "authority-passed":
      return `authority ${notice.seat} ${notice.to}`;
    case "admitted":
    case "latecomer":
    case "rejected":
    case "removed":
      return `${notice.type} ${notice.node}`;
    case "registration-closed":
    case "contest-ended":
      return notice.type;
    case "contest-known":
    case "registered":
    case "registration-rejected":
    case "name-refused":
    case "roster-superseded":
    case "final-tests-withheld":
    case "false-recovery":
      return `${notice.type} ${node.name}`;
    case "roster":
      return `roster ${notice.epoch}`;
    case "session-started":
      return `session ${notice.session}`;
    case "vote-cast":
      return `vote ${node.name} ${notice.session} ${notice.scope} ${notice.round}`;
    case "leader-elected":
    case "re-election":
      return `${notice.type} ${notice.session} ${notice.scope} ${notice.round}`;
    case "submission-accepted":
    case "verdict-settled":
    case "dead-letter":
      return `${notice.type} ${notice.submission}`;
    case "submission-waits":
      return `waits ${notice.submission} ${notice.reason}`;
    case "submission-refused":
      return `${notice.type} ${notice.submission} ${notice.code}`;
    case "assigned":
      return `assigned ${notice.submission} ${notice.attempt}`;
    case "evaluation-finished":
    case "escalated":
      return `${notice.type} ${node.name} ${notice.submission} ${notice.attempt}`;
    case "quarantined":
    case "released":
      return `${notice.type} ${notice.node} ${timeSlot()}`;
    case "disputed":
    case "dispute-heard":
      return `${notice.type} ${notice.submission}`;
    case "jury-drawn":
      return `jury ${notice.submission} ${notice.attempt}`;
    case "guest-removed":
      return `removed ${notice.guest}`;
    case "died":
      return `died ${notice.peer} ${timeSlot()}`;
    case "notice-posted":
      return `notice ${notice.id}`;
    case "question-asked":
    case "question-answered":
      return `${notice.type} ${notice.question}`;
    case "problem-replaced":
      return `replaced ${notice.problem} ${notice.revision}`;
    case "contest-changed":
      return `changed ${notice.change} ${notice.at}`;
    case "order-void":
      return `void ${notice.order}`;
    case "rejudged":
      return `rejudged ${notice.submission} ${timeSlot()}`;
    case "recovery":
    case "council-recovered":
      return `${notice.type} ${notice.council.join()}`;
    case "excluded":
      return `excluded ${notice.node} ${notice.offence}`;
    case "returned":
      return `returned ${notice.peer} ${timeSlot()}`;
    case "caught-up":
      return notice.to - notice.from > ROUTINE_LAG_BLOCKS ? `caught-up ${node.name} ${notice.to}` : undefined;
    case "fork":
      return `fork ${notice.index}`;
    case "dead-letter-retried":
    case "submission-delayed":
      return `${notice.type} ${notice.submission}`;
    case "clock-changed":
    case "lobby-changed":
    case "review-needed":
    case "judges-changed":
    case "keys-received":
    case "log-replaced":
    case "repair":
    case "resume-unheard":
    case "submission-attested":
    case "submission-retimed":
    case "suspected":
    case "verdict-overridden":
    case "window-opened":
    case "keys-released":
    case "roster-signed":
    case "revealed":
    case "leading":
    case "stood-down":
    case "evaluation-started":
    case "result-received":
    case "progress":
    case "verdicts-confirmed":
    case "queued-command-failed":
    case "fact-refused":
    case "block-committed":
    case "board-changed":
    case "refused":
      return undefined;
  }
}

/** Numbers the half minutes. Reports of an event that can recur, such as a node's death, count as one within a slot. */
function timeSlot(): number {
  return Math.floor(currentTime() / 30_000);
}

/** Names of the demo's nodes by id. */
export function namesOf(nodes: () => readonly NodeProcess[], labels: ReadonlyMap<string, string>): NoticeNames {
  return {
    node: (id: NodeId) => nodes().find((node) => node.id === id)?.name ?? `…${id.slice(-6)}`,
    problem: (id) => `${labels.get(id) ?? "?"} (${id})`,
  };
}
