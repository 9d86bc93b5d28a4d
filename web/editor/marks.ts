/** What the last run has to say about the lines of a draft. The results write it, and the editor shows it. */
import { signal } from "@preact/signals";
import type { Explanation, SourceLine } from "../../protocol/model/explanation.ts";
import type { SourceFile } from "./files.ts";

export interface Mark extends SourceLine {
  /** `call` is a caller of the line that failed. `time` goes into the gutter, and has a share from 0 to 1. */
  readonly kind: "error" | "warning" | "call" | "time";
  readonly text: string;
  readonly share?: number;
}

export interface Marks {
  /** The files as they were run. */
  readonly files: readonly SourceFile[];
  readonly compiler: readonly Mark[];
  readonly run: readonly Mark[];
  /** What `run` was made from. */
  readonly explanation?: Explanation;
}

export const NO_MARKS: Marks = { files: [], compiler: [], run: [] };
export const marks = signal(NO_MARKS);
/** A line that the editor should move to. The editor clears it. */
export const wantedLine = signal<SourceLine | null>(null);
