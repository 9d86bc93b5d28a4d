/** Adds pack languages to a sandbox. The packs go with each job, so clients of one evaluator may use different ones. */
import { languageProfileHash } from "../protocol/model/judge-profile.ts";
import { type Language, LANGUAGES } from "../protocol/model/language-table.ts";
import type { Problem } from "../protocol/model/problem.ts";
import type { JudgeProfile, PackReference, RunTask, Sandbox } from "./sandbox.ts";

/** The languages that a sandbox can judge once it has their packs. */
export function packLanguagesOf(profile: JudgeProfile): readonly Language[] {
  return LANGUAGES.filter((language) => profile.packParts?.[language] !== undefined);
}

/** The languages of the programs with which a problem judges. */
export function programLanguagesOf({ validator, grader, communication }: Problem): readonly Language[] {
  const programs = ["program" in validator ? validator.program : undefined, grader, communication?.checker];
  return programs.flatMap((program) => program?.language ?? []);
}

/** The languages of all programs that a run needs. */
export function runLanguagesOf({ language, stress }: RunTask): readonly Language[] {
  if (stress === undefined) return [language];
  const { brute, generator, judged } = stress;
  return [language, brute.language, generator.language, ...(judged ? programLanguagesOf(judged.problem) : [])];
}

/** The judge profile of a pack's language in this sandbox, or undefined if the sandbox cannot use the pack. */
export function packProfileOf(profile: JudgeProfile, pack: Omit<PackReference, "path">): string | undefined {
  const parts = profile.packParts?.[pack.language];
  return parts && languageProfileHash(profile, pack.language, { ...parts, pack: pack.hash });
}

/** Packs that the sandbox cannot use are left out. The profile's hash stays, because no other language is affected. */
export function withPacks(sandbox: Sandbox, offered: readonly PackReference[]): Sandbox {
  const usable = packLanguagesOf(sandbox.profile);
  const packs = offered
    .filter(({ language }) => usable.includes(language))
    .map(({ language, hash, path }) => ({ language, hash, path }));
  if (packs.length === 0) return sandbox;
  // If the sandbox has packs already, these replace those of the same languages.
  packs.push(
    ...(sandbox.profile.packs ?? []).filter((old) => !packs.some(({ language }) => language === old.language)),
  );
  const has = (language: Language): boolean =>
    sandbox.profile.languages.includes(language) || packs.some((pack) => pack.language === language);
  return {
    profile: { ...sandbox.profile, languages: LANGUAGES.filter(has), packs },
    judge: (task, options) => sandbox.judge(task, { packs, ...options }),
    run: (task, options) => sandbox.run(task, { packs, ...options }),
    prepare: (problem, directory, options) => sandbox.prepare(problem, directory, { packs, ...options }),
    warm: (languages, options) => sandbox.warm(languages, { packs, ...options }),
    resize: (workers) => sandbox.resize?.(workers),
    raisePriority: () => sandbox.raisePriority?.() === true,
    expectWork: (isExpected) => sandbox.expectWork?.(isExpected),
    unload: async () => await sandbox.unload?.(),
    close: () => sandbox.close(),
  };
}
