/** What only the embedded sandbox can judge. */
import { type Problem, testsOf } from "../../protocol/model/problem.ts";

/** A sentence that says why the Docker sandbox cannot judge the problem. Undefined if it can. */
export function dockerRefusal({ id, communication, fileWriting, root }: Problem): string | undefined {
  const withFiles = testsOf(root).find(({ extraFiles }) => extraFiles !== undefined);
  const reasons = [
    ...(communication ? ["it is a communication task"] : []),
    ...(fileWriting ? ['it sets "allow_file_writing"'] : []),
    ...(withFiles ? [`it gives submissions the files in data/${withFiles.id}.files`] : []),
  ];
  if (reasons.length === 0) return undefined;
  return `the Docker sandbox cannot judge "${id}", because ${reasons.join(" and ")}`;
}
