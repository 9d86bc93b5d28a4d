/** Everything that a frame is made from. */
import type { ProblemView } from "../../src/api/views/index.ts";
import { printable } from "../support/output.ts";
import type { ContestData } from "./contest-feed.ts";
import type { ProblemWork } from "./workspace.ts";

export const TABS = ["Statement", "Tests", "Submissions", "Scoreboard", "Messages"] as const;
export type Tab = (typeof TABS)[number];

/** While one is open, it receives all keys. */
export type Dialog =
  | { readonly type: "confirm"; readonly question: string; readonly onYes: () => Promise<void> }
  | { readonly type: "ask"; readonly problem: ProblemView | undefined; readonly text: string };

export interface View {
  readonly data: ContestData;
  readonly works: ReadonlyMap<string, ProblemWork>;
  /** Where the problems' folders are, as the user would type it. */
  readonly directory: string;
  readonly problem: ProblemView | undefined;
  readonly tab: Tab;
  /** The help takes the place of the tab. */
  readonly showsHelp: boolean;
  /** The first line that is shown. Undefined until the user scrolls. */
  readonly scroll: number | undefined;
  readonly unread: number;
  readonly dialog: Dialog | undefined;
  /** The result of the user's last action. */
  readonly note: string;
  readonly nowMs: number;
}

/** For other people's text in a place that has room for one line. */
export function oneLine(text: string): string {
  return printable(text.replaceAll(/\s+/g, " "));
}

export function timeOfDay(at: number): string {
  const date = new Date(at);
  return [date.getHours(), date.getMinutes()].map((part) => `${part}`.padStart(2, "0")).join(":");
}
