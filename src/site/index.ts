/**
 * Publishes finished contests and problem packages as a static website, whose page judges in the visitor's browser.
 *
 * ```ts
 * const publication = await publishArchive(file, work, { isAnonymous: true, sources: "none", now: Date.now() });
 * const plan = await planSite([publication], installedPacks());
 * await writeSite(plan, "public", { client: await siteClient().files(), version });
 * ```
 */
export { SiteError } from "./errors.ts";
export type * from "./format.ts";
export { type ArchiveChoices, publishArchive, SOURCE_CHOICES } from "./from-archive.ts";
export { joinPackages, publishPackages } from "./from-packages.ts";
export {
  type ContestSummary,
  planSite,
  type ProblemSummary,
  type Publication,
  type SitePlan,
  type SiteRemark,
} from "./plan.ts";
export { checkFolder, filesBelow, writeSite } from "./write.ts";
