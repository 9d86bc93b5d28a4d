/**
 * Gets the reports (test results and compiler messages) that this machine lacks. A judge sends a guest's report once,
 * to the hosts that are there, so one that was off or has only just recovered the contest has missed it.
 *
 * The organizer's machines fetch each other's in the background, because the other one may be lost later. Any other
 * host asks them when a guest opens her submission. If no machine has the report, the organizer's makes it again.
 */
import type { Connection } from "@libp2p/interface";
import Mutex from "p-mutex";
import { setInterval } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../../protocol/ledger/submission.ts";
import {
  codec,
  DETAIL_BYTES_MAX,
  type Hash,
  type JudgeResult,
  type NodeId,
  STORED,
} from "../../../protocol/model/index.ts";
import { detail } from "../../../protocol/model/messages/evaluation.ts";
import { type Detail, isSecretLevel, withDetailPadding } from "../../../protocol/model/secrecy.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { channelFor, plainDetailOf, protectDetail } from "../../../sessions/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { bestConnection } from "../network/paths.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { KEY_END, type Store } from "../store/index.ts";
import { speaksForContest } from "./authority.ts";
import { resultWriteOf, storedReport } from "./stored-results.ts";

const SWEEP_MS = 5_000;
/** The report on a younger verdict is probably on its way. */
const ARRIVAL_MS = 5_000;
/** Until then, the judge still sends it to every host that it hears of. */
const GIVEN_UP_MS = 60_000;
/** A restarted machine looks for every report on its disk, and must not keep it busy. */
const CHECKED_PER_SWEEP = 2_000;
const ASKED_AT_ONCE = 64;
/** A reply ends with the report that reaches this size. */
const REPLY_BYTES = 128 * 1024;
const RERUNS_WAITING_MAX = 100;

const request = codec.struct({ contest: codec.hash, submissions: codec.list(codec.hash, ASKED_AT_ONCE) });
const PROTOCOL = { name: "/dikast/reports/1", request, requestBytesMax: 8 * 1024, timeoutMs: 5_000, streamsMax: 32 };
/** The reports on the first of those submissions, in order. */
const REPLY = {
  shape: codec.list(codec.nullable(detail), ASKED_AT_ONCE),
  bytesMax: REPLY_BYTES + 2 * DETAIL_BYTES_MAX,
};

type Judged = LedgerSubmission & { readonly verdict: LedgerVerdict };
/** Runs the submission on this machine. Undefined if its source is not here, though a browser may yet give it back. */
type Judge = (signal: AbortSignal) => Promise<JudgeResult | undefined>;

export class MissingReports {
  readonly #machine: NodeMachine;
  readonly #host: Libp2pHost;
  readonly #store: Store;
  /** This machine has the report on these verdicts, or has erased it. */
  readonly #settled = new WeakSet<LedgerVerdict>();
  /** What the machine at the other end has said it lacks. It is asked again on a new connection. */
  readonly #lacking = new WeakMap<Connection, WeakSet<LedgerVerdict>>();
  readonly #reruns = new WeakMap<LedgerVerdict, Promise<void>>();
  readonly #rerunLock = new Mutex();
  #rerunsWaiting = 0;
  #timer: NodeJS.Timeout | undefined;
  #sweeping: Promise<void> | undefined;
  readonly #stopping = new AbortController();

  /** `store` is the state machine's. */
  constructor(machine: NodeMachine, host: Libp2pHost, store: Store) {
    this.#machine = machine;
    this.#host = host;
    this.#store = store;
  }

  async start(): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, async ({ contest, submissions }, client) =>
      contest === this.#machine.participant.contest ? await this.#answer(submissions, client) : undefined,
    );
    const sweep = async (): Promise<void> => {
      await this.#sweep().catch(logFailure("fetch missing test results"));
      this.#sweeping = undefined;
    };
    this.#timer = setInterval(() => void (this.#sweeping ??= sweep()), SWEEP_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopping.abort();
  }

  /** Resolves once the disk has the report, or no one can supply it. */
  async obtain(id: Hash, judge: Judge): Promise<void> {
    const { live, now } = this.#machine.participant;
    const submission = live?.ledger.submissions.get(id);
    if (this.#timer === undefined || submission === undefined || !this.#isDue(submission)) return;
    await this.#fetch([submission], this.#sources());

    const { verdict } = submission;
    if (this.#settled.has(verdict) || !this.#isOrganizer() || now - verdict.at < GIVEN_UP_MS) return;
    if (!this.#reruns.has(verdict) && this.#rerunsWaiting < RERUNS_WAITING_MAX)
      this.#reruns.set(verdict, this.#rerun(submission, judge).catch(logFailure("run a submission for its report")));
    await this.#reruns.get(verdict);
  }

  #isOrganizer(node = this.#machine.participant.self): boolean {
    return speaksForContest(this.#machine, node);
  }

  #isDue(submission: LedgerSubmission): submission is Judged {
    const { verdict, submitter } = submission;
    const { live, now } = this.#machine.participant;
    if (verdict === null || this.#settled.has(verdict) || now - verdict.at < ARRIVAL_MS) return false;
    return live?.ledger.maps.guests.has(submitter) === true;
  }

  /** A report bears no signature, so only the organizer's machines are believed. */
  #sources(): readonly Connection[] {
    const holders = this.#machine.seats()?.holders() ?? [];
    return holders.flatMap((id) => (this.#isOrganizer(id) ? (bestConnection(this.#host, id) ?? []) : []));
  }

  #lackingAt(source: Connection): WeakSet<LedgerVerdict> {
    const lacking = this.#lacking.get(source) ?? new WeakSet();
    this.#lacking.set(source, lacking);
    return lacking;
  }

  async #sweep(): Promise<void> {
    const sources = this.#isOrganizer() ? this.#sources() : [];
    if (sources.length === 0) return;
    const due = [...(this.#machine.participant.live?.ledger.submissions.values() ?? [])]
      .filter((submission) => this.#isDue(submission))
      .filter(({ verdict }) => sources.some((source) => !this.#lackingAt(source).has(verdict)));
    // The newest are the ones that people look at.
    await this.#fetch(due.slice(-CHECKED_PER_SWEEP).reverse(), sources);
  }

  async #fetch(submissions: readonly Judged[], sources: readonly Connection[]): Promise<void> {
    for (const { id, verdict } of submissions) {
      if (this.#stopping.signal.aborted) return;
      const held = this.#machine.participant.details.get(id);
      const isInMemory = held?.compileLog != null && held.attempt === verdict.statement.attempt;
      if (isInMemory || (await this.#stored(id)) !== null || (await this.#isErased(id))) this.#settled.add(verdict);
    }
    for (const source of sources) {
      const lacking = this.#lackingAt(source);
      const wanted = submissions.filter(({ verdict }) => !this.#settled.has(verdict) && !lacking.has(verdict));
      while (wanted.length > 0) {
        const asked = wanted.slice(0, ASKED_AT_ONCE).map(({ id }) => id);
        const body = { contest: this.#machine.participant.contest, submissions: asked };
        const reports = (await sendRequest(source.newStream.bind(source), PROTOCOL, body, REPLY)) ?? [];
        if (reports.length === 0) break;
        for (const [index, submission] of wanted.splice(0, Math.min(reports.length, asked.length)).entries()) {
          const report = reports[index];
          if (report?.attempt === submission.verdict.statement.attempt) await this.#keep(submission, report);
          else lacking.add(submission.verdict);
        }
      }
    }
  }

  async #rerun(submission: Judged, judge: Judge): Promise<void> {
    this.#rerunsWaiting += 1;
    const result = await this.#rerunLock
      .withLock(async () => await judge(this.#stopping.signal))
      .finally(() => (this.#rerunsWaiting -= 1));
    const state = this.#machine.participant;
    const { verdict, attempt } = submission.verdict.statement;
    if (result === undefined) this.#reruns.delete(submission.verdict);
    if (state.live === null || result?.verdict !== verdict) return;
    await this.#keep(
      submission,
      protectDetail(state, state.live, submission, plainDetailOf(submission.id, attempt, result)),
    );
  }

  async #keep({ id, verdict }: Judged, report: Detail): Promise<void> {
    if (this.#stopping.signal.aborted) return;
    // Its author may have been erased while the report was on its way.
    if (!(await this.#isErased(id)))
      await this.#store.write([resultWriteOf(this.#machine.participant, verdict.at, { id, isGuests: true, report })]);
    this.#settled.add(verdict);
  }

  /** Erasing leaves an empty record in the place of the source. */
  async #isErased(id: Hash): Promise<boolean> {
    const [source] = await this.#store.read({ from: STORED.body + id, to: STORED.body + id + KEY_END });
    return source?.value.length === 0;
  }

  /** The report on the submission's current verdict. */
  async #stored(id: Hash): Promise<Detail | null> {
    const attempt = this.#machine.participant.live?.ledger.submissions.get(id)?.verdict?.statement.attempt;
    const report = attempt === undefined ? undefined : await storedReport(this.#store, id, attempt);
    if (attempt === undefined || report === undefined || (report.attempt ?? attempt) !== attempt) return null;
    const { tests, compileLog, sealed, sealedBytes } = report;
    const encrypted = sealed && { sealed, ...(sealedBytes !== undefined && { sealedBytes }) };
    return { submission: id, attempt, tests: tests ?? [], compileLog: compileLog ?? "", ...encrypted };
  }

  async #answer(submissions: readonly Hash[], client: NodeId): Promise<Uint8Array | undefined> {
    const { guests, live } = this.#machine.participant;
    const isOrganizer = this.#isOrganizer(client);
    if (!this.#isOrganizer() || !(isOrganizer || guests.hosts.has(client))) return undefined;
    const reports: (Detail | null)[] = [];
    let bytes = 0;
    for (const id of submissions) {
      if (bytes >= REPLY_BYTES) break;
      const submission = live?.ledger.submissions.get(id);
      const isGuests = submission !== undefined && live?.ledger.maps.guests.has(submission.submitter) === true;
      const stored = isGuests ? await this.#stored(id) : null;
      const report = stored && submission && !isOrganizer ? this.#forOtherHost(submission, stored) : stored;
      bytes += report === null ? 0 : codec.encode(detail, report).length;
      reports.push(report);
    }
    return codec.encode(REPLY.shape, reports);
  }

  /** A contestant's node gets what a judge would send it. Where sources are secret, not even the length shows. */
  #forOtherHost(submission: LedgerSubmission, { sealed, sealedBytes, ...report }: Detail): Detail | null {
    const state = this.#machine.participant;
    if (sealed === undefined) return state.manifest === null || isSecretLevel(state.manifest) ? null : report;
    if (sealedBytes === undefined) return { ...report, sealed };
    const channel = channelFor(state, submission);
    return channel ? { ...report, sealed: withDetailPadding(channel, submission.id, sealed, sealedBytes) } : null;
  }
}
