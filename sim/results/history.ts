/**
 * What the people in a simulated contest really did, when they did it, and what they were told. It is recorded at the
 * border between people and machines, so nothing in it comes from the log. Times are true virtual milliseconds.
 */
import { SOURCE_WITHHELD } from "../../protocol/ledger/administration/settling.ts";
import type { AdminCommand, Notice, ParticipantCommand, ParticipantReply } from "../../sessions/index.ts";
import { decodeBody, type Hash, type NodeId, type Verdict } from "../../protocol/model/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { verdictIn } from "../contest/judge.ts";
import { problemId } from "../contest/manifest.ts";
import { isCheater, mayLackHelp, nodesFrom } from "../contest/scenario.ts";
import { submitsDecoys } from "../contest/secrets.ts";
import { EPOCH_MS } from "../world/clock.ts";
import type { Host } from "../world/host.ts";
import { Contact } from "./contact.ts";
import { TOLERANCE_MS } from "./promises.ts";

export interface TrueSubmission {
  readonly id: Hash;
  readonly team: NodeId;
  readonly problem: string;
  readonly verdict: Verdict;
  readonly madeMs: number;
  /** The team's own node. A browser has none. */
  readonly node: number | undefined;
  readonly isHonest: boolean;
  readonly handovers: Handover[];
  /** The times that the team's node or host has shown for it. */
  readonly receipts: Receipt[];
}

export interface Receipt {
  readonly node: number;
  readonly atMs: number;
  readonly toldMs: number;
  /** The machines on whose word the node has shown it. */
  readonly witnesses: readonly number[];
}

/** A node has told the team that it has the submission. */
export interface Handover {
  readonly node: number;
  readonly atMs: number;
  /** The machines that acted for the organizer from that moment on, for long enough to get it. */
  organizers: readonly number[];
}

/** Something that a person asked a node for. */
export interface Attempt {
  readonly node: number;
  readonly givenMs: number;
  /** `unknown`: it was signed, but the person was never told that it is done. */
  outcome: "unsigned" | "unknown" | "done";
  /** Infinite unless it is done. */
  doneMs: number;
  id?: Hash;
  /** The machines on whose word it was reported as done. */
  witnesses?: readonly number[];
  /** The code with which it failed, if the person was told so. */
  failure?: string;
}

export interface TrueDecision<Type extends AdminCommand["type"] = AdminCommand["type"]> extends Attempt {
  readonly command: AdminCommand & { readonly type: Type };
  readonly isForced: boolean;
}

export interface TrueStart extends Attempt {
  readonly team: NodeId;
}

type OpenRequest =
  | { readonly type: "submission"; readonly team: NodeId; readonly problem?: string; readonly verdict?: Verdict }
  | { readonly type: "attempt"; readonly attempt: Attempt };

export class History {
  readonly contest: ContestWorld;
  readonly contact: Contact;
  readonly submissions = new Map<Hash, TrueSubmission>();
  readonly decisions: TrueDecision[] = [];
  readonly starts: TrueStart[] = [];
  /** The start that each organizer's machine announced. They differ if the machines could not reach each other. */
  readonly announcedStartsMs = new Set<number>();
  /** The removed machine's commands that the organizer has confirmed by hand. */
  readonly confirmed = new Set<Hash>();
  /** When a sage took its seat back from a machine that may not have heard of it. */
  readonly reclaimsMs: number[] = [];
  /** The machines that a seat was handed to. */
  readonly successors = new Set<number | undefined>();
  /** Whether an organizer's machine has dated something by a wrong clock, which no other machine could correct. */
  hasUsedWrongClock = false;
  readonly #requests = new Map<string, OpenRequest>();

  /** It must be created before the contest begins. */
  constructor(contest: ContestWorld) {
    this.contest = contest;
    this.contact = new Contact(contest.world, contest.scenario);
    contest.world.observers.push({
      commanded: (host, request, command) => this.#noteCommand(host, request, command as ParticipantCommand),
      // A machine can store what it has signed, and then crash before it replies.
      stepped: (host, _event, effects) => {
        this.#noteClock(host);
        for (const effect of effects) {
          if (effect.type === "reply") this.#noteSigned(effect.request, effect.body as ParticipantReply);
          if (effect.type === "notify" && effect.notice.type === "resume-unheard") this.#noteTimeGivenBack(host);
        }
      },
      replied: (host, request, reply) => this.#noteReply(host, request, reply as ParticipantReply),
      noticed: (host, notice) => this.#noteNotice(host, notice as Notice),
    });
  }

  get nowMs(): number {
    return this.contest.world.now / 1000;
  }

  /** The decisions that may have had an effect, oldest first. */
  signed<Type extends AdminCommand["type"]>(...types: readonly Type[]): readonly TrueDecision<Type>[] {
    return this.decisions.filter(
      (each): each is TrueDecision<Type> => each.outcome !== "unsigned" && types.includes(each.command.type as Type),
    );
  }

  /** Also knows those that never passed through a node's usual commands, because a browser or a cheater signed them. */
  submission(id: Hash, team: NodeId): TrueSubmission | undefined {
    const planned = this.contest.plannedOf.get(id);
    if (planned !== undefined) this.#add(id, team, problemId(planned.problem), planned.verdict, planned.atMs);
    return this.submissions.get(id);
  }

  #add(id: Hash, team: NodeId, problem: string, verdict: Verdict, madeMs: number): void {
    if (this.submissions.has(id)) return;
    const node = this.contest.nodeOf.get(team);
    const isHonest = node === undefined || !isCheater(this.contest.scenario, node);
    this.submissions.set(id, { id, team, problem, verdict, madeMs, node, isHonest, handovers: [], receipts: [] });
  }

  #noteCommand(host: Host, request: string, command: ParticipantCommand | { readonly type: "reclaim" }): void {
    const attempt: Attempt = {
      node: host.index,
      givenMs: this.nowMs,
      outcome: "unsigned",
      doneMs: Number.POSITIVE_INFINITY,
    };
    const follow = <Kind extends Attempt>(list: Kind[], each: Kind): void => {
      list.push(each);
      this.#requests.set(request, { type: "attempt", attempt: each });
    };
    // A ruling on a withheld source lasts only until that arrives, and excuses no false verdict of an honest team.
    const isProvisional =
      command.type === "order" && "reason" in command.wish && command.wish.reason === SOURCE_WITHHELD;
    if (command.type === "order" && !isProvisional)
      follow(this.decisions, { ...attempt, command: command.wish, isForced: command.force === true });
    if (command.type === "start") follow(this.starts, { ...attempt, team: host.id });
    if (command.type === "decide-held" && command.decision === "confirm") this.confirmed.add(command.command);
    if (command.type === "reclaim") this.reclaimsMs.push(this.nowMs);
    if (command.type === "submit") {
      const { problem, source } = command;
      const verdict = submitsDecoys(this.contest.scenario, host.index) ? "CE" : verdictIn(source);
      this.#requests.set(request, { type: "submission", team: host.id, problem, verdict });
    }
    if (command.type !== "present") return;
    const { kind, signer: team } = command.message;
    if (kind === "start") follow(this.starts, { ...attempt, team });
    if (kind === "submission") this.#requests.set(request, { type: "submission", team });
  }

  #noteSigned(request: string, reply: ParticipantReply): void {
    const open = this.#requests.get(request);
    if (open?.type === "attempt" && reply.type === "sent")
      Object.assign(open.attempt, { outcome: "unknown", id: reply.id });
    if (open?.type !== "submission" || reply.type !== "submitted") return;
    if (open.problem === undefined || open.verdict === undefined) this.submission(reply.submission, open.team);
    else this.#add(reply.submission, open.team, open.problem, open.verdict, this.nowMs);
  }

  #noteReply(host: Host, request: string, reply: ParticipantReply): void {
    const open = this.#requests.get(request);
    if (open === undefined || reply.type === "sent") return;
    this.#requests.delete(request);
    if (open.type === "attempt" && (reply.type === "ordered" || reply.type === "started"))
      Object.assign(open.attempt, {
        outcome: "done",
        doneMs: this.nowMs,
        id: reply.id,
        witnesses: this.#witnessesAt(host, reply.id),
      });
    if (open.type === "attempt" && reply.type === "failed") open.attempt.failure = reply.code;
    if (reply.type !== "submitted") return;
    const handover = { node: host.index, atMs: this.nowMs, organizers: this.organizers() };
    this.submissions.get(reply.submission)?.handovers.push(handover);
  }

  /** If the teams heard of a `resume` late, the organizer's machine extends the contest automatically. */
  #noteTimeGivenBack(host: Host): void {
    const state = this.contest.stateOf(host);
    const waiting = [...(state?.requests ?? [])].flatMap(([id, { message }]) => {
      const order = message.kind === "order" ? decodeBody("order", message.body) : undefined;
      return order === undefined ? [] : [{ ...order, id, by: message.signer }];
    });
    for (const { id, by, at, action } of [...waiting, ...(state?.live?.ledger.administration.orders ?? [])]) {
      const isNew = by === host.id && at === state?.now && this.decisions.every((each) => each.id !== id);
      if (!isNew || action.type !== "extend") continue;
      const attempt = { id, node: host.index, givenMs: this.nowMs, outcome: "unknown", doneMs: Infinity } as const;
      this.decisions.push({ ...attempt, command: action, isForced: false });
    }
  }

  #noteNotice(host: Host, notice: Notice): void {
    if (notice.type === "authority-passed") {
      this.successors.add(this.contest.nodeOf.get(notice.to));
      this.#noteSeatsChanged();
    }
    if (notice.type === "roster") this.announcedStartsMs.add(notice.startsAt - EPOCH_MS);
    if (notice.type !== "submission-accepted" && notice.type !== "submission-attested") return;
    const submission = this.submissions.get(notice.submission);
    if (submission?.handovers.some(({ node }) => node === host.index) !== true) return;
    const atMs = notice.at - EPOCH_MS;
    // After a fork, the winning council repeats the losing branch's time, which still rests on its first witnesses.
    const repeated = submission.receipts.find((each) => each.atMs === atMs)?.witnesses ?? [];
    const witnesses = [...repeated, ...this.#witnessesAt(host, notice.submission)];
    submission.receipts.push({ node: host.index, atMs, toldMs: this.nowMs, witnesses });
  }

  #noteClock(host: Host): void {
    const { scenario } = this.contest;
    if (scenario.mishap?.type !== "wrong-clock" || host.index >= scenario.sages || !mayLackHelp(scenario)) return;
    const state = this.contest.stateOf(host);
    if (state === undefined || state.requests.size + (state.live?.attested.size ?? 0) === 0) return;
    if (state.clock.check?.isWaiting !== true && Math.abs(state.now - EPOCH_MS - this.nowMs) > TOLERANCE_MS)
      this.hasUsedWrongClock = true;
  }

  #noteSeatsChanged(): void {
    const organizers = this.organizers();
    for (const handover of [...this.submissions.values()].flatMap(({ handovers }) => handovers))
      if (this.nowMs - handover.atMs < TOLERANCE_MS)
        handover.organizers = handover.organizers.filter((node) => organizers.includes(node));
  }

  #witnessesAt(host: Host, id: Hash): readonly number[] {
    const live = this.contest.stateOf(host)?.live;
    const signers = [...(live?.ledger.council ?? []), ...(live?.attested.get(id)?.attestations.keys() ?? [])];
    return signers.flatMap((signer) => this.contest.nodeOf.get(signer) ?? []);
  }

  /** The running machines whose owners would see that they act for the organizer. */
  organizers(): readonly number[] {
    const { scenario, world, mishap } = this.contest;
    const { sages, participants, jurors, removal } = scenario;
    return [...nodesFrom(0, sages), ...nodesFrom(sages + participants, jurors)].filter((node) => {
      const host = world.hosts[node] as Host;
      const state = this.contest.stateOf(host);
      const isRemoved = node === removal?.removed && this.nowMs >= removal.atMs;
      const hasSeat = scenario.joining === "given" ? node < sages : state?.joining.seats?.isHolder(host.id) === true;
      return state?.live != null && hasSeat && !isRemoved && host !== mishap.victim;
    });
  }
}
