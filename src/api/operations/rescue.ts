/** Operations that rescue pupils' work: answering an outage, importing a saved file and reading collected drafts. */
import * as v from "valibot";
import type { NodeId } from "../../../protocol/model/index.ts";
import { OUTAGE_ANSWERS, type OutageReport } from "../../classroom/rules/outages/index.ts";
import type { CollectedDraft, DraftResult } from "../handlers/collected-drafts.ts";
import type { ImportedWork } from "../handlers/delivery.ts";
import { type Contracts, typed } from "./operation.ts";
import { nodeId, problem } from "./schemas.ts";
import { WORK_FILE_CHARACTERS_MAX } from "../../../protocol/model/work-file.ts";

export interface GradeCaveats {
  readonly type: "grade-caveats";
  readonly outage: OutageReport | null;
  /** Whether the hidden tests wait for the organizer's answer to the outage. */
  readonly holdsFinalTests: boolean;
  /** The number of marks that are older than their problem's tests. */
  readonly outdatedMarks: number;
}

export interface DraftList {
  readonly type: "collected-drafts";
  readonly drafts: readonly { readonly team: NodeId; readonly problem: string }[];
}

export const RESCUE_OPERATIONS = {
  /** What may still change the grades, although the log does not show it. */
  "grade-caveats": {
    reply: typed<GradeCaveats>(),
    allow: ["organizer"],
    invalidatedBy: ["caught-up", "contest-changed", "phase-changed", "desk-changed"],
  },
  /** `give-back` gives everyone the time that they lost. `accept` leaves the results as they are, for good. */
  "answer-outage": { request: v.object({ answer: v.picklist(OUTAGE_ANSWERS) }), allow: ["organizer"] },
  /** `file` is the text of a file that a guest's page has saved (`protocol/model/work-file.ts`). */
  "import-work": {
    request: v.object({ file: v.pipe(v.string(), v.maxLength(WORK_FILE_CHARACTERS_MAX)) }),
    reply: typed<{ type: "imported-work" } & ImportedWork>(),
    allow: ["organizer"],
    when: "online",
  },
  "collected-drafts": {
    reply: typed<DraftList>(),
    allow: ["organizer"],
    invalidatedBy: ["phase-changed", "contest-changed"],
  },
  "collected-draft": {
    request: v.object({ team: nodeId, problem }),
    reply: typed<{ type: "collected-draft"; draft: CollectedDraft | null }>(),
    allow: ["organizer"],
  },
  /** Changes nothing. To count the draft, give its points as a `mark`. */
  "judge-draft": {
    request: v.object({ team: nodeId, problem }),
    reply: typed<{ type: "judged-draft" } & DraftResult>(),
    allow: ["organizer"],
  },
} satisfies Contracts;
