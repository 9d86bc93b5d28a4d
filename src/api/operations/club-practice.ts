/** Operations for a club's practice: a member's in any of its rounds, and the organizer's on its page. */
import * as v from "valibot";
import type { Hash } from "../../../protocol/model/index.ts";
import type { SourceReply } from "../handlers/source-reply.ts";
import type { PracticeAttempt, PracticeGrid, PracticeList, ProblemPage, Strength } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { submitRequest } from "./requests.ts";
import { flag, hash, integer, problem, text } from "./schemas.ts";

const filter = v.optional(text(200), "");
const offset = v.optional(integer(0), 0);
/** A node that has signed in as a team still judges alone, and sends its work itself. */
const FOR_MEMBERS = { allow: ["owner", "guest"], team: "local" } as const;

export const CLUB_PRACTICE_OPERATIONS = {
  /** Null unless the caller is a member of the round's club, as far as this machine knows. */
  "practice-list": {
    request: v.object({ search: filter, isUnsolvedOnly: flag, offset }),
    reply: typed<{ type: "practice-list"; list: PracticeList | null }>(),
    ...FOR_MEMBERS,
  },
  "practice-page": {
    request: v.object({ problem }),
    reply: typed<{ type: "practice-page"; page: ProblemPage }>(),
    ...FOR_MEMBERS,
  },
  "practice-attempts": {
    request: v.object({ problem }),
    reply: typed<{ type: "practice-attempts"; attempts: readonly PracticeAttempt[] }>(),
    ...FOR_MEMBERS,
  },
  "practice-submit": {
    request: submitRequest,
    reply: typed<{ type: "submitted"; submission: Hash }>(),
    ...FOR_MEMBERS,
    isLarge: true,
  },
} satisfies Contracts;

/** A club's name or id, and a person's id. */
const ofMember = { class: text(200), person: text(200) };

export const PRACTICE_GRID_OPERATIONS = {
  /** `group` is the id of a practice list or a round. An empty filter lets everything through. */
  "practice-grid": {
    request: v.object({
      class: text(200),
      member: filter,
      problem: filter,
      group: filter,
      topic: filter,
      memberOffset: offset,
      problemOffset: offset,
    }),
    reply: typed<{ type: "practice-grid" } & PracticeGrid>(),
    allow: ["owner"],
  },
  /** A member's strengths, and her newest submissions to `problem`. */
  "practice-member": {
    request: v.object({ ...ofMember, problem: filter }),
    reply: typed<{ type: "practice-member"; strengths: readonly Strength[]; attempts: readonly PracticeAttempt[] }>(),
    allow: ["owner"],
  },
  "practice-source": {
    request: v.object({ ...ofMember, submission: hash }),
    reply: typed<SourceReply>(),
    allow: ["owner"],
  },
} satisfies Contracts;
