/**
 * The lobby holds the decisions and questions from before the start. They are ordinary facts. Nodes exchange them
 * directly while there is no log, and carry them into the log once there is one.
 */
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Hash, NodeId, SignedMessage } from "../../protocol/model/index.ts";

export const LOBBY_TIMER = "lobby";

export interface LobbyFact {
  readonly message: SignedMessage;
  /** When its signer says that it was made. */
  readonly at: number;
}

export interface Lobby {
  readonly facts: Map<Hash, LobbyFact>;
  /** The admissions of those who have asked, which prove their right to ask and give their names. */
  readonly admissions: Map<NodeId, SignedMessage>;
  /** This node's and its guests' questions that no sage has confirmed yet, with the commands that wait for that. */
  readonly unconfirmed: Map<Hash, string[]>;
  /** The last node that has offered facts. It is asked again when this node can verify more of them. */
  offeredBy: NodeId | null;
  isCarried: boolean;
  /** What the facts mean, as of these numbers of facts and transfers. */
  folded: { readonly facts: number; readonly transfers: number; readonly ledger: Ledger } | null;
}

export function newLobby(): Lobby {
  return {
    facts: new Map(),
    admissions: new Map(),
    unconfirmed: new Map(),
    offeredBy: null,
    isCarried: false,
    folded: null,
  };
}
