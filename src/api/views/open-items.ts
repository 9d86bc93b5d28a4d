/** The list of everything that could still change a rank or a grade. */
import type { NodeId } from "../../../protocol/model/index.ts";
import { SETTLED_TYPES } from "../../../protocol/model/blocker-types.ts";
import { OPEN_WORDS, type Phrase } from "./open-words.ts";

export const OPEN_KINDS = [
  ...SETTLED_TYPES,
  "delivering",
  "unheard",
  "absent",
  "lost-time",
  "claimed-times",
  "drafts",
  "late-work",
  "marks",
  "replaced-tests",
  "unconfirmed",
  "withheld",
  "reruns",
  "late-facts",
  "conflicts",
  "held",
  "machines",
  "vouched-times",
  "clocks",
  "outage",
  "solutions",
  "mail",
  "backup",
] as const;
export type OpenKind = (typeof OPEN_KINDS)[number];

/** The page shows only this many of each kind at first, so that the grades stay in sight. */
export const UNFOLDED_ITEMS_MAX = 3;

export type Answer = "accept" | "decline";

export interface Standing {
  /** The grade, in which a solved ICPC problem is one point. Null until the hidden tests have run. */
  readonly points: number | null;
  /** Null if the team has no rank. */
  readonly rank: number | null;
  readonly penaltyMinutes: number;
}

export interface Preview {
  /** The teams whose points or penalty change come first. */
  readonly changes: readonly {
    readonly team: NodeId;
    readonly name: string;
    readonly before: Standing;
    readonly after: Standing;
  }[];
  /** How many further teams change. */
  readonly more: number;
  /** True if the outcome also depends on programs that have yet to be judged. */
  readonly needsJudging: boolean;
}

export interface Choice {
  readonly label: string;
  /** What it does, in full sentences. */
  readonly text: string;
  /** Absent if no result changes at once, and far down a long list. `preview-answer` always has it. */
  readonly preview?: Preview;
  /** What the organizer has to type for this answer. */
  readonly needs?: "text" | "points";
  readonly phrases?: { readonly label: Phrase; readonly text: Phrase };
}

export interface OpenItem {
  /** It changes with the item's subject, so an answer never covers more than was shown. */
  readonly id: string;
  readonly kind: OpenKind;
  /** What happened and to whom, as a clause that can follow "warning:". */
  readonly text: string;
  readonly advice?: string;
  readonly phrases?: { readonly text: Phrase; readonly advice?: Phrase };
  readonly teams: readonly NodeId[];
  /** The ids of the problems that it concerns, unless it may concern all. */
  readonly problems?: readonly string[];
  /** Present if it could change a rank or a grade, so that finalizing waits for it. */
  readonly blocksFinalizing?: true;
  /** The answer that dikast would give. */
  readonly suggested?: Answer;
  /** Present if it can be answered for some of its teams only. */
  readonly separable?: readonly { readonly id: NodeId; readonly name: string }[];
  /** It can go away without an answer. */
  readonly isWaiting: boolean;
  /** Until when the final tests wait for it. */
  readonly holdsTestsUntil?: number;
  readonly submission?: string;
  readonly rejudging?: string;
  readonly accept?: Choice;
  readonly decline?: Choice;
  /** What an outage has caused. Each part can also be answered on its own, and comes without a preview. */
  readonly parts?: readonly OpenItem[];
}

export function withParts<Item extends { readonly parts?: readonly Item[] }>(items: readonly Item[]): readonly Item[] {
  return items.flatMap((item) => [item, ...(item.parts ?? [])]);
}

/** An item that can end in only one way takes either answer, but shows just one. */
export function answersOf(item: OpenItem): readonly Answer[] {
  const answers = (["accept", "decline"] as const).filter((answer) => item[answer] !== undefined);
  return item.accept?.label === item.decline?.label ? answers.slice(1) : answers;
}

/** For example "Ada: points 0 → 100, rank 3 → 1". */
export function previewLines(
  { changes, more, needsJudging }: Preview,
  changesMax = changes.length,
  words = OPEN_WORDS,
): readonly string[] {
  const lines = changes.slice(0, changesMax).map(({ name, before, after }) => {
    const parts = [
      before.points !== after.points && `${words.points} ${before.points ?? "?"} → ${after.points ?? "?"}`,
      before.penaltyMinutes !== after.penaltyMinutes &&
        `${words.penalty} ${before.penaltyMinutes} → ${after.penaltyMinutes}`,
      before.rank !== after.rank && `${words.rank} ${before.rank ?? words.noRank} → ${after.rank ?? words.noRank}`,
    ];
    return `${name}: ${parts.filter(Boolean).join(", ")}`;
  });
  const unlisted = more + changes.length - lines.length;
  if (unlisted > 0) lines.push(words.more(unlisted));
  if (needsJudging) lines.push(words.needsJudging);
  return lines.length === 0 ? [words.noChange] : lines;
}

/** No item's text begins with a name, which would have to keep its case. */
export function sentenceOf({ text }: Pick<OpenItem, "text">): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
