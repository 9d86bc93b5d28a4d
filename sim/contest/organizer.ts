/** The organizers of a simulated contest. They import the roster, follow the agenda, and finalize the contest. */
import { latestTimeline } from "../../protocol/ledger/administration/latest.ts";
import type { SageCommand } from "../../sage/index.ts";
import {
  type AdminCommand,
  finalTestsOrder,
  heldCommandsOf,
  isWithheldByTeam,
  leftOnOldTests,
  type ParticipantCommand,
  type ParticipantReply,
  type ParticipantState,
  statusOf,
  unloggedOf,
} from "../../sessions/index.ts";
import { isPaused } from "../../protocol/contest/index.ts";
import { hiddenFrom, unfinished } from "../../protocol/ledger/administration/orders.ts";
import { hasLateFacts } from "../../protocol/ledger/facts/finalizing.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { NodeId, Signer, TeamEntry } from "../../protocol/model/index.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import type { IdealKeys } from "../crypto/ideal.ts";
import type { RandomStream } from "../engine/random.ts";
import { signRemoval, THIEF } from "../faults/removal.ts";
import { contestTime } from "../world/clock.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";
import type { GuestCrowd } from "./guests.ts";
import { COMMANDS } from "./organizer-commands.ts";
import {
  GUEST_KEYS_FROM,
  hasFacts,
  mayLackHelp,
  nodesFrom,
  type OrganizerStep,
  type PlannedStep,
  type Scenario,
} from "./scenario.ts";
import { recoveryKeyOf } from "./standbys.ts";
import { failedFinalTests, problemsWithPretests } from "../../protocol/ledger/secrecy/final-tests.ts";
import { mayApply } from "../../protocol/ledger/administration/settling.ts";

interface OrganizedWorld {
  readonly scenario: Scenario;
  readonly world: World;
  readonly keys: IdealKeys;
  readonly guests: GuestCrowd;
  readonly nodeOf: ReadonlyMap<NodeId, number>;
  stateOf(host: Host): ParticipantState | undefined;
  retry(attempt: () => void): void;
  startAgain(team: NodeId): void;
}

/** A running node that has the log, and the organizer in front of it. */
interface Desk {
  readonly node: number;
  readonly state: ParticipantState;
  readonly ledger: Ledger;
}

const LOOK_MICROS = 1_000_000;
/** Every sage is up by then, and registration is usually still open. */
const ENROLL_MICROS = 310_000;
/** Teams have had time to sign in by then. */
const OPEN_MICROS = 2_000_000;
/** A step that does not apply, or is refused, is tried this many times. */
const TRIES_MAX = 16;
/** After the last fault, the machines have met again by then. */
const REUNION_MS = 10_000;
/** Less than the smallest error of a wrong clock. */
const WATCH_ERROR_MS = 10_000;
/** A machine that continued from its last block is behind by its downtime, which the organizer accepts. */
const LOST_TIME_MS_MAX = 60_000;
const LOGIN_KEYS_FROM = 2 * GUEST_KEYS_FROM;
export const SEAT_STEPS: ReadonlySet<string> = new Set(["transfer", "give-back", "reclaim"]);

export class Organizer {
  readonly #at: OrganizedWorld;
  /** Every login key that was made, by its id. */
  readonly #logins = new Map<NodeId, Signer>();
  /** Each team's latest reset that was acknowledged. */
  readonly #resets = new Map<NodeId, { readonly login: NodeId; readonly revision: number }>();
  #isBusy = false;
  /** The machines at which a person has overruled the guard. */
  readonly overruledAt = new Set<number>();
  /** When the organizer signed the scenario's removal, in virtual milliseconds. */
  removedMs = Number.POSITIVE_INFINITY;

  constructor(at: OrganizedWorld) {
    this.#at = at;
  }

  begin(): void {
    const { scenario, world } = this.#at;
    if (scenario.finalTests === true) this.#watchFinalTests();
    if (scenario.agenda === undefined) return;
    world.at(ENROLL_MICROS, () => {
      const teams = this.#dueTeams();
      if (teams.length > 0) world.command(0, { type: "enroll", teams } as SageCommand);
    });
    for (const step of scenario.agenda.steps) {
      const random = world.randomness.stream(step.seat, `step/${step.type}/${step.atMs}`);
      world.at(step.atMs * 1000, () => this.#try(step, random, TRIES_MAX));
    }
    this.#look(world.randomness.stream(-1, "organizer"));
  }

  /** Describes what the organizers still have to do, or returns undefined. */
  unfinished(): string | undefined {
    const desk = this.#deskOf(0);
    const step = desk && this.#dueStep(desk);
    if (desk === undefined || step !== undefined) return `the organizer has yet to ${step ?? "get the log"}`;
    return this.#isBusy ? "a command is on its way" : undefined;
  }

  /** The nodes that an `isolate-sages` fault cuts off now. */
  minoritySide(seats: number, members: number, withCouncil = false): readonly number[] {
    const { nodeOf, scenario } = this.#at;
    const council = this.#deskOf(0)?.ledger.council.flatMap((id) => nodeOf.get(id) ?? []) ?? [];
    const holders = nodesFrom(0, Math.min(seats, scenario.sages)).map((seat) => this.#deskOf(seat)?.node ?? seat);
    if (withCouncil) return [...holders, ...council.slice(0, (council.length >> 1) + 1)];
    const others = nodesFrom(scenario.sages, scenario.participants + scenario.jurors);
    const spare = ((council.length - 1) >> 1) - holders.filter((node) => council.includes(node)).length;
    const minority = council.filter((node) => !holders.includes(node)).slice(0, Math.max(0, spare));
    return [...holders, ...[...others.filter((node) => !council.includes(node)), ...minority].slice(0, members)];
  }

  /** The node that holds a seat, as far as the seat's own sage knows. */
  #deskOf(seat: number): Desk | undefined {
    const { world, keys, nodeOf, scenario } = this.#at;
    const { removal } = scenario;
    if (removal !== undefined) return this.#deskAt(seat === 0 ? removal.by : removal.removed);
    if (scenario.mishap !== undefined) return this.#deskAt(this.#workingSage(seat));
    const sage = scenario.appointed?.[seat] === undefined ? world.hosts[seat] : undefined;
    const holder = sage && this.#at.stateOf(sage)?.joining.seats?.holderOf(keys.signer(seat).id);
    return this.#deskAt(holder === undefined ? seat : (nodeOf.get(holder) ?? seat));
  }

  /** After a mishap, the organizer moves to another machine if the usual one is dead or says that it is damaged. */
  #workingSage(usual: number): number {
    const { world, scenario } = this.#at;
    const working = world.hosts
      .slice(0, scenario.mishap === undefined ? 0 : scenario.sages)
      .filter((host) => host.status === "up" && this.#at.stateOf(host)?.repair === null);
    return (working.find(({ index }) => index === usual) ?? working[0])?.index ?? usual;
  }

  #deskAt(node: number): Desk | undefined {
    const host = this.#at.world.hosts[node];
    const state = host?.status === "up" ? this.#at.stateOf(host) : undefined;
    return state?.live == null ? undefined : { node, state, ledger: state.live.ledger };
  }

  #try(step: PlannedStep, random: RandomStream, tries: number): void {
    const again = (): void => {
      if (tries > 1) this.#at.retry(() => this.#try(step, random, tries - 1));
    };
    if (this.#at.world.now >= this.#at.scenario.safetyMs * 1000) return;
    const desk = step.type === "reclaim" ? this.#deskAt(step.seat) : this.#deskOf(step.seat);
    const command = desk && this.#choose(desk, step, random);
    if (desk === undefined || command === undefined) again();
    else this.#issue(desk, command, again);
  }

  #choose(
    { state, ledger }: Desk,
    { seat, type }: Omit<PlannedStep, "atMs">,
    random: RandomStream,
  ): AdminCommand | SageCommand | undefined {
    const { scenario, keys } = this.#at;
    const staff = nodesFrom(scenario.sages + scenario.participants, scenario.jurors).map(
      (node) => keys.signer(node).id,
    );
    const newLogin = (): Signer => {
      const login = keys.signer(LOGIN_KEYS_FROM + this.#logins.size);
      this.#logins.set(login.id, login);
      return login;
    };
    return COMMANDS[type]({ scenario, ledger, now: state.now, seat: keys.signer(seat).id, random, staff, newLogin });
  }

  /** Half of the organizers overrule the guard at once. The others do so only when no machine will come back. */
  #overrulesGuard(): boolean {
    const { scenario, world } = this.#at;
    return scenario.seed % 2 === 0 || world.now >= (scenario.safetyMs + REUNION_MS) * 1000;
  }

  #watchFinalTests(): void {
    this.#at.world.after(LOOK_MICROS, () => this.#watchFinalTests());
    const desk = this.#deskOf(0);
    if (desk?.state.guard.withholdsFinalTests !== true || !this.#overrulesGuard()) return;
    const { state, ledger } = desk;
    const [problem] = problemsWithPretests(ledger);
    if (problem !== undefined && state.live !== null && unloggedOf(state, "request").length === 0)
      this.#issue(desk, finalTestsOrder(state, state.live, problem), undefined, true);
  }

  #issue(desk: Desk, command: AdminCommand | SageCommand, onRefused?: () => void, force = false): void {
    const { node } = desk;
    if (force) this.overruledAt.add(node);
    const body = SEAT_STEPS.has(command.type) ? command : { type: "order", wish: command, force };
    this.#at.world.command(node, body, (answer) => {
      const reply = answer as ParticipantReply;
      if (reply.type === "failed" && reply.code === "cut-off" && this.#overrulesGuard())
        return this.#at.world.after(0, () => this.#issue(desk, command, onRefused, true));
      if (reply.type === "failed" && reply.code === "clock-disputed") this.#settleClock(desk);
      if (reply.type === "failed" && reply.code === "final-tests-due") this.#rejectHiddenSource(desk);
      if (reply.type === "failed") onRefused?.();
      if (reply.type === "ordered" && command.type === "restart-window") this.#at.startAgain(command.node);
      if (reply.type !== "ordered" || command.type !== "teams") return;
      for (const { id, login, revision } of command.teams) {
        const signer = login && this.#logins.get(login);
        if (signer === undefined || !this.#isNewer(signer.id, this.#resets.get(id)?.login)) continue;
        this.#at.guests.logins.set(id, signer);
        this.#resets.set(id, { login: signer.id, revision });
      }
    });
  }

  /** `finalize` asks for a ruling on a program that missed the final tests because a cartel shows it to no one. */
  #rejectHiddenSource(desk: Desk): void {
    const { ledger, state } = desk;
    const hidden = problemsWithPretests(ledger)
      .flatMap((problem) => failedFinalTests(ledger, problem))
      .find(({ id }) => state.live?.uncollected.has(id));
    if (hidden === undefined || this.#at.scenario.cartel === undefined) return;
    const ruling = { type: "override", submission: hidden.id, verdict: "WA", reason: "no source" } as const;
    this.#at.world.after(0, () => this.#issue(desk, ruling));
  }

  /** The roster's teams that the organizer has imported by now. */
  #dueTeams(): readonly { readonly id: NodeId; readonly displayName: string }[] {
    const { scenario, world, keys } = this.#at;
    return (scenario.guests ?? []).flatMap(({ enrolled, comesMs }, guest) =>
      enrolled === true && comesMs * 1000 <= world.now
        ? [{ id: keys.signer(GUEST_KEYS_FROM + guest).id, displayName: `team ${guest}` }]
        : [],
    );
  }

  /** The first organizer looks at the dashboard periodically, and issues one command at a time. */
  #look(random: RandomStream): void {
    this.#at.world.after(LOOK_MICROS, () => this.#look(random));
    const desk = this.#deskOf(0);
    const { scenario, world } = this.#at;
    if (desk !== undefined) this.#removeIfDue(desk);
    this.#acceptLoss();
    const opener = this.#workingSage(0);
    // These contests cannot wait for every node to register.
    const isOpenedByHand = scenario.teamNodes !== undefined || scenario.mishap !== undefined;
    if (desk === undefined && isOpenedByHand && world.now >= OPEN_MICROS && world.hosts[opener]?.status === "up")
      world.command(opener, { type: "open-contest", inMs: null } as SageCommand);
    this.#isBusy = desk !== undefined && unloggedOf(desk.state, "request").length + desk.state.guard.waiting.size > 0;
    if (desk === undefined || this.#isBusy) return;
    const [held] = heldCommandsOf(desk.state);
    this.#isBusy = held !== undefined;
    // Unless it was stolen, the same people gave the command, at a machine that had not heard of its removal.
    // From protocol 7 on, confirming it is the same as giving it again, which the agenda's own steps cover.
    if (held !== undefined)
      return world.command(desk.node, {
        type: "decide-held",
        command: held.id,
        decision: hasFacts(scenario) || scenario.removal?.isStolen === true ? "discard" : "confirm",
      } as ParticipantCommand);
    const { teams: logged, finalized } = desk.ledger.administration;
    // A planned edit can come before the import, and then does not say that the team is on the roster.
    const teams = this.#dueTeams()
      .filter(({ id }) => logged.get(id)?.enrolled !== true)
      .map((team) => ({ ...team, revision: (logged.get(team.id)?.revision ?? 0) + 1, enrolled: true as const }));
    if (teams.length > 0 && finalized === null) return this.#issue(desk, { type: "teams", teams });
    const restored = this.#undoneResets(desk);
    if (restored.length > 0 && finalized === null) return this.#issue(desk, { type: "teams", teams: restored });
    const type = this.#dueStep(desk);
    const command = type && this.#choose(desk, { seat: 0, type }, random);
    if (command !== undefined) this.#issue(desk, command);
  }

  /** After two mishaps, a damaged machine may have had the only copy of some blocks. It then asks its owner. */
  #acceptLoss(): void {
    const { scenario, world } = this.#at;
    if (!mayLackHelp(scenario) || world.now < (scenario.safetyMs + REUNION_MS) * 1000) return;
    for (const host of world.hosts) {
      const state = host.status === "up" ? this.#at.stateOf(host) : undefined;
      if (state?.repair != null && statusOf(state).repair?.isIncomplete === true)
        world.command(host.index, { type: "accept-loss" });
    }
  }

  /** After two mishaps, too few machines may be left to outvote a wrong clock. The organizer then looks at a watch. */
  #settleClock({ node, state }: Desk): void {
    const { scenario, world } = this.#at;
    if (scenario.mishap?.type !== "wrong-clock" || !mayLackHelp(scenario)) return;
    if (world.now < (scenario.safetyMs + REUNION_MS) * 1000) return;
    const aheadMs = state.now - contestTime(world.now);
    // If no machine with the right time can outvote it, the organizer has to continue with the wrong one.
    const isStuck =
      state.live?.ledger.administration.finalized != null || world.now >= (scenario.safetyMs + 6 * REUNION_MS) * 1000;
    if (!isStuck && (aheadMs > WATCH_ERROR_MS || aheadMs < -LOST_TIME_MS_MAX)) return;
    world.after(0, () => world.command(node, { type: "trust-clock", clock: "contest" } as ParticipantCommand));
  }

  #removeIfDue({ node, state }: Desk): void {
    const { scenario, world, keys } = this.#at;
    const { removal } = scenario;
    if (removal === undefined || world.now < removal.atMs * 1000) return;
    const stolen = removal.isStolen === true && this.removedMs === Infinity ? world.hosts[removal.removed] : undefined;
    if (stolen !== undefined) stolen.interceptors = [THIEF];
    const key = recoveryKeyOf(scenario, keys.signer) as Signer;
    if (signRemoval(removal, world.hosts[node] as Host, state, keys, key))
      this.removedMs = Math.min(this.removedMs, world.now / 1000);
  }

  /** The teams that an edit has given an older login. A real machine finds them with `TeamStore.restoreResets`. */
  #undoneResets({ ledger }: Desk): readonly TeamEntry[] {
    return [...this.#resets].flatMap(([id, { login, revision }]) => {
      const logged = ledger.administration.teams.get(id);
      if (logged?.enrolled !== true || logged.revision < revision) return [];
      return this.#isNewer(login, logged.login) ? [{ ...logged, login, revision: logged.revision + 1 }] : [];
    });
  }

  #isNewer(login: NodeId, other: NodeId | undefined): boolean {
    const keys = [...this.#logins.keys()];
    return other === undefined || keys.indexOf(other) < keys.indexOf(login);
  }

  /** The next step towards the state in which a run may end. */
  #dueStep({ state, ledger }: Desk): OrganizerStep | undefined {
    const { now } = state;
    const { scenario, world } = this.#at;
    const { finalized } = ledger.administration;
    const timeline = latestTimeline(ledger);
    // An attempt beyond the limit is judged only after the end, and one without a source is dismissed only then.
    const awaitsEnd = [...ledger.pending.values()].some(
      ({ id, heldOut, verdict }) =>
        heldOut === "too-many" || (verdict === null && state.live !== null && isWithheldByTeam(state.live, id)),
    );
    const isClosing = world.now >= 1000 * (scenario.agenda?.closesMs ?? (awaitsEnd ? scenario.safetyMs : Infinity));
    if (!isClosing && world.now < scenario.safetyMs * 1000) return undefined;
    if ((finalized === null || hasLateFacts(ledger)) && isPaused(timeline, now)) return "resume";
    if (
      [...ledger.administration.rejudgings.values()].some((each) => each.status === "judging" && mayApply(ledger, each))
    )
      return "rejudge-apply";
    if (!isClosing) return undefined;
    // The dashboard says so if work has arrived since the finalization, and the organizer then finalizes again.
    if (finalized !== null && !hasLateFacts(ledger)) {
      if (hiddenFrom(ledger, now) !== null) return "unfreeze";
      return isSecretLevel(scenario) && ledger.secrecy.rootKeys.size === 0 ? "publish-keys" : undefined;
    }
    const open = unfinished(ledger, now);
    if (open.unanswered > 0) return "answer";
    if (open.isRunning) return "end-early";
    if (open.deadLetters > 0) return "dismiss";
    if (open.disputes > 0) return "close-disputes";
    if (open.rejudgings > 0) return "rejudge-apply";
    return hasFacts(scenario) && state.live !== null && leftOnOldTests(state.live).length > 0
      ? "rejudge-missed"
      : "finalize";
  }
}
