/** For each rule of the check: what mends it here, or what its maker has to do. */
import type { Mend } from "../api/operations/index.ts";
import type { Finding } from "../packages/check/index.ts";

const BUTTON: Mend = { type: "button" };
const TEXT: Mend = { type: "text" };
const SOLUTION: Mend = { type: "file", endings: [".cpp", ".c", ".py", ".js", ".ts", ".java", ".kt", ".go", ".rs"] };

export const LICENSES = ["cc by-sa", "cc by", "cc0", "public domain", "educational", "permission"];

/** Mended by `mends.ts` and `contest-mends.ts` under the same names. */
export const MENDS: Readonly<Record<string, Mend>> = {
  "time-limit-missing": BUTTON,
  "line-ends": BUTTON,
  "last-line": BUTTON,
  "byte-order-mark": BUTTON,
  "uuid-missing": BUTTON,
  "uuid-malformed": BUTTON,
  "uuid-twice": BUTTON,
  "output-limit-small": BUTTON,
  "code-limit-small": BUTTON,
  "memory-limit-large": BUTTON,
  "color-twice": BUTTON,
  "cluster-even": BUTTON,
  "cluster-small": BUTTON,
  "session-long": BUTTON,
  "redundancy-large": BUTTON,
  "start-past": BUTTON,
  "package-unused": BUTTON,
  "statement-misplaced": BUTTON,
  "solution-misplaced": BUTTON,
  "license-missing": { type: "choice", from: LICENSES },
  "license-unknown": { type: "choice", from: LICENSES },
  "rights-owner-missing": TEXT,
  "name-missing": TEXT,
  "name-twice": TEXT,
  "accepted-missing": SOLUTION,
  "wrong-answer-missing": SOLUTION,
  "too-slow-missing": SOLUTION,
  "statement-missing": { type: "file", endings: [".md", ".tex", ".pdf", ".html"] },
};

const AGAIN = "mend it in the package, and drop the package again";

const ADVICE: Readonly<Record<string, string>> = {
  "no-problems": "drop problem packages above",
  "points-unused": "choose the scoreboard with points in the settings, or leave it",
  "problem-missing": "drop its package above, or leave it out",
  "unknown-key": "correct the key in the file, or delete its line",
  "package-large": "allow participants some minutes before the start, or make the tests smaller",
  "judging-long": "merge tests, or lower the time limit",
  "time-limit-long": "state a shorter time limit, if the jury's solutions allow it",
  "input-validator-missing": "nothing must be done; a validator (input_validators/) would find broken tests",
  "sample-missing": "put a small test into data/sample",
  "secret-missing": "put the tests into data/secret; Polygon: get the full package",
  "verify-unexpected": "the solution is in the wrong folder, or a test or limit is wrong",
  "verify-skipped": "nothing must be done; this program is not used as evidence",
  "input-refused": "correct the test, or the validator that refuses it",
  "time-limit-multiplier": "take the proposed time limit",
  "validator-language": "every participant needs Docker, or the validator must be rewritten in C++ or Python",
  "validator-missing": "put the validator's source into output_validators/, or use the default one",
  "submission-language": "nothing must be done; this solution is not used as evidence",
  "language-unsolved": "allow another language, or add a solution in one of these",
  "unknown-entry": "nothing must be done; it stays on this machine",
  "stray-file": "delete the file if contestants' machines do not need it",
  "test-twice": "delete one of the two tests",
  "image-missing": "put the image beside the statement, and drop the package again",
};

export function mendOf(rule: string): Mend | null {
  return MENDS[rule] ?? null;
}

export function adviceFor({ rule, severity }: Pick<Finding, "rule" | "severity">): string | null {
  return MENDS[rule] === undefined ? (ADVICE[rule] ?? (severity === "error" ? AGAIN : null)) : null;
}
