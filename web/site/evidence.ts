/** Decodes a published submission. */
import type { Evidence } from "../../src/archive/rerun/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import type { Hash, SourceFile } from "../../protocol/model/index.ts";
import type { SiteContest, SiteSource, SiteSubmission } from "../../src/site/index.ts";

export function sourcesOf(files: readonly SiteSource[]): readonly SourceFile[] {
  return files.map(({ filename, source }) => ({ filename, source: fromBase64(source) }));
}

export function evidenceOf(site: SiteContest, id: Hash, submission: SiteSubmission): Evidence {
  const { signed, statement, votes, sourceKey, resultKey, override } = submission;
  return {
    ...submission,
    id,
    contest: site.record.contest,
    files: sourcesOf(submission.files),
    signed: signed === null ? undefined : fromBase64(signed),
    statement: fromBase64(statement),
    votes: votes.map(({ evaluator, signature }) => ({ evaluator, signature: fromBase64(signature) })),
    sourceKey: sourceKey === undefined ? undefined : fromBase64(sourceKey),
    resultKey: resultKey === undefined ? undefined : fromBase64(resultKey),
    shown: override === undefined ? site.record.submissions.find((each) => each.id === id) : undefined,
  };
}
