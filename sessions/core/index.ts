/**
 * One node as the driver and the simulator run it. Every node has the session machine, called `participant` here. An
 * organizer's node also has the sage's machine, which registers contestants and signs the member list (spelled
 * `roster`). Both stand behind one `step`.
 *
 * Messages of a kind in `SAGE_KINDS`, and timers and records named `sage/…`, go to the sage, and everything else goes
 * to the session machine. Whatever the sage publishes, the session machine of the same node receives too. A transfer
 * moves a seat to another machine.
 *
 * Both machines are pure: a step takes an event and returns effects, such as messages to send, which the driver carries
 * out. For a message it also returns a validity, which says whether the message was accepted. `participant.live` is
 * null until the member list is known.
 */
import { awaitsOwnAdmission } from "../index.ts";
import {
  checkInvariants,
  factsToAccept,
  handleEvent,
  holdRootKeys,
  isRegistered,
  mayRead,
  type Notice,
  type ParticipantConfig,
  type ParticipantEvent,
  participantRestoring,
  type ParticipantState,
  type Status,
  statusOf,
} from "../../sessions/index.ts";
import {
  restoreSage,
  SAGE_KINDS,
  SAGE_RECORDS,
  type SageConfig,
  type SageEvent,
  type SageState,
  type SageView,
  viewOfSage,
} from "../../sage/index.ts";
import {
  authorities,
  AUTHORITIES_KIND,
  codec,
  type Effect,
  type Event,
  InvariantError,
  lookAlikeKeys,
  type Manifest,
  type NodeId,
  restoredFrom,
  type Restoring,
  memberListCertificate,
  type Seats,
  signMessage,
  type StepResult,
  type StoredRecord,
} from "../../protocol/model/index.ts";
import { withPlannedStart } from "./planned-start.ts";
import { holdBackSage } from "./repairing-sage.ts";
import { stepSageOnClock, withClockGuard } from "./clock-guard.ts";

/** The command that starts a sage that was attached to a running node. */
export const SAGE_STARTED = "sage-started";

const SAGE_PREFIX = "sage/";
/** The commands that go to the sage. A node without one refuses them. */
const SAGE_COMMANDS: ReadonlySet<string> = new Set([
  "open-contest",
  "registrations",
  "ban",
  "enroll",
  "guest-waiting",
  "offer-divisions",
  "reserve-names",
  "check-newcomer",
  "transfer",
  "give-back",
  "reclaim",
  SAGE_STARTED,
]);

export interface NodeMachine {
  readonly participant: ParticipantState;
  /** The only entry point. The effects must be carried out in order. */
  step(event: Event): StepResult;
  /** @throws InvariantError if an invariant is broken, which means a bug in dikast. */
  checkInvariants(): void;
  status(): Status;
  /** Whether a sage has admitted this node, or its owner has withdrawn it. */
  registration(): { readonly registered: boolean; readonly withdrawn: boolean; readonly isCatchingUp?: true };
  /** False for notices that the freeze hides from this node's users. */
  mayRead(notice: { readonly type: string }): boolean;
  /** Null until it is known. */
  manifest(): Manifest | null;
  /** The current holders of the sages' seats. Null until the manifest is known. */
  seats(): Seats | null;
  /** The state of this node's sage, or null if it has none. */
  sage(): SageView | null;
  /** Whether this node's sage knows of the node's admission, and of no removal. */
  hasAdmitted(node: NodeId): boolean;
  /** Those whom this node's sage has admitted under this name, or one that looks like it. */
  nodesNamed(name: string): readonly NodeId[];
  /** Whether this node's sage knows of a ban of that node or guest. */
  hasBanned(node: NodeId): boolean;
  /** The banned machines, without guests. The list only grows. */
  bannedNodes(): readonly NodeId[];
  /** Makes this node a sage as well. Afterwards the machine must be given the command {@link SAGE_STARTED}. */
  attachSage(config: SageConfig, records: readonly StoredRecord[]): void;
}

function isSageRecord({ key }: StoredRecord): boolean {
  return key.startsWith(SAGE_PREFIX);
}

/** The range of stored keys that holds the sage's records. */
const SAGE_RANGE = { from: SAGE_PREFIX, to: `${SAGE_PREFIX}\u007f` } as const;

const NO_SAGE = {
  type: "failed",
  code: "not-a-sage",
  reason: "this command needs a sage's node; run it on the sage's machine, or give its data directory with --data-dir",
} as const;

/** `records` is everything that the node has stored. */
export function nodeMachine(
  config: ParticipantConfig,
  sageConfig: SageConfig | null,
  records: readonly StoredRecord[],
): NodeMachine {
  return restoredFrom(nodeRestoring(config, sageConfig), records);
}

/** Like `nodeMachine`, for a driver that reads its store in pieces. `sageConfig` is null unless the node is a sage. */
export function* nodeRestoring(config: ParticipantConfig, sageConfig: SageConfig | null): Restoring<NodeMachine> {
  const participant = yield* participantRestoring(config);
  let sage: SageState | null = null;
  const attachSage = (newSageConfig: SageConfig, records: readonly StoredRecord[]): void => {
    holdRootKeys(participant, newSageConfig.problemKeys);
    participant.secrets.inviteSecret = newSageConfig.seatSecret;
    sage = restoreSage(newSageConfig, [...inheritedRecords(participant, records), ...records.filter(isSageRecord)]);
  };
  // Yielding a range asks the driver for the records in it.
  if (sageConfig !== null) attachSage(sageConfig, yield SAGE_RANGE);

  /** Before the member list, only a sage knows the number of registrations. It counts them on request. */
  const countRegistered = (): void => {
    if (sage !== null && participant.live === null) participant.registered = viewOfSage(sage).registered;
  };

  /** A removal that a node has signed itself is a withdrawal. */
  const hasBanned = (node: NodeId): boolean => (sage?.removed.get(node)?.message.signer ?? node) !== node;

  return {
    participant,
    status: () => {
      countRegistered();
      return statusOf(participant);
    },
    registration: () => ({
      registered: isRegistered(participant),
      withdrawn: participant.joining.withdrawal !== null,
      ...(participant.live !== null &&
        awaitsOwnAdmission(participant, participant.live) && { isCatchingUp: true as const }),
    }),
    mayRead: (notice) => mayRead(participant, notice as Notice),
    manifest: () => manifestOf(participant),
    seats: () => participant.joining.seats,
    sage: () => sage && viewOfSage(sage),
    hasAdmitted: (node) => sage !== null && sage.admitted.has(node) && !sage.removed.has(node),
    nodesNamed: (name) => lookAlikeKeys(name).flatMap((key) => sage?.names.get(key) ?? []),
    hasBanned,
    bannedNodes: () =>
      [...(sage?.removed.keys() ?? [])].filter(
        (node) => hasBanned(node) && sage?.admitted.get(node)?.admission.role !== "guest",
      ),
    attachSage,
    checkInvariants: () => {
      const broken = checkInvariants(participant);
      if (broken.length > 0) throw new InvariantError(broken.join("; "));
    },
    // The guard keeps both machines from acting on a clock that has not been compared with others yet.
    step: withClockGuard(
      participant,
      () => sage,
      (event) => {
        if (event.type === "command-received") countRegistered();
        // The session machine holds the decisions about the contest's start, and the sage carries them out.
        if (sage !== null) return withPlannedStart(participant, sage, event, stepBoth);
        if (event.type === "command-received" && SAGE_COMMANDS.has(event.command.type))
          return withoutValidity([{ type: "reply", request: event.request, body: NO_SAGE, final: true }]);
        return handleEvent(participant, event as ParticipantEvent);
      },
    ),
  };
}

/** What a node that becomes a sage already knows as a participant: the seats' holders and the member list. */
function inheritedRecords(participant: ParticipantState, stored: readonly StoredRecord[]): readonly StoredRecord[] {
  const { rosterCertificate: certificate, joining } = participant;
  // The chain is the list of all transfers so far. The sage's own stored records take precedence.
  const chain = joining.seats?.chain ?? [];
  const records = [
    ...(chain.length === 0
      ? []
      : [{ key: SAGE_RECORDS.authorities, value: codec.encode(authorities, { messages: chain }) }]),
    ...(certificate === null
      ? []
      : [{ key: SAGE_RECORDS.roster, value: codec.encode(memberListCertificate, certificate) }]),
  ];
  return records.filter(({ key }) => !stored.some((record) => record.key === key));
}

/** The result of an event that is not a message. */
function withoutValidity(effects: readonly Effect[]): StepResult {
  return { effects, validity: null };
}

/** Once the contest runs, only the log can take a node's roles away, so a ban is a disqualification as well. */
function banFromLog(participant: ParticipantState, event: SageEvent): readonly Effect[] {
  const { live } = participant;
  if (event.type !== "command-received" || event.command.type !== "ban") return [];
  if (live === null) return [];
  const { node, reason } = event.command;
  const disqualify = { type: "disqualify", node, out: true, reason: reason.slice(0, 200).toWellFormed() } as const;
  const { effects } = handleEvent(participant, {
    ...event,
    request: `${event.request}/log`,
    command: { type: "order", wish: disqualify },
  });
  // The caller gets only the sage's reply.
  return effects.filter((effect) => effect.type !== "reply");
}

/**
 * Tells this node's sage of the transfers. If it missed an announcement, it hears of that transfer only from the log,
 * which the session machine reads.
 */
function transfersForOwnSage({ config: { signer }, contest, joining }: ParticipantState): Effect {
  const body = codec.encode(authorities, { messages: joining.seats?.chain ?? [] });
  return { type: "send", to: signer.id, message: signMessage(signer, contest, AUTHORITIES_KIND, body) };
}

/**
 * Makes the sage follow the session machine's member list. If there are two lists, the session machine chooses, because
 * only it knows the log.
 */
function listForOwnSage(participant: ParticipantState, sage: SageState, { at }: Event): readonly Effect[] {
  const { rosterCertificate: certificate } = participant;
  if (certificate === null) return [];
  const command = { type: "follow-member-list", certificate } as const;
  const { effects } = stepSageOnClock(participant, sage, {
    type: "command-received",
    at,
    request: command.type,
    command,
  });
  return effects.filter(({ type }) => type !== "reply");
}

/**
 * Gives the session machine the sage's member list and transfers. After damage to the store, only the sage may still
 * have them, and it would not pass on a list that it already knows.
 */
function listFromOwnSage(
  participant: ParticipantState,
  { certificate, seats }: SageState,
  cause: Event,
): readonly Effect[] {
  if (participant.live !== null || certificate === null) return [];
  const { signer } = participant.config;
  const messages = [
    signMessage(signer, participant.contest, AUTHORITIES_KIND, codec.encode(authorities, { messages: seats.chain })),
    signMessage(signer, participant.contest, "roster", codec.encode(memberListCertificate, certificate)),
  ];
  return withOwnPublications(
    participant,
    cause,
    messages.map((message) => ({ type: "send", to: signer.id, message })),
  );
}

/**
 * These commands end a machine's authority, so they name which of its decisions still count. Only the session machine
 * knows those.
 */
const ENDING_AUTHORITY: ReadonlySet<string> = new Set(["transfer", "give-back", "reclaim"]);

/** Routes an event on a node that has both machines, and passes on what one learns and the other needs. */
function stepBoth(participant: ParticipantState, sage: SageState, event: Event): StepResult {
  const toParticipant = (): StepResult => {
    // At the start, the sage is told whatever the session machine has restored beyond the sage's own records.
    const transfersBefore =
      event.type === "started" ? sage.seats.chain.length : participant.joining.seats?.chain.length;
    const listBefore = event.type === "started" ? null : participant.rosterCertificate;
    const { effects, validity } = handleEvent(participant, event as ParticipantEvent);

    // The sage hears of any transfer or member list that this step has brought.
    const hasNewTransfers = (participant.joining.seats?.chain.length ?? 0) > (transfersBefore ?? 0);
    const withTransfers = hasNewTransfers ? [...effects, transfersForOwnSage(participant)] : effects;
    const routed = withOwnSageRequests(participant, sage, event, withTransfers);
    const isSameList = participant.rosterCertificate === listBefore;
    return { effects: isSameList ? routed : [...routed, ...listForOwnSage(participant, sage, event)], validity };
  };

  const toSage = (): StepResult => {
    // While its node catches up after losing data, the sage admits no one and signs no member list or transfer.
    const heldResult = holdBackSage(participant, sage, event);
    if (heldResult !== undefined) return heldResult;
    const { effects, validity } = stepSageOnClock(participant, sage, event as SageEvent);
    const routed = withOwnPublications(participant, event, effects);
    const isMemberList = event.type === "message-received" && event.message.kind === "roster";
    return { effects: isMemberList ? [...routed, ...listFromOwnSage(participant, sage, event)] : routed, validity };
  };

  switch (event.type) {
    case "started":
      return withoutValidity([
        ...toSage().effects,
        ...toParticipant().effects,
        ...listFromOwnSage(participant, sage, event),
      ]);
    case "peer-connected":
    case "peer-disconnected":
      return withoutValidity([...toSage().effects, ...toParticipant().effects]);
    case "message-received":
      return SAGE_KINDS.has(event.message.kind) ? toSage() : toParticipant();
    case "timer-fired":
      return event.timer.startsWith(SAGE_PREFIX) ? toSage() : toParticipant();
    case "records-read":
      return event.read.startsWith(SAGE_PREFIX) ? toSage() : toParticipant();
    case "command-received":
      // A sage that was attached later has missed the event `started`, so it gets one now.
      if (event.command.type === SAGE_STARTED) {
        const { request, at } = event;
        const started = withOwnPublications(
          participant,
          event,
          stepSageOnClock(participant, sage, { type: "started", at }).effects,
        );
        return withoutValidity([...started, { type: "reply", request, body: { type: "done" }, final: true }]);
      }
      if (event.command.type === "ban")
        return withoutValidity([...banFromLog(participant, event as SageEvent), ...toSage().effects]);
      // The command is completed with the decisions that still count, and then routed again.
      if (ENDING_AUTHORITY.has(event.command.type) && !("accepts" in event.command)) {
        const command = { ...event.command, accepts: factsToAccept(participant) };
        return stepBoth(participant, sage, { ...event, command });
      }
      return SAGE_COMMANDS.has(event.command.type) ? toSage() : toParticipant();
    case "clock-set-ahead":
    case "line-measured":
    case "evaluation-finished":
    case "evaluation-progressed":
      return toParticipant();
  }
}

/**
 * Returns the sage's effects, each publication followed by the local session machine's response to it. Messages to its
 * own node are for the guests that this node serves.
 */
function withOwnPublications(
  participant: ParticipantState,
  cause: Event,
  effects: readonly Effect[],
): readonly Effect[] {
  const { id } = participant.config.signer;
  return effects.flatMap((effect): readonly Effect[] => {
    const isOwn = effect.type === "send" && effect.to === id;
    if (effect.type !== "publish" && !isOwn) return [effect];
    const response = handleEvent(participant, {
      type: "message-received",
      at: cause.at,
      from: id,
      via: isOwn ? "direct" : "gossip",
      message: effect.message,
    });
    return isOwn ? response.effects : [effect, ...response.effects];
  });
}

/** Routes the session machine's requests for its guests to the sage on the same node. */
function withOwnSageRequests(
  participant: ParticipantState,
  sage: SageState,
  cause: Event,
  effects: readonly Effect[],
): readonly Effect[] {
  const { id } = participant.config.signer;
  if (!effects.some((effect) => effect.type === "send" && effect.to === id)) return effects;
  return effects.flatMap((effect): readonly Effect[] => {
    if (effect.type !== "send" || effect.to !== id) return [effect];
    const { message } = effect;
    const answer = stepSageOnClock(participant, sage, {
      type: "message-received",
      at: cause.at,
      from: id,
      via: "direct",
      message,
    });
    return withOwnPublications(participant, cause, answer.effects);
  });
}

function manifestOf(state: ParticipantState): Manifest | null {
  return (state as { readonly manifest?: Manifest | null }).manifest ?? null;
}
