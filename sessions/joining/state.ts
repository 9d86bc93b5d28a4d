/** What a node knows while it joins a contest, and about its place in it. */
import type { NodeId, Seats, SignedMessage } from "../../protocol/model/index.ts";
import type { TeamProof } from "../../protocol/model/messages/mandates.ts";

export interface Joining {
  /** Selects the sage to ask next. */
  attempt: number;
  rejectedBy: Set<NodeId>;
  /** The current holders of the sages' seats. Null until the manifest is known. */
  seats: Seats | null;
  /** This node's signed withdrawal, kept until the sages have confirmed it. */
  withdrawal: SignedMessage | null;
  /** The sages that may not know this node's admission, until they answer. */
  readonly resendTo: Set<NodeId>;
  /** The signed admission, which a late joiner shows to the leader. */
  admission: SignedMessage | null;
  /** True if the owner chose a new name and the sages refused it. */
  isNameRefused?: boolean;
  /** A sage has refused this node a row of its own, in a contest that has logins. */
  awaitsLogin?: true;
  /** The owner has signed in as a team here. It is stored, or the node would register before its login is restored. */
  hasSignedIn?: true;
  /** Set while the owner is signed in as a team. The driver sets it again after a restart. */
  teamProof?: TeamProof | null;
  /** Diffie-Hellman with the key of that team's login. */
  teamAgreement?: ((peer: NodeId) => Uint8Array) | undefined;
  /** The team's other nodes that have reported to this one as the mandate's holder, the latest first. */
  teammates?: readonly { readonly node: NodeId; readonly proof: TeamProof }[];
}
