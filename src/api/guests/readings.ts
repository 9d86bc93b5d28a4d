/** What a guest reads at its host: the node's own operations through the guest's eyes. */
import {
  boardOf,
  clarificationsFor,
  disputesFor,
  contestStateFor,
  peersOf,
  seenBy,
  standingsView,
  type Status,
  statusOf,
  submissionOf,
  submissionsOf,
} from "../../../sessions/index.ts";
import { packed } from "../../contest/index.ts";
import type { NodeId } from "../../model/index.ts";
import { type Fields, OperationError, problemIn, submissionIn } from "../answers.ts";
import { nodeInfo, type ServiceOptions } from "../handlers/node-info.ts";
import type { GuestReads } from "../operations/guests.ts";
import { problemPage } from "../handlers/problem-page.ts";
import { proofOf } from "../handlers/proof.ts";

const SUBMISSIONS_MAX = 1_000;

type Reader<Name extends keyof GuestReads> = (
  options: ServiceOptions,
  guest: NodeId,
  request: Fields,
) => GuestReads[Name]["reply"] | Promise<GuestReads[Name]["reply"]>;

/** What concerns the host's own work is none of the guest's. */
export function statusFor({ node }: ServiceOptions, guest: NodeId): Status {
  const own = { evaluating: 0, queued: 0, isClusterLeader: false, isCentralLeader: false, cluster: null } as const;
  return { ...statusOf(seenBy(node.state, guest)), ...own };
}

export const GUEST_READERS: { readonly [Name in keyof GuestReads]: Reader<Name> } = {
  status: (options, guest) => ({ type: "status", status: statusFor(options, guest) }),
  node: (options, guest) => {
    const { points, judge, problemsOpen, version, contest } = nodeInfo(options);
    return {
      type: "node",
      node: guest,
      role: "participant",
      contest,
      pid: 0,
      version,
      dataDirectory: "",
      addresses: [],
      invite: null,
      points,
      judge,
      problemsOpen,
      diskWarning: null,
      counters: null,
    };
  },
  problems: ({ node }) => ({ type: "problems", problems: node.problems() }),
  "problem-page": async ({ node }, _guest, request) => ({
    type: "problem-page",
    page: await problemPage(node, problemIn(node, request)),
  }),
  submissions: ({ node }, guest, { countMax }) => {
    const wanted = typeof countMax === "number" && countMax > 0 ? Math.min(countMax, SUBMISSIONS_MAX) : SUBMISSIONS_MAX;
    return { type: "submissions", submissions: submissionsOf(seenBy(node.state, guest), guest, wanted) };
  },
  submission: ({ node }, guest, request) => {
    const submission = submissionOf(seenBy(node.state, guest), submissionIn(request));
    if (submission === undefined)
      throw new OperationError("DIKAST_UNKNOWN_SUBMISSION", "this host knows no such submission");
    return { type: "submission", submission };
  },
  standings: ({ node }, guest, request) => {
    const standings = standingsView(seenBy(node.state, guest));
    if (request["packed"] !== true) return { type: "standings", standings };
    return { type: "standings", standings: null, packed: standings === null ? null : packed(standings) };
  },
  board: ({ node }, guest) => ({ type: "board", board: boardOf(seenBy(node.state, guest)) }),
  peers: ({ node }, guest) => ({
    type: "peers",
    // The host does not hear itself.
    peers: peersOf(seenBy(node.state, guest)).map((peer) =>
      peer.peer === node.id ? { ...peer, connected: true } : peer,
    ),
  }),
  clarifications: ({ node }, guest) => ({ type: "clarifications", ...clarificationsFor(node.state, guest) }),
  disputes: ({ node }, guest) => ({ type: "disputes", ...disputesFor(node.state, guest) }),
  life: ({ node }, guest) => {
    const life = contestStateFor(node.state, guest);
    if (life === null) throw new OperationError("DIKAST_NOT_JOINED", "the contest has not begun");
    return { type: "life", life };
  },
  proof: async ({ node }, guest, request) => {
    const { contest, archived } = node;
    const seen = { contest, state: seenBy(node.state, guest), ...(archived === undefined ? {} : { archived }) };
    return { type: "proof", proof: await proofOf(seen, submissionIn(request)) };
  },
};
