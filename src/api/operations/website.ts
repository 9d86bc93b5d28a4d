/** The operations that publish a contest as a static website. */
import * as v from "valibot";
import type { Language } from "../../../protocol/model/index.ts";
import { type Contracts, typed } from "./operation.ts";

export type SiteKind = "archive" | "problems";

export type SiteRemark =
  | { readonly type: "late-facts" }
  | { readonly type: "not-finalized" }
  /** How many items of the host's list could still change the results. */
  | { readonly type: "open-items"; readonly count: number }
  | { readonly type: "frozen" | "named-sources"; readonly count: number }
  /** Visitors cannot submit to these problems, by their labels. */
  | { readonly type: "no-tests"; readonly problems: readonly string[] }
  | {
      readonly type: "suspected-names";
      readonly part: "title" | "announcements" | "statement" | "tests" | "solutions" | "submissions";
      /** The problem's label. */
      readonly problem: string | null;
      readonly words: readonly string[];
    }
  | { readonly type: "no-compiler"; readonly language: Language };

/** What the organizer is shown. It is part of the output of `--json`. */
export interface ContestSummary {
  readonly name: string;
  readonly folder: string;
  readonly kind: SiteKind;
  readonly problems: readonly ProblemSummary[];
  readonly teams: number;
  readonly isAnonymous: boolean;
  /** Announcements and answers to everyone. */
  readonly announcements: number;
  /** Contestants' submissions whose sources are published. */
  readonly sources: number;
  readonly languages: readonly Language[];
  readonly remarks: readonly SiteRemark[];
}

export interface ProblemSummary {
  readonly label: string;
  readonly name: string;
  readonly hasStatement: boolean;
  /** Null if only the samples are published. */
  readonly tests: number | null;
  readonly testBytes: number;
  readonly hasEditorial: boolean;
  readonly referenceSolutions: number;
}

export const SOURCE_CHOICES = ["accepted", "all", "none"] as const;

const request = v.object({
  isAnonymous: v.boolean(),
  sources: v.picklist(SOURCE_CHOICES),
  hasSolutions: v.boolean(),
  /** Publishes the problems with all their tests, and nothing about the contestants. */
  isProblemsOnly: v.optional(v.boolean()),
});

export type WebsiteChoices = v.InferOutput<typeof request>;

export const WEBSITE_OPERATIONS = {
  /** Lists what the website would publish. */
  "plan-website": {
    request,
    reply: typed<{ type: "website-plan"; contests: readonly ContestSummary[] }>(),
    allow: ["organizer"],
  },
  /** The page then fetches the file with `GET /downloads/FILE`. */
  "write-website": { request, reply: typed<{ type: "download"; file: string; bytes: number }>(), allow: ["organizer"] },
} satisfies Contracts;
