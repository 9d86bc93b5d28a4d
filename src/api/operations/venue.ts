/** Operations for an on-site contest: locations, devices, messages, balloons and printing. */
import * as v from "valibot";
import { BALLOON_COLOUR, LOGIN_ADDRESSES_CHARACTERS_MAX } from "../../../protocol/model/messages/manifest.ts";
import type { BalloonPage, DevicesView, PrintView } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { rowLimit, searchText } from "./overview.ts";
import { anyText, flag, hash, name, nodeId, problem, text } from "./schemas.ts";

/** The helper who did it. The helpers' server fills this in from the link. */
const by = v.optional(text(60));
const group = v.optional(v.pipe(text(200), v.trim(), v.minLength(1)));
const NAMED_TEAMS_MAX = 1_000;

export const VENUE_OPERATIONS = {
  /** Sets the name under which the other organizers see this machine. */
  "name-desk": { request: v.object({ name }), allow: ["organizer"], when: "online" },
  /** Whether the contest has balloons and printing. Pages ask when they need it, because the desk changes often. */
  venue: { reply: typed<{ type: "venue"; balloons: boolean; printing: boolean }>(), allow: ["owner", "guest"] },
  "set-venue": {
    request: v.object({ service: v.picklist(["balloons", "printing"]), isOn: v.boolean() }),
    allow: ["organizer"],
    when: "online",
  },
  /** Records where a team sits. */
  "place-team": {
    request: v.object({ team: nodeId, place: v.nullish(text(60), "") }),
    allow: ["organizer"],
    when: "online",
  },
  /** Posts an announcement that only the named teams, and those of a division, a category or a room, can read. */
  "send-message": {
    request: v.object({
      teams: v.optional(v.pipe(v.array(nodeId), v.maxLength(NAMED_TEAMS_MAX)), []),
      division: group,
      category: group,
      room: group,
      problem: v.nullish(problem, null),
      text: anyText,
    }),
    reply: typed<{ type: "message-sent"; teams: readonly string[] }>(),
    allow: ["organizer"],
    when: "online",
  },
  /**
   * Lists balloons in the order in which the problems were solved. With `limit`, it lists the first that wait, or with
   * `isBrought` the last that were delivered. The helpers' server adds `withoutHidden`.
   */
  balloons: {
    request: v.object({ limit: v.optional(rowLimit), isBrought: flag, withoutHidden: flag }),
    reply: typed<{ type: "balloons" } & BalloonPage>(),
    allow: ["organizer", "helper:balloons"],
    invalidatedBy: ["contest-changed", "desk-changed", "standings-changed"],
  },
  "tick-balloon": {
    request: v.object({ team: nodeId, problem, isBrought: flag, by }),
    allow: ["organizer", "helper:balloons"],
    when: "online",
  },
  "colour-balloon": {
    request: v.object({
      problem,
      colour: v.pipe(v.string(), v.regex(BALLOON_COLOUR, "must look like #1f77b4 or gold")),
    }),
    allow: ["organizer"],
    when: "online",
  },
  /** Lists print requests, oldest first. */
  prints: {
    reply: typed<{ type: "prints"; prints: readonly PrintView[] }>(),
    allow: ["organizer", "helper:printing"],
    invalidatedBy: ["question-asked", "question-answered", "desk-changed"],
  },
  "print-pages": {
    request: v.object({ id: hash }),
    reply: typed<{ type: "print-pages"; files: readonly { filename: string; text: string }[] }>(),
    allow: ["organizer", "helper:printing"],
  },
  /** Tells the contestant that the printout is ready. This cannot be undone. */
  "print-done": { request: v.object({ id: hash, by }), allow: ["organizer", "helper:printing"], when: "online" },
  /** With `one_device` or `login_addresses`: where each team works, and the attempts that were refused. */
  devices: {
    request: v.object({ search: v.optional(searchText, ""), limit: v.optional(rowLimit) }),
    reply: typed<{ type: "devices" } & DevicesView>(),
    allow: ["organizer"],
    invalidatedBy: ["desk-changed", "phase-changed", "contest-changed"],
  },
  /** Lets in the device of a refused attempt, at its address. With null, the next other device gets the login. */
  "move-team": {
    request: v.object({ team: nodeId, device: v.nullable(text(64)) }),
    allow: ["organizer"],
    when: "online",
  },
  /** Replaces `login_addresses`. An empty text allows every address. */
  "set-login-addresses": {
    request: v.object({ addresses: text(LOGIN_ADDRESSES_CHARACTERS_MAX) }),
    allow: ["organizer"],
    when: "online",
  },
} satisfies Contracts;
