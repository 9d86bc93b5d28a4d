/** Runs a draft in the node's sandbox without submitting it. */
import { signal } from "@preact/signals";
import type { Language, Verdict } from "../../src/model/index.ts";
import type { ProgressOf, ReplyOf } from "../node.ts";
import { isUnreachable, stream } from "../node.ts";
import { t } from "../texts/index.ts";
import { base64Of, type SourceFile } from "../editor/files.ts";

type Progress = Extract<ProgressOf<"try">, { readonly type: "try-progress" }>;
export type TestRun = ReplyOf<"try">["runs"][number];

export type RunState =
  | { readonly type: "idle" }
  | { readonly type: "running"; readonly progress: Progress | null; readonly runs: readonly TestRun[] }
  | {
      readonly type: "done";
      readonly verdict: Verdict;
      readonly compileLog: string;
      readonly runs: readonly TestRun[];
    }
  | { readonly type: "stopped"; readonly runs: readonly TestRun[] }
  | { readonly type: "failed"; readonly reason: string };

export class Runner {
  readonly state = signal<RunState>({ type: "idle" });
  #running: AbortController | undefined;

  /** Runs on all samples if `input` is null. A previous run is stopped. */
  async run(problem: string, language: Language, files: readonly SourceFile[], input: string | null): Promise<void> {
    this.stop();
    const running = new AbortController();
    this.#running = running;
    this.state.value = { type: "running", progress: null, runs: [] };
    const sources = files.map(({ name, text }) => ({ filename: name, source: base64Of(text) }));
    try {
      const { verdict, compileLog, runs } = await stream(
        "try",
        { problem, language, files: sources, input },
        (progress) => this.#onProgress(progress, running.signal),
        running.signal,
      );
      if (!running.signal.aborted) this.state.value = { type: "done", verdict, compileLog, runs };
    } catch (error) {
      if (running.signal.aborted) return;
      const reason = error instanceof Error ? error.message : String(error);
      this.state.value = { type: "failed", reason: isUnreachable(error) ? t().frame.lost : reason };
    }
  }

  /** Aborting the request stops the program. */
  stop(): void {
    this.#running?.abort();
    this.#running = undefined;
    const state = this.state.peek();
    if (state.type === "running") this.state.value = { type: "stopped", runs: state.runs };
  }

  #onProgress(progress: ProgressOf<"try">, signal: AbortSignal): void {
    const state = this.state.peek();
    if (signal.aborted || state.type !== "running") return;
    this.state.value =
      progress.type === "try-run"
        ? { ...state, runs: [...state.runs, progress.run] }
        : { ...state, progress: progress };
  }
}
