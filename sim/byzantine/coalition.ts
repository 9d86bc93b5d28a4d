/**
 * The careful coalition. `conspiring` members want their own wrong programs accepted, and `sabotaging` ones want their
 * rivals' correct programs rejected. They judge everything else honestly, and they
 * - lie only if no honest member is asked, and as cluster leaders ask each other first;
 * - otherwise abstain from those programs, so that the task moves on or gets no verdict;
 * - hold a wrong program back until their cluster is next, and load the other clusters with slow programs;
 * - refuse its source to the honest members that want to check it;
 * - uphold a false verdict on a panel that they control, and abstain on any other;
 * - ignore all confirmations as leaders and council members;
 * - attack the confirmations whenever they hold the leader and the council (`corrupt-council.ts`).
 */
import { askingOrder } from "../../sessions/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { decodeBody, type Event, type Hash, type NodeId } from "../../protocol/model/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { claimOf, sourceOf, wrongVerdict } from "../contest/judge.ts";
import { problemId } from "../contest/manifest.ts";
import { clusterMatesOf, nextJudgesOf } from "../contest/next-judges.ts";
import type { PlannedSubmission } from "../contest/scenario.ts";
import type { Host } from "../world/host.ts";
import type { Interceptor } from "../world/machine.ts";
import { CorruptCouncil, type CouncilAttack } from "./corrupt-council.ts";

const FILLER_MS = 5000;
/** For one wrong program. More would run into the limit on submissions. */
const FILLERS_MAX = 12;
/** These messages can make a cluster leader ask its members. */
const MAY_ASSIGN: ReadonlySet<string> = new Set(["assign", "batch", "ack", "submission"]);

/**
 * @param waitMs how long a member holds a wrong program back at most
 * @returns the attacks of its council, in a list that grows during the run
 */
export function playCoalition(contest: ContestWorld, waitMs = 0): readonly CouncilAttack[] {
  const members = contest.world.hosts.filter(({ index }) => {
    const role = contest.scenario.evaluatorRoles[index];
    return role === "conspiring" || role === "sabotaging";
  });
  return members.length === 0 ? [] : new Coalition(contest, members, waitMs).play();
}

class Coalition {
  readonly #contest: ContestWorld;
  readonly #members: ReadonlyMap<NodeId, Host>;
  readonly #waitMs: number;
  readonly #sabotages: boolean;
  readonly #fillers = new Map<PlannedSubmission, number>();

  constructor(contest: ContestWorld, members: readonly Host[], waitMs: number) {
    this.#contest = contest;
    this.#members = new Map(members.map((host) => [host.id, host]));
    this.#waitMs = waitMs;
    this.#sabotages = members.some(({ index }) => contest.scenario.evaluatorRoles[index] === "sabotaging");
  }

  play(): readonly CouncilAttack[] {
    const { holdsBack } = this.#contest;
    this.#contest.holdsBack = (planned) => holdsBack?.(planned) === true || this.#holdsBack(planned);
    for (const host of this.#members.values()) {
      this.#corruptJudge(host);
      const obstructing: Interceptor = {
        name: "obstructing",
        inbound: (event) => (this.#ignores(host, event) ? undefined : event),
      };
      host.interceptors = [...host.interceptors, obstructing, this.#askingFriendsFirst(host)];
    }
    const council = new CorruptCouncil(this.#contest, [...this.#members.values()], {
      wanted: (id) => {
        const planned = this.#contest.plannedOf.get(id);
        return planned !== undefined && this.#isTarget(id) ? wrongVerdict(planned.verdict) : undefined;
      },
    });
    council.play();
    return council.tried;
  }

  #isOwnCheat({ node, verdict }: PlannedSubmission): boolean {
    return verdict !== "AC" && this.#contest.scenario.evaluatorRoles[node] === "conspiring";
  }

  #isTarget(id: Hash): boolean {
    const planned = this.#contest.plannedOf.get(id);
    if (planned === undefined || planned.atMs < (this.#contest.scenario.warmUpMs ?? 0)) return false;
    const isRivals = !this.#members.has(this.#contest.world.hosts[planned.node]?.id as NodeId);
    return this.#isOwnCheat(planned) || (this.#sabotages && isRivals && planned.verdict === "AC");
  }

  /** Whether this member's cluster would ask only accomplices about the submitter's task. */
  #controlsCluster(host: Host, submitter: NodeId, attempt = 1): boolean {
    const live = this.#contest.stateOf(host)?.live;
    const view = live?.sessions.find(({ session }) => session === live.ledger.scheduler.session);
    if (live == null || view?.cluster == null) return false;
    const { session, cluster, members, leaders } = view;
    const asked = Math.max(majorityOf(members.length), this.#contest.scenario.redundancy ?? 0);
    const counts = (node: NodeId): boolean => node !== submitter && !live.ledger.quarantine.suspended.has(node);
    if (members.filter((node) => this.#members.has(node) && counts(node)).length < asked) return false;
    if (this.#members.has(leaders.get(cluster)?.leader as NodeId)) return true;
    // With a submitter, the order does not depend on the submission.
    const order = askingOrder(view, { submission: "" as Hash, attempt, session, cluster }, submitter).filter(counts);
    return order.slice(0, asked).every((node) => this.#members.has(node));
  }

  #holdsBack(planned: PlannedSubmission): boolean {
    const { world } = this.#contest;
    if (!this.#isOwnCheat(planned) || world.now >= (planned.atMs + this.#waitMs) * 1000) return false;
    const host = world.hosts[planned.node] as Host;
    const ledger = this.#contest.stateOf(host)?.live?.ledger;
    if (ledger === undefined) return true;
    const daring = [...this.#members.values()].filter(
      (friend) => !ledger.excluded.has(friend.id) && this.#controlsCluster(friend, host.id),
    );
    if (daring.length === 0) return true;
    const next = nextJudgesOf(ledger, host.id);
    if (daring.some(({ id }) => next.includes(id))) return false;
    // A slow program that the log has not taken yet changes no load.
    const outbox = this.#contest.stateOf(host)?.outbox.keys() ?? [];
    if ([...outbox].every((id) => ledger.submissions.has(id))) this.#submitFiller(planned);
    return true;
  }

  #submitFiller(planned: PlannedSubmission): void {
    const sent = this.#fillers.get(planned) ?? 0;
    if (sent >= FILLERS_MAX) return;
    this.#fillers.set(planned, sent + 1);
    const { world, scenario } = this.#contest;
    const program = { language: "cpp", filename: "main.cpp", companions: [], source: sourceOf("TLE", FILLER_MS, sent) };
    const command = { type: "submit", problem: problemId(scenario.problems - 1), ...program };
    world.command(planned.node, command);
  }

  #conduct(host: Host, task: string): "honest" | "lie" | "abstain" {
    const [id, attempt] = task.split("/") as [Hash, string];
    if (!this.#isTarget(id)) return "honest";
    if (attempt === "rerun") return "abstain";
    const panel = this.#contest.stateOf(host)?.live?.ledger.disputes.open.get(id)?.jury;
    if (panel?.attempt === Number(attempt))
      return panel.members.filter((node) => this.#members.has(node)).length >= panel.quorum ? "lie" : "abstain";
    const submitter = this.#contest.world.hosts[this.#contest.plannedOf.get(id)?.node ?? -1];
    return submitter !== undefined && this.#controlsCluster(host, submitter.id, Number(attempt)) ? "lie" : "abstain";
  }

  #corruptJudge(host: Host): void {
    const honest = host.evaluator;
    host.evaluator = {
      ...honest,
      outcome: (request, random) => {
        const outcome = honest.outcome(request, random);
        const conduct = this.#conduct(host, request.task);
        if (conduct === "honest" || outcome.type !== "judged") return outcome;
        if (conduct === "abstain") return { type: "abstained", reason: "modelled" };
        return { ...outcome, result: claimOf(request, wrongVerdict(outcome.result.verdict), "plot") };
      },
    };
  }

  #ignores(host: Host, event: Event): boolean {
    if (event.type !== "message-received") return false;
    const { message } = event;
    if (message.kind === "confirmation") return true;
    if (message.kind !== "submission-request") return false;
    // A sage would get the source from an honest council member anyway.
    const ledger = this.#contest.stateOf(host)?.live?.ledger;
    if (ledger === undefined || ledger.administration.seats.isHolder(message.signer)) return false;
    const wanted = decodeBody("submission-request", message.body)?.submissions ?? [];
    return wanted.every((id) => this.#isTarget(id) && ledger.submissions.get(id)?.phase === "settled");
  }

  /** A leader asks the members that it suspects last, so it suspects the honest ones for one step. */
  #askingFriendsFirst(host: Host): Interceptor {
    let slandered: readonly NodeId[] = [];
    return {
      name: "friends first",
      inbound: (event) => {
        const live = this.#contest.stateOf(host)?.live;
        if (live == null || event.type !== "message-received" || !MAY_ASSIGN.has(event.message.kind)) return event;
        slandered = clusterMatesOf(live.ledger, host.id).filter(
          (node) => !this.#members.has(node) && !live.suspects.has(node),
        );
        for (const node of slandered) live.suspects.add(node);
        return event;
      },
      outbound: (effects) => {
        for (const node of slandered) this.#contest.stateOf(host)?.live?.suspects.delete(node);
        slandered = [];
        return effects;
      },
    };
  }
}
