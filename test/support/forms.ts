/**
 * Repetition has a small form, which CI runs, and a full form, which `npm run test:full` runs. The small form keeps
 * every subject and every regression case.
 */

export const IS_FULL = process.env["DIKAST_TEST_FULL"] === "1";

/** A number of seeds, a list of releases, or any other measure of repetition. */
export function sized(small, full) {
  return IS_FULL ? full : small;
}

/** A whole corpus, or in the small form every `step`th case and those that `isKept` names. */
export function thinned(cases, step, isKept = () => false) {
  return IS_FULL ? cases : cases.filter((each, index) => index % step === 0 || isKept(each));
}

/**
 * The options of a test that has only a full form, because it repeats a subject in another setting. The arguments name
 * the files that test that subject in CI, which `test/scripts/tiers.test.ts` checks.
 */
export function repeats(..._files) {
  return { skip: !IS_FULL && "only the full form repeats what another test proves" };
}
