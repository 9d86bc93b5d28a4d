/** An open item as the host knows it. Its answers are lists of steps, which both the preview and the answer follow. */
import type { AdminCommand } from "../../../../sessions/index.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { SettledType } from "../../../../protocol/model/blocker-types.ts";
import { type Hash, hashOfText, type NodeId } from "../../../../protocol/model/index.ts";
import { compareNames, type Decision } from "../../../classroom/rules/grades/index.ts";
import { type Choice, type OpenItem, type Phrase, say } from "../index.ts";
import type { EditConflict, Lookup, Period, Snapshot } from "./situation.ts";

export type Step =
  | { readonly type: "order"; readonly command: AdminCommand }
  | { readonly type: "mark"; readonly team: NodeId; readonly problem: string; readonly decision: Decision | null }
  /** Notes on the organizers' desk that these are answered. */
  | { readonly type: "close"; readonly subjects: readonly string[] }
  | ({ readonly type: "settle-edit"; readonly choice: "kept" | "other" } & EditConflict["places"][number])
  | { readonly type: "settle"; readonly blocker: SettledType }
  | { readonly type: "decide-held"; readonly command: Hash; readonly decision: "confirm" | "discard" }
  | { readonly type: "answer-outages"; readonly answer: "give-back" | "decline" }
  | { readonly type: "stop-waiting"; readonly teams: readonly NodeId[] }
  | { readonly type: "rejudge"; readonly problem: string }
  | { readonly type: "trust-clock"; readonly clock: "contest" | "own" }
  | { readonly type: "mail"; readonly action: "retry" | "dismiss"; readonly failures: readonly string[] }
  /** Taken once, after all other steps, and only if the final results lack something. */
  | { readonly type: "finalize-again" };

export interface Plan {
  readonly label: Phrase;
  readonly text: Phrase;
  readonly steps: readonly Step[];
  /** Further steps, which depend on what the organizer types. */
  readonly input?: {
    readonly type: NonNullable<Choice["needs"]>;
    readonly stepsOf: (typed: string) => readonly Step[] | { readonly fault: string };
  };
}

export interface Item
  extends Pick<OpenItem, "kind" | "holdsTestsUntil" | "submission" | "rejudging" | "problems" | "suggested"> {
  readonly text: Phrase;
  readonly advice?: Phrase;
  /** Tells it from the others of its kind. */
  readonly subject: string;
  readonly teams?: readonly NodeId[];
  readonly isWaiting?: boolean;
  /** No answer to it changes a rank or a grade. */
  readonly isHarmless?: boolean;
  /** The outage that has caused it. */
  readonly during?: Period;
  /** The items whose place it takes. */
  readonly parts?: readonly Item[];
  readonly accept?: Plan;
  readonly decline?: Plan;
  /** The answer for some of its teams. The item stays for the others. */
  readonly planFor?: (teams: readonly NodeId[]) => Plan;
}

/** The other steps need the log, and so a contest that is open. */
export const DESK_STEPS: ReadonlySet<Step["type"]> = new Set([
  "mark",
  "close",
  "settle-edit",
  "stop-waiting",
  "answer-outages",
  "mail",
]);

const ID_CHARACTERS = 16;
/** A warning is one line. */
export const NAMES_MAX = 40;

export function idOf({ kind, subject }: Pick<Item, "kind" | "subject">): string {
  return hashOfText(`${kind}/${subject}`).slice(0, ID_CHARACTERS);
}

/** The id that people see. It selects its contest, so it differs even if the same team is unheard in two rounds. */
export function publicIdOf({ contest }: Snapshot, item: Item): string {
  return hashOfText(`${contest}/${idOf(item)}`).slice(0, ID_CHARACTERS);
}

/** A typed text answers a question, and time is given back by commands. */
export function needsLog({ steps, input }: Pick<Plan, "steps" | "input">): boolean {
  const givesBack = steps.some((step) => step.type === "answer-outages" && step.answer === "give-back");
  return input?.type === "text" || givesBack || steps.some(({ type }) => !DESK_STEPS.has(type));
}

export function order(command: AdminCommand): Step {
  return { type: "order", command };
}

/** An answer that only takes its item off the list. */
export function leaving(label: Phrase, text = say("resultsStay")): Plan {
  return { label, text, steps: [] };
}

/** To accept the results as they are, and to decline to wait for more, is the same decision. */
export function eitherAnswer(plan: Plan): Pick<Item, "accept" | "decline"> {
  return { accept: plan, decline: plan };
}

export function namesOf(lookup: Lookup, teams: readonly NodeId[]): Phrase {
  const all = [...new Set(teams)];
  const names = all.slice(0, NAMES_MAX).map((team) => lookup.teamName(team));
  return say("names", names.sort(compareNames).join(", "), all.length - names.length);
}

/** Whose work this is, and on which problems. */
export function reachOf(submissions: readonly { readonly submitter: NodeId; readonly problem: string }[]): {
  readonly teams: readonly NodeId[];
  readonly problems: readonly string[];
} {
  return {
    teams: [...new Set(submissions.map(({ submitter }) => submitter))],
    problems: [...new Set(submissions.map(({ problem }) => problem))],
  };
}

export function labelOf({ basis }: Ledger, problem: string): string {
  return basis.manifest.problems.find(({ id }) => id === problem)?.label ?? problem;
}
