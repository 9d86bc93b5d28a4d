/** The desk's sections for the organizer's machines, her helpers, and her choices for the whole contest. */
import * as v from "valibot";
import type { NodeId } from "../../../../protocol/model/index.ts";
import { type Declaration, json, listOf, nodeId, text, words } from "./declaration.ts";

const helperLink = v.object({
  id: v.string(),
  name: v.string(),
  scopes: v.array(v.string()),
  token: v.string(),
  secret: v.optional(v.string()),
  unknownTo: v.optional(v.array(v.string())),
});

const helperHost = v.object({
  origin: v.nullable(v.pipe(v.string(), v.regex(/^https?:\/\/[^/?#@]+$/))),
  ids: listOf(v.string()),
});

const yes = json(v.literal(true));

export const CONTEST = {
  /** By machine. Only that machine writes it. */
  "machine-name": {
    key: "name/",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By machine: it was a standby of an earlier contest, and had not been removed. */
  "may-follow": {
    key: "may-follow/",
    shape: yes,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By earlier contest: what was taken from it. A standby that follows adds what only it has, by the same rules. */
  replacement: {
    key: "replacement/",
    shape: json(
      v.object({
        keepsRoster: v.boolean(),
        droppedProblems: listOf(v.string()),
        lastDecisions: v.record(v.string(), v.number()),
      }),
    ),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The recovery key under which a standby's secret was first used, by the secret's hash. */
  enrollment: {
    key: "enrollment/",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The public half of the recovery key that the organizer has seen. */
  "recovery-key-shown": {
    key: "recovery-key-shown",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The round whose switches this one has copied, so that what is turned off in it stays off. */
  "inherited-choices": {
    key: "inherited-choices",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The STUN servers that the organizer has chosen, written as for `--stun`. */
  stun: {
    key: "stun",
    shape: text(v.string()),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Neither the manifest nor a hand-over carries this setting. */
  "points-per-test": {
    key: "points-per-test",
    shape: yes,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The divisions from which people choose, in parts that each fit into an entry. */
  "division-choices": {
    key: "division-choices/",
    shape: json(listOf(v.string())),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The `url`, `description` and `organizer` of the contest's entry in a forum. */
  forum: {
    key: "forum/",
    shape: words,
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Lets the contest take an earlier entry's place. It is signed for one contest. */
  "forum-opening": {
    key: "forum/opening",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  "published-solutions": {
    key: "solutions",
    shape: text(v.picklist(["published", "published without the keys"])),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The organizer's machines may show the hidden tests, although the keys stay withheld. */
  "published-tests": {
    key: "published-tests",
    shape: text(v.literal("published")),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By problem. Only 0.11.0 wrote these; the gate now refuses such a problem. */
  "failed-solution": {
    key: "solution/",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Who gave a command through a helper's link, by the command's id. Contestants can read the log. */
  author: {
    key: "author/",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By machine or guest. A ban before the start leaves no trace in the log. */
  ban: {
    key: "ban/",
    shape: json(v.object({ reason: v.string() })),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: true,
    affectsGrades: false,
  },
  /** A question from a contest that this one has replaced, with its answer, by its id and the number of the piece. */
  "private-clarification": {
    key: "clarification/",
    shape: json(v.object({ team: nodeId, text: v.string() })),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: true,
    affectsGrades: false,
    teamOf: ({ team }: { readonly team: NodeId }): NodeId => team,
  },
  /** By machine: its helpers' links, and where it serves them. */
  "helper-host": {
    key: "jury-host/",
    shape: json(helperHost),
    merge: "latest",
    isEscrowed: false,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By id. A link must not open with a lost recovery key. */
  "helper-link": {
    key: "jury-link/",
    shape: json(helperLink),
    merge: "latest",
    isEscrowed: false,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By id. It is never removed, so a machine that returns with an old list cannot bring the link back. */
  "revoked-link": {
    key: "jury-revoked/",
    shape: yes,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The parts of one compressed text by their number, and its `digest`. A replacement reads its folder again. */
  ghosts: {
    key: "ghosts/",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
