/** The nodes that one branch of the log has banned for good, each with the block of its ban. */
import type { Block, Hash, LogEntry, NodeId } from "../../protocol/model/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { hasFacts } from "../contest/scenario.ts";
import { commandsIn } from "./logged-facts.ts";

export class Bans extends Map<NodeId, number> {
  readonly #contest: ContestWorld;
  readonly #reinstated = new Set<NodeId>();

  constructor(contest: ContestWorld) {
    super();
    this.#contest = contest;
  }

  see(entry: LogEntry, { index, at }: Block): void {
    const { scenario, nodeOf } = this.#contest;
    for (const { id, by, action } of commandsIn(entry, at)) {
      if (action.type !== "disqualify") continue;
      const { node, out } = action;
      // From protocol 7 on, a removal can take back what that machine has decided.
      const mayBeRevoked = hasFacts(scenario) && nodeOf.get(by) === scenario.removal?.removed;
      if (!out || mayBeRevoked) this.#reinstated.add(node);
      if (this.#reinstated.has(node)) this.delete(node);
      else if (!this.has(node) && this.#takesEffect(entry, id)) this.set(node, index);
    }
  }

  /** In an organized contest a command can come too late, or be held in a merge. Invariant 15 checks those. */
  #takesEffect({ type }: LogEntry, id: Hash): boolean {
    const contest = this.#contest;
    if (contest.scenario.agenda === undefined) return true;
    const ledgers = contest.world.hosts.flatMap((host) => contest.stateOf(host)?.live?.ledger ?? []);
    return (
      type === "order" && ledgers.some(({ administration }) => administration.orders.some((each) => each.id === id))
    );
  }
}
