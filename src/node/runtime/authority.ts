/**
 * Transfers, accepts and reclaims a sage's authority at a running node (protocol.md §2). The state machine does the
 * signing, and secrets are sent through `src/node/sages`.
 *
 * - A seat is named by the id of its sage in the manifest. Its holder has it now.
 * - `seats.chain` has the signed transfers so far.
 * - The recovery key lets the organizer appoint and remove holders, such as a standby, without their consent.
 * - Credentials are what a holder needs to serve: the problems' keys, the token and the beacon's secret.
 */
import { randomBytes } from "node:crypto";
import { currentTime, delay } from "../../../system/clock/index.ts";
import { type SageConfig, type SageReply, signKeyReplacement, signStandby, signTakeover } from "../../../sage/index.ts";
import { holdRecoverySecret } from "../../../sessions/index.ts";
import {
  AUTHORITIES_KIND,
  authorities,
  codec,
  type ContestId,
  type Hash,
  type LogHead,
  type NodeId,
  signMessage,
  type Signer,
} from "../../../protocol/model/index.ts";
import { Follower, type LwwMap } from "../desk/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import {
  askForCredentials,
  askForFinalRounds,
  askForProgress,
  askForStatus,
  askToGiveBack,
  type Credentials,
  type MachineCondition,
  type OtherMachine,
  type Progress,
  type SageSource,
  type SageStatus,
} from "../sages/index.ts";
import type { Logger } from "./logging.ts";
import { lacksFinalization, offerFinalRounds, type OtherRounds } from "./other-rounds.ts";
import { Readiness } from "./readiness.ts";
import { type NodeMachine, SAGE_STARTED } from "../../../sessions/core/index.ts";
import { speaksFor } from "../../../protocol/ledger/administration/authority.ts";
import { RECOVERY_SECRET_BYTES, recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { fastSigner } from "../identity/index.ts";
import { isSecretLevel, publicIdOf } from "../../../protocol/model/secrecy.ts";
import type { Appointment } from "../../../sage/index.ts";
import { factsToAccept } from "../../../sessions/index.ts";

export interface AuthorityOptions {
  readonly contest: ContestId;
  readonly signer: Signer;
  readonly machine: NodeMachine;
  readonly host: Libp2pHost;
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly addressesOf: (node: NodeId) => readonly string[];
  readonly ownAddresses: () => readonly string[];
  /** The addresses that this node listens on, with the ports that it has got. */
  readonly listening: () => readonly string[];
  /** Sends a command to this node's state machines, and resolves with the reply. */
  readonly command: (body: { readonly type: string }) => Promise<unknown>;
  /** Passes a message to this node's state machines, as if a peer had sent it. */
  readonly deliver: (message: ReturnType<typeof signMessage>) => void;
  readonly sageConfig: (organized: OrganizedContest) => SageConfig;
  /**
   * Whether this node has all the bundles that only a sage may hold. The former holder may leave, and no other node has
   * them.
   */
  readonly hasBundles: () => Promise<boolean>;
  /** Called when this node becomes a sage. */
  readonly onAttached: () => void;
  readonly desk: LwwMap;
  /** Resolves with whether the desk now has everything from that machine's. */
  readonly fetchDesk: (from: NodeId) => Promise<boolean>;
  readonly otherRounds?: OtherRounds | undefined;
  /** What this machine reports about itself to the organizer's other machines. */
  readonly condition: () => MachineCondition;
  readonly publicName: () => string;
}

export type AuthorityReply =
  | { readonly type: "transferred"; readonly to: NodeId; readonly seats: readonly NodeId[] }
  /** `forced` is true if the holder did not answer. */
  | { readonly type: "taken-back"; readonly from: NodeId; readonly forced: boolean }
  | { readonly type: "failed"; readonly code: string; readonly reason: string };

const HAND_OVER_MS_MAX = 20_000;
/** A holder that is online answers within this time, which makes a forced reclaim unnecessary. */
const ASKED_FIRST_MS = 5_000;
const PAUSE_MS = 100;

/**
 * Whether the node may give the organizer's commands. It considers every transfer that this node knows of, even before
 * the contest has a log.
 */
export function speaksForContest(machine: Pick<NodeMachine, "manifest" | "seats">, node: NodeId): boolean {
  const [manifest, seats] = [machine.manifest(), machine.seats()];
  return manifest !== null && seats !== null && speaksFor(seats, manifest, node);
}

export class Authority implements SageSource {
  readonly #options: AuthorityOptions;
  readonly #readiness: Readiness;
  #organized: OrganizedContest | undefined;
  #isTakingOver = false;
  #isReplacingKey = false;
  #isStopped = false;

  constructor(options: AuthorityOptions, organized: OrganizedContest | undefined) {
    this.#options = options;
    this.#readiness = new Readiness(options.signer.id, options.machine, options.fetchDesk);
    this.#organized = organized;
    if (organized?.recoverySecret !== undefined)
      holdRecoverySecret(options.machine.participant, organized.recoverySecret);
  }

  /** The contest's keys and secrets. Set if this node is, or has been, a sage. */
  get organized(): OrganizedContest | undefined {
    return this.#organized;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Transfers this node's seats, and waits until the new holder is serving. This node may then stop. */
  async transferTo(to: NodeId): Promise<AuthorityReply> {
    const { command, host, contest, addressesOf } = this.#options;
    if (await this.#wouldLeakTo(to)) {
      const reason =
        "that node competes, and a sage sees all hidden tests; hand over to a judge-only machine or a sage";
      return { type: "failed", code: "contestant", reason };
    }

    const reply = (await command({ type: "transfer", to, addresses: addressesOf(to) } as {
      readonly type: string;
    })) as AuthorityReply;
    // This can be repeated after a slow hand-over.
    const hasPassedSeat = this.#options.machine.seats()?.holderOf(this.#options.signer.id) === to;
    if (reply.type !== "transferred" && !hasPassedSeat) return reply;

    // The new holder is ready once it serves, and knows at least as many registrations as this node.
    const success: AuthorityReply = reply.type === "transferred" ? reply : { type: "transferred", to, seats: [] };
    for (
      const endMs = currentTime() + HAND_OVER_MS_MAX;
      currentTime() < endMs && !this.#isStopped;
      await delay(PAUSE_MS)
    ) {
      const status = await askForStatus(host, contest, to);
      if (status?.serves === true && status.registered >= (this.#options.machine.sage()?.registered ?? 0))
        return success;
    }
    return {
      type: "failed",
      code: "hand-over-pending",
      reason:
        "the authority is transferred, but the other node has not received everything yet; leave this sage running, and repeat the command to check",
    };
  }

  /** Whether the node competes, and would see tests that are hidden from contestants. */
  async #wouldLeakTo(node: NodeId): Promise<boolean> {
    const { machine, command } = this.#options;
    const manifest = machine.manifest();
    if (manifest === null || !(isSecretLevel(manifest) || manifest.problems.some(({ finalTests }) => finalTests)))
      return false;
    const member = machine.participant.live?.ledger.maps.members.get(node);
    if (member !== undefined) return member.role === "participant";
    const reply = (await command({ type: "registrations" })) as SageReply;
    return (
      reply.type === "registrations" &&
      reply.registrations.some((registration) => registration.node === node && registration.role !== "juror")
    );
  }

  /** Asks the holder of this node's seat to sign it back. With `force`, takes the seat if the holder does not. */
  async takeBack(force: boolean): Promise<AuthorityReply> {
    const { signer, machine, host, contest } = this.#options;
    const holder = machine.seats()?.holderOf(signer.id);
    if (holder === undefined)
      return { type: "failed", code: "no-authority", reason: "this node is not one of the contest's sages" };
    if (holder === signer.id)
      return { type: "failed", code: "no-authority", reason: "this node already has its authority" };

    const waitMs = force ? ASKED_FIRST_MS : HAND_OVER_MS_MAX;
    for (const endMs = currentTime() + waitMs; currentTime() < endMs && !this.#isStopped; await delay(PAUSE_MS)) {
      const chain = await askToGiveBack(host, contest, holder);
      if (chain !== undefined) this.#deliver(chain);
      // If the reply is lost, the holder cannot sign again, but the hand-over still arrives by gossip.
      if (machine.seats()?.holderOf(signer.id) === signer.id)
        return { type: "taken-back", from: holder, forced: false };
    }
    if (force) return await this.#reclaim(holder);
    return {
      type: "failed",
      code: "unreachable",
      reason: `the node that has the authority (${holder}) cannot be reached; if it will not return, run dikast sage transfer --reclaim`,
    };
  }

  async #reclaim(from: NodeId): Promise<AuthorityReply> {
    const { command, ownAddresses } = this.#options;
    const body = { type: "reclaim", addresses: ownAddresses(), head: this.#head() } as { readonly type: string };
    const reply = (await command(body)) as AuthorityReply;
    return reply.type === "transferred" ? { type: "taken-back", from, forced: true } : reply;
  }

  /** Takes the organizer's seat away from one of its other machines. Returns false without the recovery key. */
  async remove(node: NodeId): Promise<boolean> {
    const { machine, contest, signer } = this.#options;
    const { recoverySecret, seat } = this.#organized ?? {};
    const seats = machine.seats();
    if (recoverySecret === undefined || seat === undefined || seats?.heldBy(node).includes(seat) !== true) return false;

    const key = fastSigner(recoveryKeyFor(recoverySecret, "sign"));
    const appointment = { key, contest, seats, seat, addresses: [], now: currentTime(), ...this.#removal() };
    // If the node holds the seat, this machine takes it. The node also loses its place as a standby, because a holder
    // that began as a standby would otherwise become one again.
    const takeover = seats.holderOf(seat) === node ? signTakeover({ ...appointment, to: signer.id }, null) : [];
    this.#deliver([...takeover, signStandby({ ...appointment, to: node }, false)]);
    for (const endMs = currentTime() + ASKED_FIRST_MS; currentTime() < endMs && seats.isHolder(node); )
      await delay(PAUSE_MS);
    return !seats.heldBy(node).includes(seat);
  }

  /**
   * What a removal records: the log's head, and the facts that still count although the removed machine signed them.
   */
  #removal(): Pick<Appointment, "head" | "accepts"> {
    return { head: this.#head(), accepts: factsToAccept(this.#options.machine.participant) };
  }

  /** A removal names the branch of the log on which the organizer decided it. */
  #head(): LogHead | undefined {
    const { live } = this.#options.machine.participant;
    return live?.chain.committed.head;
  }

  /** Removes the seat's other machines too. Returns false if this machine cannot replace the key now. */
  async replaceRecoveryKey(): Promise<boolean> {
    const { machine, contest, signer, dataDirectory, ownAddresses } = this.#options;
    const [organized, seats] = [this.#organized, machine.seats()];
    if (organized?.recoverySecret === undefined || seats === null || this.#isReplacingKey) return false;

    // The old key signs the announcement of the new one.
    const { seat, formerRecoveryKeys = [] } = organized;
    const formerKey = recoveryKeyFor(organized.recoverySecret, "sign");
    const recoverySecret = new Uint8Array(randomBytes(RECOVERY_SECRET_BYTES));
    const nextKeyId = publicIdOf(recoveryKeyFor(recoverySecret, "sign"));
    const appointment = { key: fastSigner(formerKey), contest, seats, seat, to: signer.id, addresses: ownAddresses() };
    const message = signKeyReplacement({ ...appointment, now: currentTime(), ...this.#removal() }, nextKeyId);
    // `awaits` says whether the chain of transfers could still take the message.
    if (!seats.awaits(message)) return false;

    this.#isReplacingKey = true;
    try {
      const { keepOrganized } = await import("../organizer/index.ts");
      // One write stores the key with its announcement, so that a crash cannot leave a key that no machine has.
      this.#organized = await keepOrganized(dataDirectory, {
        ...organized,
        recoverySecret,
        formerRecoveryKeys: [...formerRecoveryKeys, formerKey],
        authorities: [...seats.chain, message],
      });
      holdRecoverySecret(machine.participant, recoverySecret);
      this.#deliver([message]);
      for (const endMs = currentTime() + HAND_OVER_MS_MAX; currentTime() < endMs && seats.awaits(message); )
        await delay(PAUSE_MS);
      return seats.recoveryKey === nextKeyId;
    } finally {
      this.#isReplacingKey = false;
    }
  }

  /** Undefined if that sage does not answer. */
  async statusOf(sage: NodeId): Promise<SageStatus | undefined> {
    const { host, contest, signer, machine } = this.#options;
    if (sage !== signer.id) return await askForStatus(host, contest, sage, this.progressFor(sage) ?? undefined);
    const others = (machine.seats()?.holders() ?? []).filter((id) => id !== sage);
    const statuses = await Promise.all(
      others.map(async (id) => {
        const progress = await askForProgress(host, contest, id);
        return progress && (await this.status({ id, progress }));
      }),
    );
    return statuses.find((status) => status?.serves === false) ?? (await this.status());
  }

  /** Takes over any seats that were transferred to this node. Called at start-up and after each transfer. */
  async takeOver(): Promise<void> {
    const { machine, signer, host, contest, logger, desk } = this.#options;
    const holdsSeat = (): boolean => (machine.seats()?.heldBy(signer.id).length ?? 0) > 0;
    if (this.#isTakingOver || machine.sage() !== null || !holdsSeat()) return;
    this.#isTakingOver = true;
    try {
      while (!this.#isStopped && holdsSeat()) {
        for (const peer of this.#credentialHolders()) {
          const credentials = await askForCredentials(host, contest, peer);
          if (credentials === undefined) continue;
          // The former holder stops soon, and its desk has the logins and the forum's address.
          if (machine.seats()?.wasRemoved(peer) !== true) await new Follower({ host, contest, peer }, desk).catchUp();
          return await this.#attach(credentials);
        }
        await delay(PAUSE_MS);
      }
    } catch (error) {
      logger.error({ err: error }, "the authority could not be taken over");
    } finally {
      this.#isTakingOver = false;
    }
  }

  /** The manifest's sages, and everyone who has signed a transfer. */
  #credentialHolders(): readonly NodeId[] {
    const seats = this.#options.machine.seats();
    const signers = seats?.chain.map(({ signer }) => signer).toReversed() ?? [];
    return [...new Set([...signers, ...(seats?.seats ?? [])])].filter((id) => id !== this.#options.signer.id);
  }

  /** Stores the credentials, and starts the sage's state machine. */
  async #attach({ manifest, keys, token, secret }: Credentials): Promise<void> {
    const { machine, signer, dataDirectory, command, logger } = this.#options;
    // Loads the readers of packages, which no other participant needs.
    const { keepOrganized } = await import("../organizer/index.ts");
    this.#organized = await keepOrganized(dataDirectory, {
      manifest,
      problemKeys: keys,
      // Without a chain of its own this node reveals nothing; 32 zero bytes commit to nothing in the manifest.
      secret: secret?.bytes ?? new Uint8Array(32),
      seat: secret?.seat ?? signer.id,
      // The new invite names this port, so it must survive a restart.
      listen: this.#options.listening(),
      token,
    });
    machine.attachSage(this.#options.sageConfig(this.#organized), []);
    await command({ type: SAGE_STARTED });
    this.#options.onAttached();
    logger.info({ seats: machine.seats()?.heldBy(signer.id) }, "this node is a sage now");
  }

  /** Null unless the requester holds a seat. */
  credentialsFor(requester: NodeId): Credentials | null {
    const organized = this.#organized;
    const seats = this.#options.machine.seats();
    if (organized === undefined || seats === null || seats.heldBy(requester).length === 0) return null;
    const { manifest, problemKeys, token, secret, seat } = organized;
    return {
      manifest,
      chain: seats.chain,
      keys: problemKeys,
      token,
      secret: seats.holderOf(seat) === requester && seat !== requester ? { seat, bytes: secret } : null,
    };
  }

  /** Signs a seat back to its original sage. Returns all transfers, or null if this node does not hold it. */
  async giveBackTo(requester: NodeId): Promise<readonly ReturnType<typeof signMessage>[] | null> {
    const { machine, command, addressesOf, signer } = this.#options;
    if (machine.seats()?.holderOf(requester) !== signer.id || requester === signer.id) return null;
    const body = { type: "give-back", seat: requester, addresses: addressesOf(requester) } as { readonly type: string };
    const reply = (await command(body)) as AuthorityReply;
    return reply.type === "transferred" ? (machine.seats()?.chain ?? null) : null;
  }

  deskFor(requester: NodeId): LwwMap | null {
    return speaksForContest(this.#options.machine, requester) ? this.#options.desk : null;
  }

  publicName(): string {
    return this.#options.publicName();
  }

  conditionFor(requester: NodeId): MachineCondition | null {
    return speaksForContest(this.#options.machine, requester) ? this.#options.condition() : null;
  }

  progressFor(requester: NodeId): Progress | null {
    return speaksForContest(this.#options.machine, requester) ? this.#readiness.progress() : null;
  }

  finalRoundsFor(requester: NodeId, rounds: readonly Hash[]): readonly Hash[] | null {
    const { machine, otherRounds } = this.#options;
    if (!speaksForContest(machine, requester)) return null;
    const secret = this.#organized?.recoverySecret;
    return otherRounds === undefined || secret === undefined ? [] : offerFinalRounds(otherRounds, secret, rounds);
  }

  async #isBehind(other: OtherMachine): Promise<boolean> {
    const { host, contest, otherRounds } = this.#options;
    const secret = this.#organized?.recoverySecret;
    if (!(await this.#readiness.catchUpWith(other))) return true;
    if (otherRounds === undefined || secret === undefined) return false;
    return await lacksFinalization(
      otherRounds,
      secret,
      async (tags) => await askForFinalRounds(host, contest, other.id, tags),
    );
  }

  /** With `other`, this machine is ready only if it has what that one has. */
  async status(other?: OtherMachine): Promise<SageStatus> {
    const { machine, hasBundles, signer } = this.#options;
    const isCompared = other !== undefined && [other.id, signer.id].every((id) => speaksForContest(machine, id));
    const isBehind = isCompared && (await this.#isBehind(other));
    // Only a machine that the recovery key has appointed, or that has replaced that key, has stored authorities.
    const isStarting = this.#organized?.authorities !== undefined && this.#readiness.isStarting();
    const sage = machine.sage();
    return {
      serves: sage?.holdsSeat === true && !isBehind && !isStarting && (await hasBundles()),
      registered: sage?.registered ?? 0,
    };
  }

  /** Delivers it as if it had arrived by gossip. */
  #deliver(chain: Credentials["chain"]): void {
    const { signer, contest, deliver } = this.#options;
    deliver(signMessage(signer, contest, AUTHORITIES_KIND, codec.encode(authorities, { messages: chain })));
  }
}
