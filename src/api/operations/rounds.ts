/** Operations for a round: its club's standings, its ghosts, its forum, its bundles' leaks, and its successors. */
import * as v from "valibot";
import { type BoardPart, PART_ROWS_MAX } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { DirectoryEntry } from "../../node/directory/index.ts";
import type { ForumStatus } from "../../node/runtime/index.ts";
import { rowFilter } from "./contest.ts";
import type { Exposure, KnownProblem, Season } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { flag, integer, text } from "./schemas.ts";

export type ForumReply = { readonly type: "forum" } & ForumStatus;

export interface SuccessorsReply {
  readonly type: "successors";
  /** True if the contest has not started, and no other sage is connected. */
  readonly isLastSage: boolean;
  readonly registered: number;
  /** The connected nodes to which the authority can be transferred. */
  readonly nodes: readonly { readonly node: NodeId; readonly displayName: string }[];
}

export interface GhostBoard {
  /** The real contest's. */
  readonly name: string;
  /** The viewer's rank among `ranked` teams, or null if she has none. */
  readonly rank: number | null;
  readonly ranked: number;
  readonly part: BoardPart;
}

export interface GhostBoardReply {
  readonly type: "ghost-board";
  /** False if there is no point in asking again. */
  readonly mayHaveGhosts: boolean;
  readonly ghosts: GhostBoard | null;
}

export const ROUND_OPERATIONS = {
  /** Some rows of the scoreboard with the ghosts. A contestant's node needs one of the organizer's machines for it. */
  "ghost-board": {
    request: v.object({
      from: integer(0),
      count: integer(0, PART_ROWS_MAX),
      filter: v.optional(rowFilter),
      full: flag,
    }),
    reply: typed<GhostBoardReply>(),
    allow: ["owner", "guest"],
    invalidatedBy: ["freeze-changed", "access-changed"],
  },
  /** The standings of the contest's club. Null if it has none, or if no organizer's machine can be asked. */
  season: { reply: typed<{ type: "season"; season: Season | null }>(), allow: ["owner", "guest"] },
  forum: { reply: typed<ForumReply>(), allow: ["organizer"], invalidatedBy: ["desk-changed", "forum-changed"] },
  /** A field that is left out keeps its value. An empty `url` ends the posting. */
  "post-to-forum": {
    request: v.object({
      url: v.optional(text(400)),
      description: v.optional(v.string()),
      organizer: v.optional(v.string()),
    }),
    reply: typed<ForumReply>(),
    allow: ["organizer"],
    when: "online",
  },
  /** The signed entry for a directory file, or the reason why this machine cannot sign it. */
  "directory-entry": { reply: typed<{ type: "directory-entry"; entry: DirectoryEntry | string }>(), allow: ["owner"] },
  /** What the bundles give away, if an earlier release packed them. */
  exposures: { reply: typed<{ type: "exposures"; problems: readonly Exposure[] }>(), allow: ["organizer"] },
  /** The problems whose hidden tests contestants have had from another contest, or for practice. */
  "known-tests": { reply: typed<{ type: "known-tests"; problems: readonly KnownProblem[] }>(), allow: ["organizer"] },
  successors: {
    reply: typed<SuccessorsReply>(),
    allow: ["organizer"],
    when: "online",
    invalidatedBy: ["admitted", "removed", "roster", "authority-passed", "network-changed"],
  },
} satisfies Contracts;
