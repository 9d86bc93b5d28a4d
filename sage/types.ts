/**
 * The configuration, commands, replies and notices of a sage's state machine.
 *
 * For each session a sage reveals one link of a hash chain, whose tip is in the manifest, as randomness for the draw of
 * clusters.
 */
import type {
  Effect,
  Event,
  Hash,
  Instant,
  MemberListCertificate,
  NodeId,
  PeerAddresses,
  SignedMessage,
  Signer,
  Verifier,
} from "../protocol/model/index.ts";
import type { LogHead } from "../protocol/model/messages/election.ts";

export interface SageConfig {
  readonly signer: Signer;
  readonly verifier: Verifier;
  readonly seed: bigint;
  /** The signed manifest; it names this sage. The contest id is its hash. */
  readonly manifest: SignedMessage;
  /** This sage's multiaddrs, which it sends to admitted nodes. */
  readonly addresses: readonly string[];
  /** `beaconChain(secret, links)` for the committed tip. Empty if this sage reveals nothing. */
  readonly chain: readonly Hash[];
  /** The seat whose commitment the chain belongs to. The default is this sage's own. */
  readonly seat?: NodeId;
  /** The messages that gave this machine its seat, if it signed them before its first start. */
  readonly authorities?: readonly SignedMessage[];
  /** The invite token, which is needed to check expiring invites. If null, only the plain token is accepted. */
  readonly token?: string | null;
  /** Whether a node that this sage has not admitted has shown its right to read. The default is that all have. */
  readonly isReader?: (node: NodeId) => boolean;
  /** True if the contest is an exam with a class list, and the list lacks this key. */
  readonly isOffClassList?: (node: NodeId) => boolean;
  /**
   * If the manifest has no start time, the contest opens automatically at this many registrations. Null: it opens by
   * command.
   */
  readonly openAtRegistered: number | null;
  /** From closing the registration to the start, for a contest opened by command or count. */
  readonly leadMs: number;
  /** Keys of the sealed bundles, released at the start. */
  readonly problemKeys: readonly { readonly problem: string; readonly key: Uint8Array }[];
  /** A secret that all machines of this seat share and never reveal. */
  readonly seatSecret?: Uint8Array;
  /** This machine's own judge profile. After an upgrade, nodes with this profile are admitted as judges. */
  readonly judge?: { readonly sandbox: string; readonly hash: string };
  /** The divisions from which people choose when they register. */
  readonly divisionChoices?: readonly string[];
  readonly timing?: Partial<SageTiming>;
}

export interface SageTiming {
  /** Admissions and proposals are sent again to the other sages this often. */
  readonly syncMs: number;
  /** If the manifest has a start time, registration closes this long before it. */
  readonly closeLeadMs: number;
  /** A registered node that was silent for this long is `absent` on the member list. */
  readonly absentMs: number;
  /** How long a ballot on the member list may wait for a majority before the next one begins. */
  readonly ballotMs: number;
  /**
   * No member list is proposed for this long after a reclaim, or after the start of a node that may have missed one.
   */
  readonly listenMs: number;
}

/** When a machine loses its seat: the ids of the last facts (signed statements) of that machine that still count. */
export type Accepted = readonly Hash[] | undefined;

export type SageCommand =
  /**
   * Closes the registration and starts the contest in `inMs` (null: the configured lead). Answer: `opening` or
   * `failed`.
   */
  | { readonly type: "open-contest"; readonly inMs: number | null }
  /** Lists the registrations of these nodes, or all of them. */
  | { readonly type: "registrations"; readonly nodes?: readonly NodeId[] | undefined }
  /** This node's session machine has given up its member list for this one. */
  | { readonly type: "follow-member-list"; readonly certificate: MemberListCertificate }
  /** Signs the seats of this sage over to another sage or a registered node. Answer: `transferred` or `failed`. */
  | {
      readonly type: "transfer";
      readonly to: NodeId;
      readonly addresses: readonly string[];
      readonly accepts?: Accepted;
    }
  /** Signs one seat back to the sage that the manifest names. Answer: `transferred` or `failed`. */
  | {
      readonly type: "give-back";
      readonly seat: NodeId;
      readonly addresses: readonly string[];
      readonly accepts?: Accepted;
    }
  /** Takes this sage's own seat back without its holder. Answer: `transferred` or `failed`. */
  | {
      readonly type: "reclaim";
      readonly addresses: readonly string[];
      /** The end of the log as this machine has it, if a person removes the holder. */
      readonly head?: LogHead | undefined;
      readonly accepts?: Accepted;
    }
  /** A guest's page is waiting for the start at this machine. */
  | { readonly type: "guest-waiting" }
  /** The organizer has edited the divisions from which people choose. */
  | { readonly type: "offer-divisions"; readonly choices: readonly string[] }
  /** Keeps these names for the nodes of a club's members, in place of the earlier ones. */
  | { readonly type: "reserve-names"; readonly names: readonly ReservedName[] }
  /** Whether the times, the name and the size of the contest let this guest in. It changes nothing. */
  | { readonly type: "check-newcomer"; readonly node: NodeId; readonly displayName: string }
  /** Admits teams of the organizer's roster as guests, whatever the registration policy, or renames known teams. */
  | { readonly type: "enroll"; readonly teams: readonly { readonly id: NodeId; readonly displayName: string }[] }
  /** Removes a registered node or guest. */
  | { readonly type: "ban"; readonly node: NodeId; readonly reason: string };

export type SageReply =
  | { readonly type: "opening" }
  | { readonly type: "registrations"; readonly registrations: readonly RegistrationView[] }
  | { readonly type: "done" }
  | { readonly type: "newcomer-refused"; readonly code: string; readonly reason: string }
  | { readonly type: "transferred"; readonly seats: readonly NodeId[]; readonly to: NodeId }
  | {
      readonly type: "failed";
      readonly code: "already-open" | "nobody-registered" | "unknown-node" | "no-authority" | "opening";
      readonly reason: string;
    };

export interface RegistrationView {
  readonly node: NodeId;
  /** The organizer has listed this team, so it may never have connected. */
  readonly isFromRoster?: true;
  readonly displayName: string;
  readonly role: "participant" | "juror" | "guest";
  /** The team of the roster that has signed in on this node. The node does not compete itself. */
  readonly team?: NodeId;
  readonly region?: string;
  /** It has entered out of competition. */
  readonly unofficial?: true;
  /** The division that it has chosen. */
  readonly division?: string;
  readonly at: Instant;
  readonly admittedBy: NodeId;
  readonly removed: boolean;
  /** Why it was removed, or null. */
  readonly reason: string | null;
}

export type SageNotice =
  | { readonly type: "admitted"; readonly node: NodeId; readonly displayName: string; readonly registered: number }
  | { readonly type: "rejected"; readonly node: NodeId; readonly code: string; readonly reason: string }
  | { readonly type: "removed"; readonly node: NodeId; readonly reason: string }
  | { readonly type: "registration-closed"; readonly registered: number }
  | { readonly type: "roster-signed"; readonly epoch: number; readonly members: number; readonly startsAt: Instant }
  /** There are two member lists, and no one else accepts this sage's. The session machine has the same notice. */
  | { readonly type: "roster-superseded" }
  | { readonly type: "revealed"; readonly session: number }
  | { readonly type: "keys-released"; readonly problems: number };

export type SageEvent = Event<SageCommand>;
export type SageEffect = Effect<SageNotice, SageReply>;
export type { PeerAddresses };

export interface ReservedName {
  readonly name: string;
  /** These may register with it. */
  readonly nodes: readonly NodeId[];
}
