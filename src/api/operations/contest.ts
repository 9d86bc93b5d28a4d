/**
 * The contracts of the operations that read the contest, and of clarification requests. `typed` only declares a reply's
 * type, and a `MachineReply` comes from the node's state machine.
 *
 * - `allow` lists who may call. The `owner` runs the node, and is an `organizer` if it may give admin commands.
 *   `socket` is a command on this machine, and `helper:jury` has a jury link.
 * - `invalidatedBy` lists the events after which open pages read it again. With `isCached`, all guests share one reply
 *   until then.
 * - `when` is a precondition: the contest is running (`online`), or the caller's time has begun (`window-open`).
 * - `team` applies to a node that has signed in as a team, and so passes requests on to the team's client. `local`
 *   keeps a request on the node, `signs` lets the client sign it, and `if-sealed` passes it on only while the node
 *   itself cannot decrypt the problems.
 */
import type { MajorityCounts } from "../../../protocol/model/majority-counts.ts";
import * as v from "valibot";
import {
  type BoardPart,
  FAVOURITE_CHARACTERS,
  FAVOURITES_MAX,
  FILTER_CHARACTERS_MAX,
  type FilterChoices,
  type Medals,
  type Packed,
  PART_ROWS_MAX,
} from "../../../protocol/contest/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import type { ProblemText } from "../../node/runtime/index.ts";
import type { MachineReply, Sent } from "../handlers/machine.ts";
import type { ContestRulesView, ProblemPage, ProblemView, Standings } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { anyText, flag, integer, nodeId, problem, text } from "./schemas.ts";
import type { ResultCheck, ResultNotes } from "../../../protocol/contest/index.ts";

type Outlined = Pick<ProblemView, "id" | "label" | "name" | "shortName"> & { readonly isOutputOnly?: boolean };
type EncodedFile = { readonly path: string; readonly bytes: string };

/** The events that can change any row of the scoreboard. `roster` announces the member list. */
const RESETS_STANDINGS = [
  "roster",
  "latecomer",
  "caught-up",
  "contest-changed",
  "freeze-changed",
  "phase-changed",
  "window-opened",
  "access-changed",
] as const;

export const rowFilter = v.object({
  search: text(FILTER_CHARACTERS_MAX),
  category: text(FILTER_CHARACTERS_MAX),
  organization: text(FILTER_CHARACTERS_MAX),
  division: v.optional(text(FILTER_CHARACTERS_MAX)),
  favourites: v.nullable(v.pipe(v.array(text(FAVOURITE_CHARACTERS)), v.maxLength(FAVOURITES_MAX))),
});

export const CONTEST_OPERATIONS = {
  status: { reply: typed<MachineReply<"status">>(), allow: ["owner", "guest", "helper:jury"] },
  /** The contest's timeline, freeze and unfinished work. */
  life: {
    reply: typed<MachineReply<"life">>(),
    allow: ["owner", "guest", "helper:jury"],
    invalidatedBy: [
      "caught-up",
      "contest-changed",
      "question-asked",
      "question-answered",
      "dead-letter",
      "dead-letter-retried",
      "submission-delayed",
      "resume-unheard",
      "queued-command-failed",
      "council-recovered",
      "submission-retimed",
      "phase-changed",
      "window-opened",
    ],
  },
  problems: {
    reply: typed<{ type: "problems"; problems: readonly ProblemView[] }>(),
    allow: ["owner", "guest", "helper:jury"],
    invalidatedBy: [
      "contest-known",
      "roster",
      "keys-released",
      "problem-changed",
      "problem-replaced",
      "phase-changed",
      "access-changed",
    ],
  },
  /** The names of the contest and its problems, as this machine knows them even while a team's host is away. */
  outline: {
    reply: typed<{
      type: "outline";
      contest: Hash;
      name: string | null;
      problems: readonly Outlined[];
      /** In bytes, by problem. */
      sourceLimits: Readonly<Record<string, number>>;
    }>(),
    allow: ["owner"],
  },
  /** Scoring, limits and compilers. */
  rules: {
    reply: typed<ContestRulesView>(),
    allow: ["owner", "guest", "helper:jury"],
    isCached: true,
    invalidatedBy: ["contest-known", "keys-released", "problem-changed", "problem-replaced"],
  },
  "problem-page": {
    request: v.object({ problem }),
    reply: typed<{ type: "problem-page"; page: ProblemPage }>(),
    allow: ["owner", "guest"],
    when: "window-open",
    isCached: true,
    invalidatedBy: ["problem-replaced", "problem-changed"],
  },
  /** The statement, samples and attachments as they are in the package, in base64. */
  statement: {
    request: v.object({ problem }),
    reply: typed<{ type: "statement"; statement: Omit<ProblemText, "files"> & { files: EncodedFile[] } }>(),
    allow: ["socket", "guest"],
    when: "window-open",
    team: "if-sealed",
  },
  /** One file of a statement, in base64, or null. */
  file: {
    request: v.object({ problem, path: anyText }),
    reply: typed<{ type: "file"; bytes: string | null }>(),
    allow: ["socket", "guest"],
    when: "window-open",
    team: "if-sealed",
  },
  /** With `full`, organizers see through the freeze. `top` limits the number of rows. */
  board: {
    request: v.object({ full: flag, top: v.optional(integer(0)) }),
    reply: typed<MachineReply<"board">>(),
    allow: ["owner", "guest"],
    invalidatedBy: ["freeze-changed", "access-changed"],
  },
  /**
   * Null if the caller may not see the scoreboard. Pages ask only after the end, or if the status has `mayHaveNotes`.
   * `majority` is absent until there is a verdict.
   */
  "result-notes": {
    reply: typed<{ type: "result-notes"; notes: ResultNotes | null; majority?: MajorityCounts }>(),
    allow: ["owner", "guest"],
    invalidatedBy: ["contest-changed", "freeze-changed", "access-changed"],
  },
  /**
   * This node's check of the final results. Null until they are final, and before protocol 7. `evidence` has signed
   * messages in base64, for `dikast audit --against`.
   */
  "result-check": {
    reply: typed<{ type: "result-check"; check: ResultCheck | null; evidence: readonly string[] }>(),
    allow: ["owner", "guest"],
    team: "local",
    invalidatedBy: ["caught-up", "contest-changed", "freeze-changed", "access-changed"],
  },
  /**
   * With `packed`, the reply carries the same data in a third of the bytes. `of` limits it to one team. A guest who
   * only looks at the past adds `isHistory`, and may get a copy that is up to a minute old.
   */
  standings: {
    request: v.object({ packed: flag, of: v.optional(nodeId), isHistory: flag }),
    reply: typed<{ type: "standings"; standings: Standings | null; packed?: Packed<Standings> | null }>(),
    allow: ["owner", "guest"],
    invalidatedBy: RESETS_STANDINGS,
  },
  /**
   * Some rows of the scoreboard. With `full`, organizers see through the freeze. A page whose stream is paged is also
   * told when a verdict changes them.
   */
  "board-part": {
    request: v.object({
      from: integer(0),
      count: integer(0, PART_ROWS_MAX),
      filter: v.optional(rowFilter),
      full: flag,
      withClosing: flag,
    }),
    reply: typed<{ type: "board-part"; part: BoardPart | null }>(),
    allow: ["guest", "organizer"],
    invalidatedBy: RESETS_STANDINGS,
  },
  /** The divisions, categories and organizations by which the scoreboard can be filtered. */
  "board-filters": {
    reply: typed<{ type: "board-filters"; choices: FilterChoices }>(),
    allow: ["guest", "organizer"],
    invalidatedBy: ["roster", "latecomer", "caught-up", "contest-changed", "access-changed"],
  },
  /** Null if contest.yaml defines no medals, or if the contest was not created on this machine. */
  medals: { reply: typed<{ type: "medals"; medals: Medals | null }>(), allow: ["owner"] },
  peers: {
    reply: typed<MachineReply<"peers">>(),
    allow: ["owner", "guest"],
    when: "online",
    team: "local",
    invalidatedBy: [
      "roster",
      "latecomer",
      "session-started",
      "leader-elected",
      "died",
      "returned",
      "excluded",
      "quarantined",
      "released",
    ],
  },
  /** With `answeredMax`, an organizer gets only so many answered questions: the latest that match `search`. */
  clarifications: {
    request: v.object({ answeredMax: v.optional(integer(0, 1_000)), search: v.optional(text(200), "") }),
    reply: typed<MachineReply<"clarifications"> & { readonly omitted?: number }>(),
    allow: ["owner", "guest", "helper:jury"],
    // After `authority-passed`, open questions are encrypted again for the new organizer.
    invalidatedBy: [
      "lobby-changed",
      "caught-up",
      "contest-changed",
      "notice-posted",
      "question-asked",
      "question-answered",
      "authority-passed",
      "access-changed",
    ],
  },
  ask: {
    request: v.object({ problem: v.nullish(problem, null), text: anyText }),
    reply: typed<MachineReply<"asked">>(),
    progress: typed<Sent>(),
    allow: ["owner"],
    when: "online",
    team: "signs",
  },
} satisfies Contracts;
