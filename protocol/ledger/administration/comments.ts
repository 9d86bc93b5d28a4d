/** A comment is a private answer that names a submission in place of a question. */
import type { Hash } from "../../model/index.ts";
import { supports } from "../../model/protocol-versions.ts";
import type { Ledger } from "../state.ts";
import type { LoggedQuestion } from "./state.ts";

/** What an answer is added to: a question, or the comments on a submission, which may be the first. */
export function answerable(ledger: Ledger, id: Hash, toAll: boolean): LoggedQuestion | undefined {
  const submission = ledger.submissions.get(id);
  const known = ledger.administration.questions.get(id);
  if (submission === undefined) return known;
  if (toAll || !supports(ledger.basis.manifest, "comments")) return undefined;
  const { submitter: asker, at, problem } = submission;
  return known ?? { id, asker, at, problem, content: { type: "open", text: "" }, resealed: 0, answers: [] };
}
