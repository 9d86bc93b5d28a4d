/**
 * Boots the production state machines as nodes of the simulated world.
 *
 * Every node runs the participant's machine. A sage runs the sage's machine beside it. Another node becomes a sage when
 * it receives a seat. A twin is a node that runs on two hosts at once, and an incarnation counts a host's restarts.
 *
 * A `chain` is a sage's hash chain, whose links make the beacon. An observer is not on the member list.
 */
import { beaconChain, type SageConfig } from "../../sage/index.ts";
import {
  checkInvariants,
  holdRootKeys,
  type NodeRole,
  type ParticipantConfig,
  type ParticipantState,
} from "../../sessions/index.ts";
import { type NodeMachine, nodeMachine, SAGE_STARTED } from "../../sessions/core/index.ts";
import {
  contestIdOf,
  type Event,
  type Hash,
  InvariantError,
  type NodeId,
  type MemberListCertificate,
  type SignedMessage,
  type Signer,
  type StepResult,
  type Verifier,
} from "../../protocol/model/index.ts";
import { Randomness } from "../engine/random.ts";
import type { Blueprint, Boot, Machine } from "../world/machine.ts";
import { judgeTokenOf } from "../../protocol/model/secrecy.ts";
import { beaconLinks, beaconSecret, capabilitiesOf } from "./manifest.ts";
import type { SharedLedgers } from "./shared-ledgers.ts";
import { isSage, nodesFrom, regionOf, type Scenario } from "./scenario.ts";
import { agreementIn, rootKeysOf } from "./secrets.ts";

export interface NodeParts {
  readonly scenario: Scenario;
  readonly node: number;
  readonly signer: Signer;
  readonly verifier: Verifier;
  readonly manifest: SignedMessage;
  /** The member list that every node is given. If undefined, nodes register with the sages. */
  readonly roster: MemberListCertificate | undefined;
  /** The signed messages that give it a seat. Only a standby or a successor has them. */
  readonly authorities?: readonly SignedMessage[] | undefined;
  readonly sageIds: readonly NodeId[];
  /** How many registrations open the contest. */
  readonly openAtRegistered: number;
  /** If undefined, the node has its own ledger. */
  readonly ledgers: SharedLedgers | undefined;
  /** Its index in the world, which differs from `node` for a twin. */
  readonly host: number;
}

/** A machine whose session state checkers may read. */
export interface ContestMachine extends Machine {
  readonly participant: ParticipantState;
}

/** The time from signing the member list to the start. */
const LEAD_MS = 1000;

/** How the world boots this node, at first and after each crash. */
export function contestBlueprint(parts: NodeParts): Blueprint {
  // Cached, because it takes thousands of hashes and is the same after every restart.
  let chain: readonly Hash[] | undefined;
  return {
    id: parts.signer.id,
    boot(boot) {
      const { scenario, node } = parts;
      if (!isSage(scenario, node)) return bootParticipant(parts, boot);
      // With a given member list no one registers, so a sage only observes.
      if (parts.roster !== undefined) return bootParticipant(parts, boot, "observer");
      // A standby or a successor has the first sage's seat, and so its chain.
      chain ??= beaconChain(beaconSecret(scenario, parts.authorities === undefined ? node : 0), beaconLinks(scenario));
      return bootSage(parts, boot, chain);
    },
  };
}

function configOf(parts: NodeParts, boot: Boot, role: NodeRole): ParticipantConfig {
  const { scenario, node, host } = parts;
  const randomness = new Randomness(scenario.seed);
  const secrets = randomness.stream(host, `secret/${boot.incarnation}`);
  const rarePaths = randomness.stream(host, `maybe/${boot.incarnation}`);
  return {
    contest: contestIdOf(parts.manifest),
    signer: parts.signer,
    verifier: parts.verifier,
    keyAgreement: agreementIn(scenario, node, parts.signer.id),
    seed: boot.seed,
    secretBytes: (length) => secrets.bytes(length),
    role,
    displayName: `node ${node}`,
    token: isInvitedJudge(scenario, node)
      ? judgeTokenOf(rootKeysOf(scenario)[0]?.key ?? beaconSecret(scenario, 0))
      : null,
    region: regionOf(scenario, node),
    addresses: [],
    capabilities: capabilitiesOf(scenario, node),
    takesTurns: scenario.takesTurns === true,
    sages: parts.sageIds,
    ...(role === "sage" || parts.roster !== undefined ? { manifest: parts.manifest } : {}),
    ...(parts.roster === undefined ? {} : { roster: parts.roster }),
    ...(parts.authorities === undefined ? {} : { authorities: parts.authorities }),
    // A liar alters single messages, so its machine sends no batches.
    timing: node in scenario.liars ? { ...timingOf(scenario), roundMaxMs: 0 } : timingOf(scenario),
    // A rerun checks a logged verdict. An unattended node emits no notice for each block and submission.
    skipsReruns: scenario.reruns === "none" || (scenario.reruns === "members" && isSage(scenario, node)),
    isUnattended: scenario.attended === "sages" && !isSage(scenario, node),
    ...(parts.ledgers === undefined ? {} : { folding: parts.ledgers.foldingOf(host) }),
    ...(scenario.studyRules && { studyRules: scenario.studyRules }),
    // `buggify` makes the machine take a legal but rare path, with the probability `maybe`.
    ...(scenario.maybe > 0 ? { buggify: () => rarePaths.chance(scenario.maybe) } : {}),
  };
}

/** Whether this is a juror that joins with the judges' invite, and so is not a member. */
function isInvitedJudge({ invitesJudges, sages, participants }: Scenario, node: number): boolean {
  return invitesJudges === true && node >= sages + participants;
}

function roleOf({ node, scenario }: NodeParts): NodeRole {
  // A node on which a team signs in does not register in its own name.
  if (scenario.teamNodes?.[node] !== undefined || isInvitedJudge(scenario, node)) return "observer";
  return node < scenario.sages + scenario.participants ? "participant" : "juror";
}

function bootParticipant(parts: NodeParts, boot: Boot, role: NodeRole = roleOf(parts)): ContestMachine {
  const records = boot.records.map(([key, value]) => ({ key, value }));
  // Any node may receive a seat. One that did so before this restart has a sage's records.
  const asSage = sageConfig(parts, boot, []);
  const wasSage = records.some(({ key }) => key.startsWith("sage/"));
  const machine = nodeMachine(configOf(parts, boot, role), wasSage ? asSage : null, records);
  if (isSage(parts.scenario, parts.node)) holdRootKeys(machine.participant, asSage.problemKeys);
  return new SimulatedNode(parts, machine, wasSage ? null : asSage);
}

/**
 * This is a class because steps among thousands of nodes are bound by memory latency, and each closure would add two
 * reads.
 */
class SimulatedNode implements ContestMachine {
  readonly participant: ParticipantState;
  readonly #machine: NodeMachine;
  /** A twin sees blocks that were signed with its key by the other twin, so its own invariants need not hold. */
  readonly #isTwin: boolean;
  /** Its configuration if it receives a seat. Null if it is already a sage. */
  #asSage: SageConfig | null;

  constructor(parts: NodeParts, machine: NodeMachine, asSage: SageConfig | null) {
    this.participant = machine.participant;
    this.#machine = machine;
    this.#isTwin = parts.node === parts.scenario.twin;
    this.#asSage = asSage;
  }

  step(event: Event): StepResult {
    const result = this.#machine.step(event);
    if (this.#asSage === null || !mayHaveSeat(event, result) || !holdsSeat(this.participant)) return result;
    // A seat was transferred to this node. A real node would also fetch the keys, but there are none here.
    this.#machine.attachSage(this.#asSage, []);
    this.#asSage = null;
    const started = this.#machine.step({
      type: "command-received",
      at: event.at,
      request: "attached",
      command: { type: SAGE_STARTED },
    });
    const effects = [...result.effects, ...started.effects.filter((effect) => effect.type !== "reply")];
    return { effects, validity: result.validity };
  }

  checkInvariants(): void {
    const broken = checkInvariants(this.participant);
    if (broken.length > 0 && !this.#isTwin) throw new InvariantError(broken.join("; "));
  }
}

/** A cheap test before {@link holdsSeat}, since a seat can only turn up at the start or with a transfer. */
function mayHaveSeat({ type }: Event, { effects }: StepResult): boolean {
  return (
    type === "started" ||
    effects.some((effect) => effect.type === "notify" && effect.notice.type === "authority-passed")
  );
}

function holdsSeat({ joining, self }: ParticipantState): boolean {
  return (joining.seats?.chain.length ?? 0) > 0 && (joining.seats?.heldBy(self).length ?? 0) > 0;
}

function sageConfig(parts: NodeParts, boot: Boot, chain: readonly Hash[]): SageConfig {
  const { teamNodes, mishap, lobby } = parts.scenario;
  // With any of these, the organizer or the schedule opens the contest.
  const opensWhenFull = (teamNodes ?? mishap ?? lobby) === undefined;
  return {
    signer: parts.signer,
    verifier: parts.verifier,
    // The sage's machine must not draw the same numbers as the participant's.
    seed: boot.seed ^ 1n,
    manifest: parts.manifest,
    addresses: [],
    chain,
    ...(parts.authorities === undefined ? {} : { authorities: parts.authorities, seat: parts.manifest.signer }),
    openAtRegistered: opensWhenFull ? parts.openAtRegistered : null,
    leadMs: LEAD_MS,
    problemKeys: rootKeysOf(parts.scenario),
    seatSecret: beaconSecret(parts.scenario, 0),
  };
}

function bootSage(parts: NodeParts, boot: Boot, chain: readonly Hash[]): ContestMachine {
  const records = boot.records.map(([key, value]) => ({ key, value }));
  const machine = nodeMachine(configOf(parts, boot, "sage"), sageConfig(parts, boot, chain), records);
  return new SimulatedNode(parts, machine, null);
}

export function sageNodes(scenario: Scenario): number[] {
  return nodesFrom(0, scenario.sages);
}

const timings = new WeakMap<Scenario["timing"], Scenario["timing"]>();

/**
 * Heartbeats slow down after `quietMs` of quiet. Stored scenarios must replay as they were recorded, so in a world with
 * fixed connections (no `peering`) they never do, unless the scenario names `quietMs`, as every study and campaign
 * does. All nodes share one object.
 */
function timingOf({ timing, peering }: Scenario): Scenario["timing"] {
  if (peering !== undefined) return timing;
  const steady = timings.get(timing) ?? { quietMs: Number.MAX_SAFE_INTEGER, ...timing };
  timings.set(timing, steady);
  return steady;
}
