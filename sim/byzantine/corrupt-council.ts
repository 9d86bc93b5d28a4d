/**
 * What the coalition does while it has the central leader, a majority of the council and a majority of the cluster that
 * is next. It shares its keys, so the leader signs the acknowledgements and the false verdict for everyone.
 */
import { majorityOf, majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { hashIn } from "../../protocol/ledger/forks.ts";
import { ackOf } from "../../protocol/ledger/linked-block.ts";
import { keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import type { Ledger, LedgerSubmission } from "../../protocol/ledger/state.ts";
import {
  type BodyOf,
  decodeBody,
  type Effect,
  encodeBody,
  type Event,
  type Hash,
  later,
  type MessageKind,
  type NodeId,
  type SignedMessage,
  signMessage,
  type Statement,
  type Submission,
  submissionIdOf,
  type Verdict,
} from "../../protocol/model/index.ts";
import { ATTEMPTS_MAX } from "../../protocol/model/messages/evaluation.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { nextJudgesOf } from "../contest/next-judges.ts";
import type { Host } from "../world/host.ts";
import type { Interceptor } from "../world/machine.ts";

/** Ways to keep the organizer's machines from correcting a verdict. */
export const COUNCIL_ATTACKS = ["other-language", "other-problem", "no-attempt-left", "withheld-source"] as const;
/** `other-login` needs a source that names a login, which the planned ones do not. */
export type CouncilAttack = (typeof COUNCIL_ATTACKS)[number] | "other-login";

export interface CouncilPlot {
  /** The false verdict that the coalition wants for this submission, if any. */
  readonly wanted: (id: Hash) => Verdict | undefined;
  /** They are used in turn, starting at a place that the seed gives. */
  readonly attacks?: readonly CouncilAttack[];
}

/** It makes a leader cut its next block. */
const BATCH_TIMER = "leading/batch";
/** The council has not seen the receipt's block, and must hear that it is committed before it gets the next one. */
const SPREAD_MS = 200;
/** The false verdict is logged by then, or the attack has failed and the task is judged as usual. */
const HIDDEN_MICROS = 10_000_000;

export class CorruptCouncil {
  /** The attacks so far, in order. */
  readonly tried: CouncilAttack[] = [];
  readonly #contest: ContestWorld;
  readonly #members: ReadonlyMap<NodeId, Host>;
  readonly #plot: CouncilPlot;
  readonly #attackOn = new Map<Hash, CouncilAttack>();
  readonly #awaitingVerdict = new Set<Hash>();
  readonly #hiddenTasks = new Set<Hash>();

  constructor(contest: ContestWorld, members: readonly Host[], plot: CouncilPlot) {
    this.#contest = contest;
    this.#members = new Map(members.map((host) => [host.id, host]));
    this.#plot = plot;
  }

  play(): void {
    for (const host of this.#members.values()) {
      const interceptor: Interceptor = {
        name: "corrupt council",
        inbound: (event) => this.#takeSubmission(host, event),
        outbound: (effects, event) =>
          this.#attackOn.size === 0
            ? effects
            : [...effects.flatMap((effect) => this.#conceal(host, effect)), ...this.#queueVerdicts(host, event)],
      };
      host.interceptors = [...host.interceptors, interceptor];
    }
  }

  #sign<Kind extends MessageKind>(node: NodeId, kind: Kind, body: BodyOf<Kind>): SignedMessage {
    const { keys, nodeOf, contest } = this.#contest;
    return signMessage(keys.signer(nodeOf.get(node) as number), contest, kind, encodeBody(kind, body));
  }

  /** The smallest majority of accomplices among these judges, or undefined if there is none. */
  #signersAmong(ledger: Ledger, judges: readonly NodeId[], submitter: NodeId): readonly NodeId[] | undefined {
    const needed = majorityOf(judges.length);
    const willing = judges.filter(
      (node) => this.#members.has(node) && node !== submitter && !ledger.quarantine.suspended.has(node),
    );
    return willing.length < needed ? undefined : willing.slice(0, needed).sort();
  }

  #takeSubmission(host: Host, event: Event): Event {
    if (event.type !== "message-received" || event.message.kind !== "submission") return event;
    const { message } = event;
    const live = this.#contest.stateOf(host)?.live;
    // Work that is ahead of it could change which cluster is next.
    if (live?.leading?.status !== "active" || live.leading.inFlight !== null || live.leading.queue.length > 0)
      return event;
    const { ledger, leading, chain } = live;
    const id = submissionIdOf(message);
    if (this.#plot.wanted(id) === undefined || ledger.submissions.has(id) || keepsSecrets(ledger)) return event;
    if (!majorityOfEach(chain.committed.councils, new Set(this.#members.keys()))) return event;
    if (this.#signersAmong(ledger, nextJudgesOf(ledger, message.signer), message.signer) === undefined) return event;

    const { attacks = COUNCIL_ATTACKS } = this.#plot;
    const attack = attacks[(this.#contest.scenario.seed + this.tried.length) % attacks.length] as CouncilAttack;
    // The fold has refused this one before.
    if (this.#attackOn.get(id) === attack) return event;
    this.tried.push(attack);
    this.#attackOn.set(id, attack);
    this.#awaitingVerdict.add(id);
    this.#hiddenTasks.add(id);
    this.#contest.world.after(HIDDEN_MICROS, () => this.#hiddenTasks.delete(id));
    const submission = filedAs(ledger, decodeBody("submission", message.body) as Submission, attack);
    leading.queued.add(id);
    leading.queue.push({ type: "receipt", id, message, submission, at: event.at });
    return { type: "timer-fired", at: event.at, timer: BATCH_TIMER };
  }

  /** Keeps the sources that are under attack from the nodes that would object to them, judge them or pass them on. */
  #conceal(host: Host, effect: Effect): readonly Effect[] {
    if (effect.type !== "send") return [effect];
    const { to, message } = effect;
    if (message.kind === "append") return this.#acknowledgeUnseen(host, to, message) ? [] : [effect];
    if (message.kind === "ask") {
      const all = decodeBody("ask", message.body)?.assignments ?? [];
      const assignments = all.filter(({ submission }) => !this.#hiddenTasks.has(submission));
      return assignments.length === 0 ? [] : [{ ...effect, message: this.#sign(host.id, "ask", { assignments }) }];
    }
    if (message.kind === "assign") {
      const all = decodeBody("assign", message.body)?.assignments ?? [];
      const assignments = all.filter(({ submission }) => !this.#hiddenTasks.has(submission));
      return assignments.length === 0 ? [] : [{ ...effect, message: this.#sign(host.id, "assign", { assignments }) }];
    }
    if (message.kind !== "submissions" || this.#members.has(to)) return [effect];
    const all = decodeBody("submissions", message.body)?.messages ?? [];
    const messages = all.filter((each) => this.#attackOn.get(submissionIdOf(each)) !== "withheld-source");
    return messages.length === 0 ? [] : [{ ...effect, message: this.#sign(host.id, "submissions", { messages }) }];
  }

  /** Returns whether the block has a receipt that is under attack. */
  #acknowledgeUnseen(leader: Host, member: NodeId, append: SignedMessage): boolean {
    const flight = this.#contest.stateOf(leader)?.live?.leading?.inFlight;
    if (flight?.message !== append) return false;
    const { entries } = flight.end.block;
    if (!entries.some((entry) => entry.type === "receipt" && this.#attackOn.has(entry.submission))) return false;
    const accomplice = this.#members.get(member);
    const live = accomplice?.status === "up" ? this.#contest.stateOf(accomplice)?.live : null;
    if (accomplice === undefined || live == null) return true;
    // Otherwise it would find its own signature in the log, and conclude that it has lost data.
    live.acknowledged = flight.end.view.head;
    for (const body of decodeBody("append", append.body)?.bodies ?? []) live.bodies.set(submissionIdOf(body), body);
    this.#contest.world.send(accomplice, leader.id, this.#sign(member, "ack", ackOf(flight.end)));
    return true;
  }

  #queueVerdicts(host: Host, { at }: Event): readonly Effect[] {
    const live = this.#contest.stateOf(host)?.live;
    if (live?.leading == null) return [];
    const { ledger, leading, chain } = live;
    const queued = leading.queue.length;
    for (const id of this.#awaitingVerdict) {
      const submission = ledger.pending.get(id);
      const assigned = submission?.assignments[0];
      if (submission === undefined || assigned === undefined) continue;
      this.#awaitingVerdict.delete(id);
      const signers = this.#signersAmong(ledger, assigned.members ?? [], submission.submitter);
      if (signers === undefined) {
        this.#attackOn.delete(id);
        continue;
      }
      const { session, cluster } = assigned;
      if (this.#attackOn.get(id) === "no-attempt-left") {
        for (let attempt = 2; attempt <= ATTEMPTS_MAX; attempt += 1) {
          const entry = { type: "assignment", submission: id, attempt, session, cluster } as const;
          leading.queue.push({ type: "entry", entry });
        }
      }
      const block = hashIn(ledger.history, assigned.index, chain.committed.head) as Hash;
      const statement = { ...inventedResult(submission, this.#plot.wanted(id) as Verdict), session, cluster, block };
      const votes = signers.map((evaluator) => ({
        evaluator,
        signature: this.#sign(evaluator, "result", statement).signature,
      }));
      leading.queue.push({ type: "verdict", certificate: { statement, votes } });
    }
    if (leading.queue.length === queued) return [];
    return [{ type: "set-timer", timer: BATCH_TIMER, at: later(at, SPREAD_MS) }];
  }
}

/** What the receipt says about the source. */
function filedAs({ basis }: Ledger, source: Submission, attack: CouncilAttack): Submission {
  if (attack === "other-language") return { ...source, language: "c" };
  if (attack === "other-login") {
    const { login: _, ...withoutLogin } = source;
    return withoutLogin;
  }
  const other = basis.manifest.problems.find(({ id }) => id !== source.problem);
  return attack === "other-problem" && other !== undefined ? { ...source, problem: other.id } : source;
}

function inventedResult({ id }: LedgerSubmission, verdict: Verdict): Omit<Statement, "session" | "cluster"> {
  return {
    submission: id,
    attempt: 1,
    verdict,
    scoreMicros: verdict === "AC" ? 1_000_000 : 0,
    groupScoresMicros: [],
    costMax: 1,
    memoryBytesMax: 1,
    testsDone: 1,
    digest: id,
    witness: null,
  };
}
