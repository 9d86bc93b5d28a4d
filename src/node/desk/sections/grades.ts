/** The desk's sections for what a teacher decides. */
import * as v from "valibot";
import type { Decision } from "../../../classroom/rules/grades/index.ts";
import { OUTAGE_ANSWERS } from "../../../classroom/rules/outages/index.ts";
import { type Declaration, json, nodeId, text, words } from "./declaration.ts";

const decision: v.GenericSchema<unknown, Decision> = v.variant("type", [
  v.object({ type: v.literal("mark"), points: v.number(), isMinimum: v.exactOptional(v.literal(true)) }),
  v.object({ type: v.literal("override"), submission: v.string() }),
  v.object({ type: v.literal("late"), deduction: v.number() }),
  v.object({ type: v.literal("excused") }),
]);

const draftScore = v.object({
  team: nodeId,
  problem: v.string(),
  id: v.string(),
  at: v.number(),
  isLate: v.optional(v.boolean(), false),
  micros: v.nullable(v.number()),
  host: nodeId,
  /** How often the problem had been replaced. */
  revision: v.number(),
});

export const GRADES = {
  /** By team and problem. */
  mark: {
    key: "mark/",
    shape: json(decision),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: "with-problem",
    isErasedWithPerson: true,
    affectsGrades: true,
  },
  /** On a team's points for a problem. The log has comments only on submissions, and none after finalizing. */
  comment: {
    key: "comment/",
    shape: words,
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: "with-problem",
    isErasedWithPerson: true,
    affectsGrades: false,
  },
  /** By problem. The whole contest's has an empty id. */
  weight: {
    key: "weight/",
    shape: json(v.number()),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: "with-problem",
    isErasedWithPerson: false,
    affectsGrades: true,
  },
  /** The deduction in percent with which all late work counts, or null if none does. */
  "late-work": {
    key: "late-work",
    shape: json(v.nullable(v.number())),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: true,
  },
  /** What a collected draft would earn, by team and problem. */
  draft: {
    key: "draft/",
    shape: json(draftScore),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: true,
  },
  /** The answer to an outage, by its machine and its start. */
  outage: {
    key: "outage/",
    shape: text(v.picklist([...OUTAGE_ANSWERS, "decline"])),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: true,
  },
  /** The contest's time of an answer that leaves no other trace, by the id of an open item, a submission or a team. */
  closed: {
    key: "closed/",
    shape: json(v.number()),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: true,
  },
  /** When a command last asked for the final results. */
  "final-tests-released": {
    key: "final-tests-released",
    shape: json(v.number()),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Releases up to 0.11.0 noted each mark here too, until a later one replaced it. See `earlier-marks.ts`. */
  "tracked-edit": {
    key: "edit/",
    shape: json(v.string()),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
