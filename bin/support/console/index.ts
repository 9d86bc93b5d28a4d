/** The console output of a running node: event lines and, on a terminal, the time left below them. */
import { processWide } from "../../../system/platform/index.ts";
import { stripVTControlCharacters } from "node:util";
import Mutex from "p-mutex";
import { currentTime, poll, setTimeout, trackWork } from "../../../system/clock/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import type { Notice } from "../../../sessions/index.ts";
import type { ForumChanged, NetworkChanged, NodeNotice } from "../../../src/node/runtime/index.ts";
import { forumText } from "../forum-text.ts";
import { concealmentOf } from "../hidden-board.ts";
import { noticeLine } from "../notices.ts";
import { columns, fitted, forTerminal, otherTerminal, print, printable, Progress, styled } from "../output.ts";
import { checkLine } from "../result-check.ts";
import { type ClockReading, milestones } from "./milestones.ts";
import { NodeNames, type ConsoleNode } from "./names.ts";
import { personalLine } from "./people.ts";
import { TeamConsole, type TeamSource } from "./team.ts";
import { commandScope, hinted } from "../command-scope.ts";
import { labelOf } from "../contests.ts";
import { warnUnknown } from "../unknown.ts";

export type { ConsoleNode } from "./names.ts";

/** How often the contest clock is checked. */
const POLL_INTERVAL_MS = 1_000;

/** A machine that wakes from sleep takes a few seconds to reconnect, which is no reason for advice. */
const TROUBLE_DELAY_MS = 6_000;

/**
 * A page's report of its clock can wait in a socket while this machine sleeps, and then makes that clock look slow.
 * Every page sends another within this time.
 */
const GUEST_CLOCK_DELAY_MS = 50_000;

/** The consoles that print to this process's own terminal. If there are several, each line names its contest. */
const inOwnTerminal = processWide(() => new Set<NodeConsole>());

type ClockChanged = Extract<Notice, { readonly type: "clock-changed" }>;

export interface NodeConsoleOptions {
  readonly node: ConsoleNode;
  readonly served?: TeamSource;
  /** Everything that happens in the contest. */
  readonly verbose: boolean;
  /** Lets the command supply its own line for a notice. If it returns undefined, the default line is used. */
  readonly line?: (notice: NodeNotice) => string | undefined;
  /** Notices that are never printed. */
  readonly isSilent?: (notice: NodeNotice) => boolean;
}

export class NodeConsole {
  readonly progress = new Progress();
  readonly #options: NodeConsoleOptions;
  readonly #names: NodeNames;
  readonly #team: TeamConsole | undefined;
  #network: NetworkChanged | undefined;
  #troubleTimer: NodeJS.Timeout | undefined;
  #clockTimer: NodeJS.Timeout | undefined;
  #hasClockWarning = false;
  readonly #offline = new Set<unknown>();
  #isRegistered = false;
  #countdown: string | undefined;
  #last: ClockReading | undefined;
  /** The state of the log at the last check of the final results, and the line that was printed. */
  #checked = { version: "", line: "", isPartial: false };
  /** Keeps lines in the order of their notices, although some need a request to the node. */
  readonly #printLock = new Mutex();

  constructor(options: NodeConsoleOptions) {
    this.#options = options;
    this.#names = new NodeNames(options.node);
    const { node, served } = options;
    if (served !== undefined && otherTerminal.getStore() === undefined) inOwnTerminal().add(this);
    const now = (): number => currentTime() + node.status().clock.offsetMs;
    this.#team = served && this.#inScope(() => new TeamConsole(served, this.#names, now, (text) => this.say(text)));
    const checkClock = (): void => this.#inScope(() => this.#checkClock());
    checkClock();
    const stopPolling = poll(checkClock, POLL_INTERVAL_MS);
    const untrack = trackWork(() => ({ busy: this.#printLock.isLocked ? ["printing a notice"] : [] }));
    // The process may live on for its other contests.
    served?.stopped.addEventListener("abort", () => {
      inOwnTerminal().delete(this);
      stopPolling();
      untrack();
      clearTimeout(this.#troubleTimer);
      clearTimeout(this.#clockTimer);
      this.progress.clear();
    });
  }

  say(text: string): void {
    this.progress.clear();
    print(forTerminal(this.#named(text)));
  }

  /** Makes the hints in `work` name this contest. The label is read each time, because other contests come and go. */
  #inScope<T>(work: () => T): T {
    const directory = this.#options.node.settings?.dataDirectory;
    const scope = {
      hasNamed: true,
      get label() {
        return directory === undefined ? undefined : labelOf(directory);
      },
    } as const;
    return commandScope.run(scope, work);
  }

  #named(text: string): string {
    const name = inOwnTerminal().size > 1 && inOwnTerminal().has(this) ? this.#options.node.status().name : null;
    return name === null || stripVTControlCharacters(text).startsWith(`${name} `)
      ? text
      : `[${printable(name)}] ${text}`;
  }

  onNotice(notice: NodeNotice): void {
    this.#inScope(() => this.#show(notice));
  }

  #show(notice: NodeNotice): void {
    const { isSilent } = this.#options;
    this.#names.onNotice(notice);
    if (isSilent?.(notice) === true) return;
    if (notice.type === "network-changed") return this.#onNetworkChanged(notice as NetworkChanged);
    if (notice.type === "forum-changed") return this.say(forumText(notice as ForumChanged));
    if (notice.type === "clock-changed") return this.#onClockChanged(notice as ClockChanged);
    if (this.#isFalseAlarm(notice) || this.#isRepeatedWelcome(notice)) return;
    if (this.#team?.isSignedIn === true && notice.type.startsWith("question-")) return;
    this.#print(notice);
  }

  #print(notice: NodeNotice): void {
    const { node, verbose, line } = this.#options;
    const own = line?.(notice);
    if (own !== undefined) return this.say(own);
    void this.#printLock.withLock(async () => {
      const personal = await personalLine(node, this.#names, notice).catch(warnUnknown("the details of an event"));
      const text =
        personal ?? (verbose ? noticeLine(notice as Parameters<typeof noticeLine>[0], this.#names) : undefined);
      if (text !== undefined) this.say(text);
    });
  }

  #onClockChanged(notice: ClockChanged): void {
    const { warning } = notice;
    const isUnannounced = this.#clockTimer !== undefined && !this.#hasClockWarning;
    clearTimeout(this.#clockTimer);
    this.#clockTimer = undefined;
    const announce = (): void => {
      this.#hasClockWarning = warning !== null;
      this.#print(notice);
    };
    if (warning?.cause === "guests" && warning.aheadMs > 0)
      this.#clockTimer = setTimeout(announce, GUEST_CLOCK_DELAY_MS).unref();
    else if (warning !== null || !isUnannounced) announce();
  }

  #onNetworkChanged(now: NetworkChanged): void {
    const before = this.#network;
    this.#network = now;
    const { trouble } = now;
    if (trouble !== before?.trouble) clearTimeout(this.#troubleTimer);
    if (trouble !== null && trouble !== before?.trouble)
      this.#troubleTimer = setTimeout(() => this.#reportTrouble(trouble), TROUBLE_DELAY_MS).unref();
    // The number changes whenever a node joins or finds a direct path, so only `dikast status` gives it.
    const wasNeeded = (before?.dependents ?? 0) > 0;
    if (now.dependents > 0 && !wasNeeded)
      this.say(styled("yellow", "at least one node depends on this machine and will be cut off if it stops"));
    if (now.dependents === 0 && wasNeeded) this.say("no node depends on this machine any more");
  }

  /** Everyone leaves after the final results, and a contestant can practise without them. */
  #reportTrouble(trouble: string): void {
    const { role, final, frozen, undelivered } = this.#options.node.status();
    if (role === "participant" && final && !frozen && undelivered === 0) return;
    this.say(styled("yellow", hinted(printable(trouble))));
  }

  /** One lost packet makes a peer a suspect for a moment. People hear only of a peer that is declared offline. */
  #isFalseAlarm({ type, peer }: NodeNotice & { readonly peer?: unknown }): boolean {
    if (type === "died") this.#offline.add(peer);
    return type === "suspected" || (type === "returned" && !this.#offline.delete(peer));
  }

  /** The sage and each of its standbys may admit this node. */
  #isRepeatedWelcome({ type }: NodeNotice): boolean {
    if (type === "registration-rejected") this.#isRegistered = false;
    if (type !== "registered") return false;
    const wasRegistered = this.#isRegistered;
    this.#isRegistered = true;
    return wasRegistered;
  }

  async #checkResults(): Promise<void> {
    const { node, served } = this.#options;
    const { asOf, frozen, hasLateFacts, undelivered, blocks } = node.status();
    // The keys of frozen verdicts follow the unfreeze in later blocks.
    const version = [asOf, frozen, hasLateFacts, undelivered, this.#checked.isPartial && !frozen && blocks].join();
    if (version === this.#checked.version) return;
    this.#checked.version = version;
    const check = (await served?.service.ask("result-check", {}).catch(warnUnknown("whether the results are right")))
      ?.check;
    if (check == null) return;
    const line = checkLine(check);
    if (line !== this.#checked.line) this.say(line);
    this.#checked = { version, line, isPartial: check.isPartial };
  }

  #checkClock(): void {
    const status = this.#team?.status ?? this.#options.node.status();
    const now = currentTime() + status.clock.offsetMs;
    const reading = { status, atMs: now, concealment: concealmentOf(this.#options.node.manifest()?.rules) };
    for (const line of milestones(this.#last, reading)) this.say(line);
    this.#last = reading;
    if (status.final) void this.#checkResults();
    const { phase, endsAt, startsAt, paused } = status;
    this.#countdown = undefined;
    if (phase === "running" && endsAt !== null && !paused) this.#countdown = `${formatDuration(endsAt - now)} left`;
    else if (phase === "waiting" && startsAt !== null && startsAt > now)
      this.#countdown = `starts in ${formatDuration(startsAt - now)}`;
    if (this.#countdown !== undefined) this.#showCountdowns();
  }

  /** The contests in one terminal share its last line, which cannot be rewritten if it wraps. */
  #showCountdowns(): void {
    const sharing = inOwnTerminal().has(this) ? [...inOwnTerminal()] : [this];
    const parts = sharing.flatMap((other) => (other.#countdown === undefined ? [] : other.#named(other.#countdown)));
    this.progress.show(fitted(parts.join("  "), (columns() || 80) - 1));
  }
}
