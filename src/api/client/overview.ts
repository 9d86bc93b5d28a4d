/**
 * Everything that `dikast status` shows of one contest. The node collects it for a single request.
 */
import type { OperationName, ReplyOf } from "../operations/types.ts";
import { earlierContestStep, type NextStep, nextStepOf } from "../views/index.ts";
import { errorBody, isUnavailable } from "./errors.ts";

/** The operations whose replies `--json` has, each with what is unknown if it fails. */
const BRIEF_PARTS = {
  standbys: "what happens if this machine is lost",
  doubts: "what this machine has not heard",
  "in-charge": "who is in charge",
  resources: "what this node uses",
  successors: "whether this is the last sage",
  forum: "the state of the forum's entry",
  "result-notes": "how many verdicts a majority has confirmed",
} as const;

const PARTS = {
  ...BRIEF_PARTS,
  life: "what became of your commands",
  rules: "the rules",
  peers: "the other nodes' names",
  registrations: "who has registered",
  "open-items": "what is still open",
} as const;

type Part = keyof typeof PARTS;
/** A part is absent if the node has no such answer, or if it is listed in `unknown`. */
type Parts = { readonly [Name in Part]?: ReplyOf<Name> };

export interface Overview extends Parts {
  readonly type: "overview";
  readonly node: ReplyOf<"node">;
  readonly status: ReplyOf<"status">["status"];
  readonly network: ReplyOf<"connections">["network"];
  readonly next: NextStep;
  readonly unknown: readonly { readonly what: string; readonly reason: string }[];
}

export async function collectOverview(
  ask: (name: OperationName) => Promise<unknown>,
  isBrief: boolean,
): Promise<Overview> {
  const node = (await ask("node")) as ReplyOf<"node">;
  const { status } = (await ask("status")) as ReplyOf<"status">;
  // It has no network, no other machines and nothing left to decide.
  if (node.isEarlier === true)
    return { type: "overview", node, status, network: null, next: earlierContestStep(status), unknown: [] };
  const { network } = (await ask("connections")) as ReplyOf<"connections">;
  const isSkipped: Partial<Record<Part, boolean>> = {
    standbys: status.final,
    rules: !status.frozen,
    registrations: status.role !== "sage",
  };
  const parts: Parts = {};
  const unknown = [];
  for (const name of Object.keys(isBrief ? BRIEF_PARTS : PARTS) as Part[]) {
    try {
      if (isSkipped[name] !== true) Object.assign(parts, { [name]: await ask(name) });
    } catch (error) {
      if (!isUnavailable(error)) unknown.push({ what: PARTS[name], reason: errorBody(error).message });
    }
  }
  // Before the start, the status does not count guests.
  const registered = parts.registrations?.registrations.filter(({ removed }) => !removed).length ?? status.registered;
  const next = nextStepOf(status, parts["open-items"], registered);
  return { type: "overview", node, status, network, ...parts, next, unknown };
}
