/** Handlers for a public round. */
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import { membershipIn } from "../../node/config/index.ts";
import { malformed } from "../client/errors.ts";
import { exposuresOf } from "../handlers/exposures.ts";
import { ghostBoardFor } from "../handlers/ghost-board.ts";
import { askMachine } from "../handlers/machine.ts";
import { organizersOf } from "../handlers/machines.ts";
import type { ROUND_OPERATIONS } from "../operations/rounds.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

export const ROUND_HANDLERS: Handlers<typeof ROUND_OPERATIONS, Context> = {
  "ghost-board": ghostBoardFor,
  season: async ({ node, guest }) => {
    const { seasons } = node.organizing;
    return { type: "season", season: await (guest === null ? seasons.forOwner(node.id) : seasons.forTeam(guest)) };
  },
  forum: ({ node }) => ({ type: "forum", ...node.forum.status() }),
  "post-to-forum": async ({ node }, request) => {
    await node.forum.adoptAnnouncement();
    const before = node.forum.status();
    const url = (request.url ?? before.url).trim();
    if (request.url === undefined && url === "") throw malformed("this contest has no forum yet; give its address");
    const { checkedPosting } = await import("../../node/directory/index.ts");
    const description = request.description ?? before.description;
    const name = request.organizer ?? (before.organizer || node.organizing.publicName());
    const posting = checkedPosting({ url, description, organizer: name }, malformed);
    return { type: "forum", ...(await node.forum.change(posting)) };
  },
  "directory-entry": ({ node }) => ({ type: "directory-entry", entry: node.forum.entry() }),
  exposures: async ({ node }) => ({ type: "exposures", problems: await exposuresOf(node) }),
  "known-tests": async ({ node: { contest, settings } }) => {
    const { knownProblemsOf } = await import("../../classroom/bank/index.ts");
    const directory = settings.dataDirectory;
    const place = { contest, directory, source: membershipIn(directory)?.source ?? null };
    return { type: "known-tests", problems: await knownProblemsOf(place) };
  },
  successors: async (context) => {
    const { node, state } = context;
    const manifest = node.manifest();
    const isAlone = !organizersOf(node).some(({ isSelf, connected }) => connected && !isSelf);
    if (manifest === null || state.live !== null || !isAlone)
      return { type: "successors", isLastSage: false, registered: 0, nodes: [] };
    const { registrations } = await askMachine<"registrations">(context, { type: "registrations" });
    const present = registrations.filter(({ removed, team }) => !removed && team === undefined);
    const connected = new Set(node.peers().flatMap((peer) => (peer.connected ? [peer.id] : [])));
    // A sage sees the hidden tests.
    const hasSecrets = isSecretLevel(manifest) || manifest.problems.some(({ finalTests }) => finalTests);
    const nodes = present
      .filter((each) => connected.has(each.node) && (each.role === "juror" || !hasSecrets))
      .toSorted((a, b) => Number(b.role === "juror") - Number(a.role === "juror") || a.at - b.at)
      .map(({ node: id, displayName }) => ({ node: id, displayName }));
    return { type: "successors", isLastSage: true, registered: present.length, nodes };
  },
};
