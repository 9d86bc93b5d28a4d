/**
 * Which peers may read a contest that not everyone may join (docs/internals/threat-model.md, "Who may read").
 *
 * A reader is a peer that takes part, a sage, a trusted judge, a machine on the allow list, or a peer that has shown a
 * valid pass. A pass proves that the peer has the invite's token, an admission that a sage has signed, or a team's
 * login. `live.ledger` is the state that the log describes, and exists from the start.
 */
import { currentTime } from "../../../system/clock/index.ts";
import { openAdmission } from "../../../protocol/ledger/administration/late-admission.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import { wasTrustedJudge } from "../../../protocol/ledger/secrecy/judges.ts";
import { type MessageKind, type NodeId, type SignedMessage, verifyMessage } from "../../../protocol/model/index.ts";
import { isValidTeamProof } from "../../../protocol/model/messages/mandates.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { plannedJudges } from "../../../sessions/index.ts";
import { needsMembership } from "./members-only.ts";
import { EMPTY_PASS, type Pass, provesToken } from "./pass.ts";

/** These name no person, and open no problem. Every other kind goes only to readers. */
const KINDS_FOR_ANYONE: ReadonlySet<string> = new Set<MessageKind>([
  // To register, or to sign in as a team.
  "manifest",
  "authorities",
  "contest-status",
  "welcome",
  "rejected",
  "time-request",
  "time-answer",
  // A node that is behind may have to catch up from a member that it has not heard of.
  "contest-request",
  "hello",
  "bearings",
  "log-request",
]);

/** The parts of a pass whose signatures are valid. */
interface Claims {
  readonly hasToken: boolean;
  /** The signer of the peer's admission. */
  readonly admittedBy: NodeId | undefined;
  readonly team: Pass["team"];
}

export class Readers {
  readonly #machine: Pick<NodeMachine, "participant" | "hasAdmitted">;
  readonly #token: () => string | null;
  readonly #hasClass: () => boolean;
  readonly #isBanned: (node: NodeId) => boolean;
  /** One for each connected peer. Its signatures are checked only if the log does not know the peer. */
  readonly #passes = new Map<NodeId, { readonly pass: Pass; claims?: Claims }>();

  /** `token` is the contest's token as far as this node has it. */
  constructor(
    machine: Pick<NodeMachine, "participant" | "hasAdmitted">,
    token: () => string | null,
    hasClass = (): boolean => false,
    isBanned = (_node: NodeId): boolean => false,
  ) {
    this.#machine = machine;
    this.#hasClass = hasClass;
    this.#isBanned = isBanned;
    this.#token = token;
  }

  mayReceive(peer: NodeId, { kind, signer }: SignedMessage): boolean {
    // A `hosting` message says where a node serves browsers. Anyone may need a sage's, to sign in there. That of
    // another node has its owner's name.
    if (KINDS_FOR_ANYONE.has(kind) || (kind === "hosting" && this.#isSage(signer))) return true;
    return this.mayRead(peer);
  }

  mayRead(peer: NodeId): boolean {
    return this.isReader(peer) || !needsMembership(this.#machine.participant.manifest, this.#hasClass());
  }

  note(peer: NodeId, shown: Partial<Pass>): void {
    this.#passes.set(peer, { pass: { ...(this.#passes.get(peer)?.pass ?? EMPTY_PASS), ...shown } });
  }

  forget(peer: NodeId): void {
    this.#passes.delete(peer);
  }

  /** Whether the peer has a right of its own to read, even if the contest is not open to everyone. */
  isReader(peer: NodeId): boolean {
    const { participant } = this.#machine;
    // A ban during the contest is a disqualification, which the member must be able to read and the jury to undo.
    if (this.#takesPart(peer) || this.#isSage(peer)) return true;
    if (this.#isBanned(peer)) return false;
    if (this.#hasPass(peer)) return true;
    const { policy, allowed = [] } = participant.manifest?.registration ?? {};
    if (policy === "allow-list" && allowed.includes(peer)) return true;
    if (participant.live !== null && wasTrustedJudge(participant.live.ledger, peer)) return true;
    return plannedJudges(participant).get(peer)?.action.trusted === true;
  }

  #takesPart(node: NodeId): boolean {
    const { live } = this.#machine.participant;
    return (live !== null && takesPart(live.ledger.maps, node)) || this.#machine.hasAdmitted(node);
  }

  #isSage(node: NodeId): boolean {
    const { joining, config } = this.#machine.participant;
    return joining.seats?.wasSage(node) === true || config.sages.includes(node);
  }

  #hasPass(peer: NodeId): boolean {
    const shown = this.#passes.get(peer);
    if (shown === undefined) return false;
    shown.claims ??= this.#verify(peer, shown.pass);
    const { hasToken, admittedBy, team } = shown.claims;
    if (hasToken || (admittedBy !== undefined && this.#isSage(admittedBy))) return true;
    if (team === null) return false;

    // A reset of the password gives the team a new login key. A proof without that key was made with the old password.
    const entry = this.#machine.participant.live?.ledger.administration.teams.get(team.team);
    return entry?.login === team.login?.key && this.#takesPart(team.team);
  }

  #verify(peer: NodeId, { token, admission, team }: Pass): Claims {
    const { config, contest } = this.#machine.participant;
    const contestToken = this.#token();
    const isAdmitted =
      admission !== null &&
      openAdmission(admission)?.node === peer &&
      verifyMessage(config.verifier, contest, admission);
    return {
      hasToken: token !== null && contestToken !== null && provesToken(token, peer, contestToken, currentTime()),
      admittedBy: isAdmitted ? admission.signer : undefined,
      team: team !== null && isValidTeamProof(config.verifier, contest, peer, team) ? team : null,
    };
  }
}
