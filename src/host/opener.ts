/** Opens a data directory's stored contests when the process starts, or when a page or a guest asks for one. */
import { currentTime } from "../../system/clock/index.ts";
import { AbortError, FILE_ERRORS, handledElsewhere, logFailure, logRoutine } from "../../system/errors/index.ts";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { isRoomPreset, presetIn, presetOfFolder } from "../api/service/index.ts";
import {
  contestsIn,
  hasLeft,
  isFinished,
  isKnownAsEarlier,
  type KnownContest,
  markLeft,
  scheduleIn,
  type Settings,
  stageOf,
} from "../node/config/index.ts";
import { connectionNameOf } from "../node/network/index.ts";
import type { StoredContests } from "../servers/guests/index.ts";
import type { ContestPlan, ContestRun } from "./contest-run.ts";
import { keptInRoom, opensToOthers, wasPublic } from "./own-reach.ts";
import { onFreePorts, storedPlan, whileReading } from "./reading.ts";
import { leaveReplaced } from "./replaced.ts";
import { isRestored } from "./restored.ts";
import { besideOthers, keptSettings, savedSettings } from "./saved-settings.ts";
import type { OtherRounds, RunningNode } from "../node/runtime/index.ts";

/** What the opener needs of the process. */
export interface OpeningHost {
  readonly isEnding: boolean;
  readonly options: {
    readonly root: string;
    readonly settings: Settings;
    readonly isKept: boolean;
    readonly resume: (contest: string, settings: Settings) => Promise<ContestPlan>;
    readonly onFailure: (error: unknown) => void;
  };
  readonly runs: readonly ContestRun[];
  runIn(directory: string): ContestRun | undefined;
  run(plan: ContestPlan): ContestRun;
}

const DAY_MS = 86_400_000;
/** A contest that has not started or been opened for this long was given up. An ended one expects no guests. */
const ABANDONED_MS = 30 * DAY_MS;
const NO_ACCESS = { guests: "off", guestsUrl: "", internet: "off", juryPort: 0, juryUrl: "" } as const;

export class Opener {
  /** The contests that their drafts will replace, by the real path of the draft's folder. */
  readonly redrafted = new Map<string, KnownContest>();
  /** The folders of the contests that no one has stopped on purpose, so that any request opens them again. */
  readonly closedAsUnused = new Set<string>();
  /** The same folders, by the name of their contests' connections. */
  readonly #closedByName = new Map<string, string>();
  readonly #host: OpeningHost;
  readonly #opening = new Map<string, Promise<ContestRun>>();
  readonly #summarizing = new Map<string, Promise<void>>();
  readonly #reading = new Map<string, Promise<unknown>>();

  constructor(host: OpeningHost) {
    this.#host = host;
  }

  contests(): readonly KnownContest[] {
    return contestsIn(this.#host.options.root);
  }

  at(path: string): KnownContest | undefined {
    return this.contests().find(({ contest }) => contestPath(contest) === path);
  }

  /** The settings for a new contest from the page. */
  settings(): Settings {
    const { options, runs } = this.#host;
    return runs.length === 0 ? options.settings : this.#besideOthers();
  }

  /** Whether the command's way in from other networks was typed for its own contest, and so opens no other. */
  get isOpenedForOneContest(): boolean {
    const { options, runs } = this.#host;
    return !options.isKept && runs.some(({ plan }) => plan.isOpenedByCommand === true);
  }

  /** A lesson or an exam takes over the command's public address only beside another one, as in a remote course. */
  async settingsFor(folder: string): Promise<Settings> {
    const { options, runs } = this.#host;
    const settings = this.settings();
    if (options.isKept || !opensToOthers(settings) || !isRoomPreset(await presetOfFolder(folder))) return settings;
    for (const { directory } of runs)
      if ((await wasPublic(directory)) && isRoomPreset(await presetIn(directory))) return settings;
    return keptInRoom(settings);
  }

  /** The API of `dikast web` is for all contests, but that of another command only for its own. */
  #besideOthers(): Settings {
    const { settings, isKept } = this.#host.options;
    return { ...besideOthers(settings), api: isKept ? settings.api : "off" };
  }

  /** Resolves when the contest is served. @throws whatever keeps it from starting */
  async open(known: KnownContest, isForGuests = false): Promise<ContestRun> {
    const { directory } = known;
    const opening =
      this.#opening.get(directory) ?? this.#open(known, isForGuests).finally(() => this.#opening.delete(directory));
    this.#opening.set(directory, opening);
    return await opening;
  }

  /** A contest that is not open is read without a network for as long as `use` takes, and opens only after that. */
  async withNode<T>(known: KnownContest, use: (node: RunningNode) => Promise<T>): Promise<T> {
    const { directory } = known;
    await this.#summarizing.get(directory)?.catch(handledElsewhere);
    const run = this.#host.runIn(directory);
    const busy =
      this.#reading.get(directory) ?? this.#opening.get(directory) ?? (run?.isEnding ? run.ended : undefined);
    if (busy !== undefined) return await busy.catch(handledElsewhere).then(async () => await this.withNode(known, use));
    if (run !== undefined)
      return await run.ready.then(async () => await use(run.node as RunningNode)).finally(run.activity.begin());
    const reading = whileReading(known, this.#host.options.settings, use).finally(() =>
      this.#reading.delete(directory),
    );
    this.#reading.set(directory, reading);
    return await reading;
  }

  closeUnused(run: ContestRun): void {
    this.closedAsUnused.add(run.directory);
    if (run.node?.organized !== undefined) this.#closedByName.set(connectionNameOf(run.node.contest), run.directory);
    run.end("no one has used it for a while");
  }

  /** A contestant has come back to practise, and dialled the port that the contest shared. */
  onUnknownConnection(name: string): void {
    const directory = this.#closedByName.get(name);
    if (directory === undefined) return;
    this.#closedByName.delete(name);
    const known = this.contests().find((each) => each.directory === directory);
    if (known !== undefined && this.closedAsUnused.has(directory) && !hasLeft(directory))
      this.open(known, true).catch(this.#host.options.onFailure);
  }

  /** Takes a contest offline, even while it starts. */
  async stop(directory: string): Promise<void> {
    this.closedAsUnused.delete(directory);
    await this.#opening.get(directory)?.catch(handledElsewhere);
    const run = this.#host.runIn(directory);
    run?.end("asked to stop");
    await run?.ended;
  }

  /** Lets a contest that was left run again. If it is open for reading, it is closed. */
  async takeBack(directory: string): Promise<void> {
    if (!hasLeft(directory)) return;
    await this.stop(directory);
    await markLeft(directory, false);
  }

  /** Starts a contest that no command waits for. */
  async start(plan: ContestPlan): Promise<ContestRun> {
    const run = this.#host.run(plan);
    await run.ready;
    run.ended.catch(this.#host.options.onFailure);
    return run;
  }

  /** Resumes every contest that is not over. One that fails is reported, and does not hold up the others. */
  async resumeAll(): Promise<void> {
    await leaveReplaced(this.contests()).catch(this.#host.options.onFailure);
    for (const known of this.contests()) {
      if (known.isRunning && !this.#summarizing.has(known.directory) && !this.#reading.has(known.directory)) continue;
      try {
        await this.#summarize(known);
        if (isStillOn(known, currentTime())) await this.open(known);
      } catch (error) {
        this.#host.options.onFailure(error);
      }
    }
    await this.#keepGuestsAddresses().catch(this.#host.options.onFailure);
  }

  /** Guests can come back to finished contests only at an address that some open contest serves. */
  async #keepGuestsAddresses(): Promise<void> {
    const { loadGuests } = await import("../servers/guests/index.ts");
    const served = new Set([0]);
    // The running contests come first.
    for (const known of this.contests()) {
      const { directory, isRunning } = known;
      const { port, isRefused } = await loadGuests(directory);
      const endedAt = scheduleIn(directory)?.endsAt ?? known.usedAt ?? 0;
      const isRecent = isOver(directory) && currentTime() - endedAt < ABANDONED_MS;
      if (served.has(port) || isRefused || staysOffline(directory) || !(isRunning || isRecent)) continue;
      served.add(port);
      await this.open(known, true);
    }
  }

  /** For the home page. A contest that cannot be read reports that when it is opened. */
  async summarizeAll(): Promise<void> {
    for (const known of this.contests())
      await this.#summarize(known).catch(logRoutine(FILE_ERRORS, "summarize a contest"));
  }

  /** The finished contests that guests took part in. They are opened when a guest comes back. */
  forGuests(): StoredContests {
    return {
      list: () =>
        this.contests()
          .filter(({ directory }) => isOver(directory) && !staysOffline(directory))
          .map(({ contest, name, directory }) => ({ contest, name: name ?? "", directory })),
      wasPublic,
      open: async (contest) => {
        const known = this.at(contestPath(contest));
        if (known !== undefined) await this.open(known, true);
      },
    };
  }

  /** A contest that this machine can only read is left out, because it neither hands on its log nor continues it. */
  roundsBeside(own: string): OtherRounds {
    const organized = (): readonly KnownContest[] =>
      this.contests().filter(({ role, directory }) => {
        const isReadOnly = staysOffline(directory) || isKnownAsEarlier(directory);
        return directory !== own && !isReadOnly && (scheduleIn(directory)?.organizes ?? role === "sage");
      });
    return {
      list: () =>
        organized().map(({ contest, directory }) => ({ contest, isFinal: scheduleIn(directory)?.isFinal === true })),
      open: (contest) => {
        const known = organized().find((each) => each.contest === contest);
        if (known !== undefined)
          this.open(known, true).catch(logFailure("open a round whose end a machine has missed"));
      },
    };
  }

  /** Earlier releases kept no full summary. Reading the contest once writes it, and changes nothing else. */
  async #summarize(known: KnownContest): Promise<void> {
    const { directory, isRunning } = known;
    const isOpen = isRunning || this.#opening.has(directory) || this.#host.runIn(directory) !== undefined;
    if (!isOpen && scheduleIn(directory)?.isEarlier === undefined && !this.#summarizing.has(directory))
      this.#summarizing.set(
        directory,
        whileReading(known, this.#host.options.settings, async () => {}),
      );
    await this.#summarizing.get(directory);
  }

  async #open(known: KnownContest, isForGuests: boolean): Promise<ContestRun> {
    await this.#summarizing.get(known.directory)?.catch(handledElsewhere);
    await this.#reading.get(known.directory)?.catch(handledElsewhere);
    const running = this.#host.runIn(known.directory);
    running?.activity.touch();
    if (running?.isEnding === false) return await running.ready.then(() => running);
    await running?.ended.catch(handledElsewhere);
    // After Ctrl-C, a pupil's page that is still open asks for its lesson again, and would hold up the exit.
    if (this.#host.isEnding) throw new AbortError("dikast is stopping");
    const { isKept, resume } = this.#host.options;
    const hasRivals = this.contests().some(
      (other) => other.contest !== known.contest && isStillOn(other, currentTime()),
    );
    const ofCommand = hasRivals ? this.#besideOthers() : this.settings();
    // The options of `dikast web` are meant for every contest, but those of `dikast sage` only for its own.
    const given = isKept || (await wasPublic(known.directory)) ? ofCommand : keptInRoom(ofCommand);
    const saved = await (isKept ? keptSettings(known.directory, given) : savedSettings(known.directory));
    const settings = { ...given, ...saved, ...(!isKept && { explicit: [] }) };
    if (hasLeft(known.directory)) return await this.start(await storedPlan(known, settings, true));
    if (!isOver(known.directory)) {
      // Otherwise `dikast sage --guests` would let guests into every contest that it resumes.
      const own = isKept ? settings : { ...settings, ...NO_ACCESS };
      return await this.start(await resume(known.contest, own));
    }
    try {
      const plan = await storedPlan(known, { ...settings, api: isKept ? given.api : "off" }, false);
      // Its port may belong to another program by now. Guests can do without it, but not with a read-only contest.
      return await this.start({ ...plan, isForGuests }).catch(async (error: unknown) => {
        logRoutine(FILE_ERRORS, "open a contest on its earlier port")(error);
        return await this.start({ ...onFreePorts(plan), isForGuests });
      });
    } catch (error) {
      // Its address may belong to another network.
      logFailure("open a contest at its stored address")(error);
      return await this.start({ ...(await storedPlan(known, settings, true)), isForGuests });
    }
  }
}

/** A contest stays online for a day after its end, until it is final, no node is missing and the reruns are done. */
export function isStillOn({ directory, usedAt }: KnownContest, nowMs: number): boolean {
  const schedule = scheduleIn(directory);
  if (schedule === undefined || schedule.isEarlier === true || staysOffline(directory)) return false;
  if (schedule.startsAt === null) return nowMs - (usedAt ?? 0) < ABANDONED_MS;
  const isFinal = schedule.isFinal && schedule.awaitsNodes !== true && schedule.awaitsReruns !== true;
  return stageOf({ ...schedule, isFinal }, nowMs - DAY_MS) !== "finished";
}

/** A contest of an earlier protocol never continues, even if it was paused. */
function isOver(directory: string): boolean {
  return isFinished(directory) || isKnownAsEarlier(directory);
}

function staysOffline(directory: string): boolean {
  return isRestored(directory) || hasLeft(directory);
}
