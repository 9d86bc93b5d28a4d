/**
 * The parts of invariant 11 that hold on every branch of the log and under any admin command: sources travel encrypted,
 * no report names a hidden test, and keys go only to an organizer's judge or to a team that has solved the problem.
 */
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { decodeBody, type NodeId, type SignedMessage } from "../../protocol/model/index.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import type { Host } from "../world/host.ts";
import { type Checker, type CheckerMaker, Violation } from "./checker.ts";

const NAME = "11-secrecy";
/** The text of a simulated source. */
const SOURCE = /\/\/ (?:AC|WA|TLE|MLE|OLE|RE|CE) [\d.]+ \d+/;
const CARRIERS = ["submission", "submissions", "append", "assign", "ask"];

export const secrecyAcrossForks: CheckerMaker = ({ contest, isHonest }): Checker => {
  const { scenario } = contest;
  if (!isSecretLevel(scenario)) return { name: NAME, kinds: [] };

  const onSend = (host: Host, to: NodeId, message: SignedMessage): void => {
    const detail = message.kind === "detail" ? decodeBody("detail", message.body) : undefined;
    if (detail?.tests.some(({ id }) => id.startsWith("secret/")) === true)
      throw new Violation(NAME, `node ${host.index} reports the figures of a hidden test`);
    const ledger = message.kind === "keys" ? contest.stateOf(host)?.live?.ledger : undefined;
    if (ledger === undefined || isJudge(ledger, to) || (scenario.evaluators === "solvers" && hasSolved(ledger, to)))
      return;
    throw new Violation(NAME, `node ${contest.nodeOf.get(to)} was sent a key without being entitled`);
  };

  return {
    name: NAME,
    survivesForks: true,
    kinds: [...CARRIERS, "keys", "detail"],
    stepped(host, _event, effects) {
      if (!isHonest(host.index)) return;
      for (const effect of effects) if (effect.type === "send") onSend(host, effect.to, effect.message);
    },
    sent(host, { kind, body }) {
      if (isHonest(host.index) && CARRIERS.includes(kind) && SOURCE.test(Buffer.from(body).toString("latin1")))
        throw new Violation(NAME, `node ${host.index} sent a source in plain text`);
    },
  };
};

/** Reads the commands themselves, and not what the fold made of them. */
function isJudge({ administration: { seats, orders } }: Ledger, node: NodeId): boolean {
  const last = orders.findLast(({ action }) => action.type === "judge" && action.node === node)?.action;
  return seats.wasSage(node) || (last?.type === "judge" && last.trusted);
}

function hasSolved({ maps, submissions }: Ledger, node: NodeId): boolean {
  const team = teamOf(maps, node);
  return [...submissions.values()].some(
    ({ submitter, verdict }) => submitter === team && verdict?.statement.verdict === "AC",
  );
}
