/** Keeps a contest's schedule, grades and own submissions in small files, for the home page and the grade book. */
import Mutex from "p-mutex";
import * as v from "valibot";
import { currentTime, delay, setTimeout, timeoutSignal } from "../../system/clock/index.ts";
import { logFailure } from "../../system/errors/index.ts";
import { gradesRevision } from "../api/classes/index.ts";
import { majorityFor, type NodeService } from "../api/service/index.ts";
import { problemsSharedWithSolvers, reviewOf } from "../../sessions/index.ts";
import { endOf, type PastSubmission, pastSubmissionOf, withOvertime } from "../../protocol/contest/index.ts";
import { expectsReruns } from "../../protocol/model/majority-counts.ts";
import { stateFile, type StateFile, writeIn } from "../../system/files/index.ts";
import { isEarlierNode, type Schedule, SCHEDULE_FILE, scheduleIn } from "../node/config/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";
import { saveGrades } from "../classroom/operations/contests.ts";

const pastSubmission = v.custom<PastSubmission>((value) => v.is(v.object({ problem: v.string() }), value));
const HISTORY_FILE = stateFile("history.json", v.array(pastSubmission), { hasSpare: false });
const SUBMISSIONS_MAX = 10_000;
/** Changes come in bursts. The files are derived from the store, so a crash in between loses nothing. */
const GATHER_MS = 1_000;
/** Computing a crowd's grades holds up its receipts. */
const GATHER_MS_PER_GUEST = 60;
/** Up to this many guests, computing the grades delays no receipt noticeably. */
const FEW_GUESTS_MAX = 500;
/** The next command of a script chooses its contest by the schedule that these notices change. */
const URGENT: ReadonlySet<string> = new Set(["contest-known", "contest-changed", "authority-passed", "clock-changed"]);
/** A node that fails while it is asked for its teams never answers. */
const CLOSE_MS_MAX = 3_000;
/** The clock is corrected by small amounts all the time, and each would cost a write. */
const OFFSET_UNIT_MS = 10_000;

/** Newest first. Empty if the contest has not been opened since 0.3.0. */
export async function historyIn(directory: string): Promise<readonly PastSubmission[]> {
  return HISTORY_FILE.read(directory) ?? [];
}

export { saveGrades };

export class SummaryKeeper {
  readonly #node: RunningNode;
  readonly #service: NodeService;
  readonly #addedAt: number | undefined;
  readonly #written = new Map<string, string>();
  readonly #stops: readonly (() => void)[];
  /** While the contest is open, the saved grades serve only its archives and its club's standings. */
  #savedRevision: string | undefined;
  #testsGivenOut: Schedule["testsGivenOut"];
  #timer: NodeJS.Timeout | undefined;
  #isClosing = false;
  readonly #saveLock = new Mutex();

  constructor(node: RunningNode, service: NodeService) {
    this.#node = node;
    this.#service = service;
    this.#addedAt = (scheduleIn(node.settings.dataDirectory) ?? { addedAt: currentTime() }).addedAt;
    this.#testsGivenOut = scheduleIn(node.settings.dataDirectory)?.testsGivenOut;
    const loggedCount = (): number => node.state.live?.ledger.maps.guests.size ?? 0;
    // Before the start, the roster has the crowd. The first save does not wait for it.
    const guestCount = (): number =>
      this.#savedRevision === undefined ? loggedCount() : Math.max(loggedCount(), node.organizing.roster.size);
    const soon = (): void => {
      const waitMs = Math.max(GATHER_MS, GATHER_MS_PER_GUEST * guestCount());
      this.#timer ??= setTimeout(() => void this.save(), waitMs).unref();
    };
    const onNotice = ({ type }: { readonly type: string }): void => {
      if (!URGENT.has(type)) return soon();
      // Each of the organizer's commands is urgent, even an announcement. Only a club's standings wait for the grades.
      if (guestCount() > FEW_GUESTS_MAX && !standingsRevision(node).startsWith("public")) {
        setTimeout(() => void this.#exclusively(async () => await this.#saveSchedule()), 0).unref();
        return soon();
      }
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => void this.save(), 0).unref();
    };
    soon();
    this.#stops = [node.subscribe(onNotice), node.practice.submissions.subscribe(soon)];
  }

  /** Never rejects: a summary that could not be written is only out of date. */
  async save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    await this.#exclusively(async () => await this.#save());
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    for (const stop of this.#stops) stop();
    const saved = this.save().then(async () => await saveGrades(this.#node, true));
    await Promise.race([saved, delay(CLOSE_MS_MAX, undefined, { ref: false })]);
  }

  async #exclusively(save: () => Promise<void>): Promise<void> {
    await this.#saveLock.withLock(save).catch(logFailure("save the contest's summary"));
  }

  async #saveSchedule(): Promise<void> {
    const node = this.#node;
    const { startsAt, endsAt: ownEnd, final, clock } = node.status();
    const timeline = node.organizing.isOrganizer ? node.state.live?.ledger.administration.timeline : undefined;
    // A later sitting must be resumed after a restart, however long ago the others have finished.
    const endsAt = timeline === undefined ? ownEnd : endOf(withOvertime(timeline));
    const awaitsNodes = final && (reviewOf(node.state)?.unheard.total ?? 0) > 0;
    // The system's clock may be set right while the contest is closed.
    const clockOffsetMs = this.#isClosing ? 0 : Math.trunc(clock.offsetMs / OFFSET_UNIT_MS) * OFFSET_UNIT_MS;
    // Solvers keep the tests when their pool shrinks again.
    this.#testsGivenOut = { ...this.#testsGivenOut, ...testsGivenOutBy(node) };
    const schedule: Schedule = {
      startsAt,
      endsAt: node.state.live === null ? null : endsAt,
      isFinal: final,
      addedAt: this.#addedAt,
      organizes: node.organizing.isOrganizer,
      isEarlier: isEarlierNode(node),
      ...(clockOffsetMs !== 0 && { clockOffsetMs }),
      ...(awaitsNodes && { awaitsNodes }),
      ...(final && expectsReruns(majorityFor(node.state, true).majority) && { awaitsReruns: true }),
      ...(passesOnStandbys(node) && { passesOnStandbys: true }),
      ...(node.state.config.role === "sage" && { testsGivenOut: this.#testsGivenOut }),
    };
    await this.#write(SCHEDULE_FILE, schedule);
  }

  async #save(): Promise<void> {
    const node = this.#node;
    const manifest = node.manifest();
    if (manifest === null) return;
    await this.#saveSchedule();
    const revision = `${gradesRevision(node)} ${standingsRevision(node)}`;
    if (revision !== this.#savedRevision) await saveGrades(node, false);
    this.#savedRevision = revision;
    if (node.state.config.role === "sage") return;
    // After a login, the submissions are the team's.
    const { node: of, points } = await this.#service.ask("node", {});
    const signal = timeoutSignal(GATHER_MS);
    const reply = this.#service.ask("submissions", { of, countMax: SUBMISSIONS_MAX }, { signal });
    const timeout = new Promise<undefined>((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
    const { secrecy } = node.status();
    const history = (await Promise.race([reply, timeout]))?.submissions.map((each) =>
      pastSubmissionOf(each, node.named(manifest.problems), points, secrecy),
    );
    if (history !== undefined) await this.#write(HISTORY_FILE, history);
  }

  async #write<T>(file: StateFile<T, unknown>, value: Parameters<typeof file.write>[1]): Promise<void> {
    const text = JSON.stringify(value);
    if (this.#written.get(file.name) === text) return;
    const { dataDirectory } = this.#node.settings;
    await writeIn(dataDirectory, async () => await file.write(dataDirectory, value));
    this.#written.set(file.name, text);
  }
}

/** Changes with whatever a finished round adds to its club's standings. */
function standingsRevision(node: RunningNode): string {
  if (node.organizing.classLink.club === undefined) return "";
  const { phase, frozen, judged } = node.status();
  return phase === "ended" && !frozen ? `public ${judged}` : "hidden";
}

function testsGivenOutBy(node: RunningNode): Schedule["testsGivenOut"] {
  const ledger = node.state.live?.ledger;
  if (ledger === undefined || node.state.config.role !== "sage") return {};
  return ledger.secrecy.rootKeys.size > 0 || node.solutions.areTestsPublished
    ? Object.fromEntries(ledger.basis.manifest.problems.map(({ id }) => [id, "published"]))
    : Object.fromEntries(problemsSharedWithSolvers(ledger).map((id) => [id, "solvers"]));
}

/** A standby that was removed may still have the recovery key, and must not get into the next round with it. */
function passesOnStandbys({ organizing }: RunningNode): boolean {
  const { current, removed } = organizing.organizerMachines();
  return organizing.isOrganizer && current.length > 1 && removed.length === 0;
}
