/** A comment is a private answer that names a submission in place of a question. */
import { type Hash, rule } from "../../model/index.ts";
import type { Ledger } from "../state.ts";
import type { LoggedQuestion } from "./state.ts";

/** What an answer is added to: a question, or the comments on a submission, which may be the first. */
export const answerable = rule((ledger: Ledger, id: Hash, toAll: boolean): LoggedQuestion | undefined => {
  const submission = ledger.submissions.get(id);
  const known = ledger.administration.questions.get(id);
  if (submission === undefined) return known;
  if (toAll) return undefined;
  const { submitter: asker, at, problem } = submission;
  return known ?? { id, asker, at, problem, content: { type: "open", text: "" }, resealed: 0, answers: [] };
});
