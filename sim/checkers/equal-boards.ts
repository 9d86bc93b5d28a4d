/** Invariant 5: boards of nodes with equal logs are equal. */
import { boardOf } from "../../sessions/index.ts";
import { hiddenFrom } from "../../protocol/ledger/administration/orders.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "5-equal-boards";
/** Heads whose board is remembered; nodes are rarely further apart. */
const HEADS_MAX = 256;

export const equalBoards: CheckerMaker = ({ contest }) => {
  const boards = new Map<string, string>();
  /** Nodes that share a ledger show one board. */
  const texts = new WeakMap<object, string>();
  /** The head at which each node's scoreboard was last checked. It depends only on the log and the freeze. */
  const looked = new Map<number, string>();
  return {
    name: NAME,
    survivesForks: true,
    checkpoint() {
      for (const host of contest.world.hosts) {
        const state = contest.stateOf(host);
        if (state?.live == null) continue;
        const head = `${state.live.chain.committed.head.hash}/${hiddenFrom(state.live.ledger, state.now)}`;
        if (looked.get(host.index) === `${host.incarnation}/${head}`) continue;
        looked.set(host.index, `${host.incarnation}/${head}`);
        const board = boardOf(state);
        if (board === null) continue;
        const shown = texts.get(board) ?? JSON.stringify(board);
        texts.set(board, shown);
        const known = boards.get(head);
        if (known === undefined) boards.set(head, shown);
        else if (known !== shown) throw new Violation(NAME, `node ${host.index} shows another board for the same log`);
      }
      for (const head of boards.keys()) {
        if (boards.size <= HEADS_MAX) break;
        boards.delete(head);
      }
    },
  };
};
