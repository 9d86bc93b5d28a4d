/**
 * The parts of invariant 11 that hold on every branch of the log and under any admin command. Sources travel encrypted,
 * and no report names a hidden test. Only an organizer's judge gets a source key. A team that has solved a problem gets
 * one share of its tests' key. It gets more only when it is given work, and a source's grant only if that is its work.
 */
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { decodeBody, hashOf, type NodeId, type SignedMessage } from "../../protocol/model/index.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { grantsIn, keysIn, sharesIn } from "../contest/secrets.ts";
import type { Host } from "../world/host.ts";
import { type Checker, type CheckerMaker, Violation } from "./checker.ts";

const NAME = "11-secrecy";
/** The text of a simulated source. */
const SOURCE = /\/\/ (?:AC|WA|TLE|MLE|OLE|RE|CE) [\d.]+ \d+/;
const CARRIERS = ["submission", "submissions", "append", "assign", "ask", "grant-request"];
const SECRETS = ["keys", "shares", "grants"];

export const secrecyAcrossForks: CheckerMaker = ({ contest, isHonest }): Checker => {
  const { scenario } = contest;
  if (!isSecretLevel(scenario)) return { name: NAME, kinds: [] };

  const onSend = (host: Host, to: NodeId, message: SignedMessage): void => {
    const detail = message.kind === "detail" ? decodeBody("detail", message.body) : undefined;
    if (detail?.tests.some(({ id }) => id.startsWith("secret/")) === true)
      throw new Violation(NAME, `node ${host.index} reports the figures of a hidden test`);
    const ledger = SECRETS.includes(message.kind) ? contest.stateOf(host)?.live?.ledger : undefined;
    if (ledger === undefined || isJudge(ledger, to)) return;
    const isSolver = scenario.evaluators === "solvers" && hasSolved(ledger, to);
    const excess = isSolver ? excessIn(ledger, host.id, to, message) : "a key without being entitled";
    if (excess !== undefined) throw new Violation(NAME, `node ${contest.nodeOf.get(to)} was sent ${excess}`);
  };

  /** What a solver must not have been sent. */
  const excessIn = (ledger: Ledger, from: NodeId, to: NodeId, message: SignedMessage): string | undefined => {
    const work = [...ledger.pending.values()].filter((each) => isAssigned(each, to));
    if (message.kind === "grants") {
      const granted = grantsIn(contest.contest, from, to, message);
      const isDue = granted.every(({ submission }) => work.some(({ id, sealed }) => id === submission && !sealed));
      return isDue ? undefined : "the grant for a source that is not assigned to it";
    }
    if (message.kind === "shares") {
      const shares = sharesIn(contest.contest, from, to, message);
      if (shares.some(({ problem }) => (ledger.secrecy.solves.get(problem)?.size ?? 0) < 3))
        return "a share before the problem had three solvers";
      const isDue = shares.every(
        ({ holder, problem }) => holder === teamOf(ledger.maps, to) || work.some((each) => each.problem === problem),
      );
      return isDue ? undefined : "another solver's share before it was given work";
    }
    const tests = work.map(({ problem }) => {
      const first = ledger.basis.manifest.problems.find(({ id }) => id === problem);
      return (ledger.administration.revisions.get(problem)?.at(-1) ?? first)?.secretTests?.keyHash;
    });
    const isDue = keysIn(contest.contest, from, to, message).every((key) => tests.includes(hashOf(key)));
    return isDue ? undefined : "a key other than that of the tests for its work";
  };

  return {
    name: NAME,
    survivesForks: true,
    kinds: [...CARRIERS, ...SECRETS, "detail"],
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

function isAssigned({ assignments }: LedgerSubmission, node: NodeId): boolean {
  return assignments.some(({ jury }) => jury?.includes(node) === true);
}

function hasSolved({ maps, submissions }: Ledger, node: NodeId): boolean {
  const team = teamOf(maps, node);
  return [...submissions.values()].some(
    ({ submitter, verdict }) => submitter === team && verdict?.statement.verdict === "AC",
  );
}
