/** A contest in which much happens, as its log would be. */
import assert from "node:assert/strict";
import { plainProblem } from "../../sim/contest/plain-manifest.ts";
import { LANGUAGES, type Manifest } from "../../protocol/model/index.ts";
import { ContestLogBuilder, MADE_STARTS_AT } from "./contest-maker.ts";

export const HOUR_MS = 3_600_000;
const LONG_NAME = "a-problem-whose-short-name-is-longer-than-identifiers-may-be";

/** Five hours, the last one frozen; a pause of half an hour in the second. */
export function eventful(type: "icpc" | "ioi", until: "frozen" | "finalized" | "thawed" = "thawed"): ContestLogBuilder {
  const maker = new ContestLogBuilder({
    participants: 7,
    submissions: 9,
    perBlock: 3,
    verdict: (index) => (["AC", "WA", "RE", "CE", "TLE", "AC"] as const)[index % 6] ?? "AC",
    manifest: { ...manifestOf(type) },
  });
  const { audit } = maker;
  maker.order({ type: "notice", problem: "sum", text: "Sums may be <negative>." });
  const question = maker.ask("sum");
  const content = { type: "open", text: "Yes." } as const;
  maker.order({ type: "answer", question, toAll: true, asked: "May it be\nzero?", content });
  const secret = maker.ask(null);
  const sealed = { type: "sealed", box: new Uint8Array(40) } as const;
  maker.order({ type: "answer", question: secret, toAll: false, asked: null, content: sealed });
  maker.pass(HOUR_MS);
  maker.order({ type: "pause", reason: "power" });
  maker.pass(HOUR_MS / 2);
  maker.order({ type: "resume" });
  const selection = { submission: null, problem: null, language: null, verdict: "RE" } as const;
  maker.order({ type: "rejudge", selection, reason: "a test was wrong" });
  const [rejudging] = audit.ledger.administration.rejudgings.keys();
  assert.ok(rejudging);
  maker.judgeAgain(() => "AC");
  maker.order({ type: "rejudge-apply", rejudging });
  maker.pass(MADE_STARTS_AT + 4.75 * HOUR_MS - maker.at);
  maker.submit(6);
  const out = audit.ledger.basis.roster.members[6];
  assert.ok(out);
  maker.order({ type: "disqualify", node: out.id, out: true, reason: "two accounts" });
  if (until === "frozen") return maker;
  maker.finalize();
  if (until === "thawed") maker.order({ type: "unfreeze" });
  assert.deepEqual([...audit.voids], [], "the log is as it was meant");
  return maker;
}

function manifestOf(type: "icpc" | "ioi"): Partial<Manifest> {
  return {
    problems: [
      plainProblem("sum", { label: "A", name: "Sum", pointsMicros: 100_000_000 }),
      plainProblem(LONG_NAME, { label: "B", name: "Long", pointsMicros: 50_000_000 }),
    ],
    languages: LANGUAGES,
    rules: {
      type,
      penaltyMinutes: 20,
      freezeMs: HOUR_MS,
      compileErrorPenalty: false,
      scoreMode: "max",
      submissionIntervalMs: 0,
    },
  };
}
