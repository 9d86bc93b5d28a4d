/** The language packs of a new contest: which ones it needs, and their bundles. */
import { createReadStream } from "node:fs";
import type { JudgeProfile } from "../../../sandbox/index.ts";
import { openPack, packProfileOf, programLanguagesOf } from "../../../sandbox/packs/using/index.ts";
import type { Hash, Language } from "../../../protocol/model/index.ts";
import type { PackEntry } from "../../../protocol/model/messages/manifest.ts";
import type { Contest } from "../../../problems/packages/index.ts";
import type { BundleFiles } from "../bundles/index.ts";
import type { PackedContest } from "./contest-source.ts";

/** The packs of the contest's languages, and of its validators' languages. */
export async function addPacks(
  contest: Contest | PackedContest,
  languages: readonly Language[],
  profile: JudgeProfile,
  files: BundleFiles,
): Promise<readonly PackEntry[]> {
  // The validators of a packed contest are encrypted, so any pack may be needed.
  const isNeeded = (language: Language): boolean =>
    languages.includes(language) ||
    "entries" in contest ||
    contest.problems.some((problem) => programLanguagesOf(problem.package.problem).includes(language));
  const entries: PackEntry[] = [];
  for (const pack of profile.packs?.filter(({ language }) => isNeeded(language)) ?? []) {
    entries.push({
      language: pack.language,
      version: openPack(pack.path).version.slice(0, 100),
      hash: pack.hash as Hash,
      bundle: await files.add(createReadStream(pack.path)),
      profile: packProfileOf(profile, pack) as Hash,
    });
  }
  return entries;
}
