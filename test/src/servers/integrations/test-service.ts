/** A scripted node service. */
import type { SubmissionView } from "../../../../sessions/index.ts";
import { ApiError } from "../../../../src/api/client/index.ts";
import type { NodeService } from "../../../../src/api/service/index.ts";
import { boardOf } from "../../../../protocol/contest/index.ts";
import type { ContestLogBuilder } from "../../../support/contest-maker.ts";

export const ID = "ab".repeat(32);
export const NODE = "16Uiu2HAmAda";

export const VIEW: SubmissionView = {
  submission: ID,
  phase: "queued",
  submitter: NODE,
  problem: "sum",
  language: "cpp",
  sentAt: 1,
  receivedAt: null,
  settledAt: null,
  practice: false,
  rejudging: false,
  cluster: null,
  attempt: 0,
  progress: null,
  verdict: null,
  scoreMicros: null,
  costMax: null,
  memoryBytesMax: null,
  testsDone: null,
  digest: null,
  voters: [],
  tests: null,
  compileLog: null,
  refusal: null,
} as unknown as SubmissionView;

const PAGE = {
  id: "sum",
  label: "A",
  name: "Sum",
  languages: ["cpp"],
  limits: { timeMs: 1500, memoryMiB: 256 },
  statements: [{ language: "en", title: "Sum", format: "html", html: "<p>Add.</p>", warnings: [] }],
  samples: [{ type: "run", name: "1", input: "1 2", answer: "3", cut: false }],
};

export class TestService {
  readonly asked: { readonly name: string; readonly request: Readonly<Record<string, unknown>> }[] = [];
  readonly #maker: ContestLogBuilder;
  fault: string | undefined;
  hasBoard = true;
  view = VIEW;

  constructor(maker: ContestLogBuilder) {
    this.#maker = maker;
  }

  ask = (async (name: string, request: object) => {
    this.asked.push({ name, request: { ...request } });
    if (this.fault !== undefined) throw new ApiError(this.fault, "a sentence");
    return this.#answer(name);
  }) as unknown as NodeService["ask"];

  #answer(name: string): unknown {
    const status = { node: NODE, name: "Spring", phase: "running", startsAt: 1, endsAt: null, paused: false };
    switch (name) {
      case "status":
        return { status: { ...status, frozen: false, pending: 3, undelivered: 1, judged: 7, outbox: 2 } };
      case "problems":
        return { problems: [{ id: "sum", label: "A", name: "Sum", state: "open" }] };
      case "problem-page":
        return { page: PAGE };
      case "board":
        return { board: this.hasBoard ? boardOf(this.#maker.audit.ledger.standings, null) : null };
      case "submissions":
        return { submissions: [this.view] };
      case "submission":
        return { submission: this.view };
      case "submit":
        return { submission: ID };
      case "clarifications": {
        const answers = [{ at: 2, by: NODE, toAll: true, asked: null, text: "Yes." }];
        return {
          notices: [{ id: ID, at: 1, by: NODE, problem: null, text: "Hello." }],
          questions: [{ id: ID, asker: NODE, displayName: "Ada", at: 1, problem: "sum", text: "May it?", answers }],
        };
      }
      default:
        return { id: ID };
    }
  }
}
