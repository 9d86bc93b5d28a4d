/** Finds the package that takes a problem's place, and checks it against what the signed manifest has fixed. */
import * as v from "valibot";
import type { Contest, ContestProblem } from "../../../problems/packages/index.ts";
import { type Hash, parseHash } from "../../../protocol/model/index.ts";
import { type ProblemEntry, type PublicBundle, publicBundle } from "../../../protocol/model/messages/manifest.ts";
import { withSignedIds } from "../../../protocol/model/swapped-problems.ts";
import { stateFile } from "../../../system/files/index.ts";
import { problemParts } from "./corrections.ts";
import { OrganizerError } from "./errors.ts";

const START_AGAIN =
  "apply the edited folder with `dikast sage FOLDER --replace` before the start, or create a new contest with --new";

const savedHash = v.custom<Hash>((text) => typeof text === "string" && parseHash(text) !== undefined);
const applied = v.object({
  name: v.string(),
  fingerprint: v.string(),
  shortName: v.optional(v.string()),
  directory: v.optional(v.string()),
  at: v.optional(v.number()),
  parts: v.optional(problemParts),
  /** Its locked bundles, which the next correction keeps if it leaves the tests alone. */
  tests: v.optional(v.array(v.object({ bundle: savedHash, content: savedHash, keyHash: savedHash }))),
  /** Likewise, the bundle with its public tests. */
  publicTests: v.optional(v.custom<PublicBundle>((value) => publicBundle.accepts(value))),
});
export type AppliedPackage = v.InferOutput<typeof applied>;
/** By short name. A restarted sage compares its folder with these, and not with what it signed. */
export const REPLACED_FILE = stateFile("replaced-problems.json", v.record(v.string(), applied), { hasSpare: false });

/** The result has the short name and the letter of the problem that it replaces. @throws OrganizerError */
export function packageFor(
  named: string,
  folder: Contest,
  signed: readonly (ProblemEntry & { readonly shortName?: string | undefined })[] | undefined,
): ContestProblem {
  const { directory, problems } = folder;
  const places = signed ?? problems;
  const placed = withSignedIds(problems, places);
  const isPackage = problems[0]?.package.directory === directory;
  const renamed = isPackage ? undefined : placed.find((each) => each.package.problem.id === named)?.id;
  const place =
    places.find(({ id }) => id === (renamed ?? named)) ??
    places.find(({ label }) => label.toLowerCase() === named.toLowerCase()) ??
    signed?.find(({ shortName }) => shortName === named);
  if (place === undefined)
    throw new OrganizerError(
      "DIKAST_NOT_FOUND",
      `there is no problem ${named} in the contest, and none can be added with this command. Swap one of ${places.map(({ label }) => label).join(", ")}, or ${START_AGAIN}`,
    );
  const { id, label } = place;
  const found = isPackage ? problems[0] : placed.find((each) => each.id === id);
  const hasNewcomer = placed.some(
    (each) => each.label === named.toUpperCase() && !places.some((p) => p.id === each.id),
  );
  if (found === undefined || (!isPackage && hasNewcomer))
    throw new OrganizerError(
      "DIKAST_NOT_FOUND",
      `${directory} does not say which package is problem ${label} now; give that package's own folder`,
    );
  const ownId = signed?.find(({ shortName }) => shortName === found.id)?.id ?? found.id;
  const other = places.find((each) => each.id === ownId && each !== place);
  if (other !== undefined)
    throw new OrganizerError(
      "DIKAST_CONTEST_INVALID",
      `${found.id} is problem ${other.label} of this contest, not ${label}`,
    );
  return { ...found, id, label };
}

/** The manifest says how the scoreboard reads a problem's verdicts, and it cannot change. @throws OrganizerError */
export function checkSameKind(before: ProblemEntry, after: ProblemEntry, isSwap: boolean): void {
  const differs = (...fields: readonly (keyof ProblemEntry)[]): boolean =>
    fields.some((field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]));
  const refuse = (what: string): never => {
    const remedy = `That was signed when registration opened. Choose a problem that fits, or ${START_AGAIN}`;
    throw new OrganizerError("DIKAST_CONTEST_INVALID", `${before.label} must keep its ${what}. ${remedy}`);
  };
  if (differs("outputOnly", "optimization"))
    refuse('kind: whether it is output-only, with how many tests in each group, and its "optimization"');
  if (isSwap && differs("fullScoreMicros", "worstScoreMicros"))
    refuse("scoring: pass or fail, or points with the same maximum");
  if (isSwap && differs("languages")) refuse("list of languages");
}
