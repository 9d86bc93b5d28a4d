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
export { type ArchiveChoices, publishArchive } from "./from-archive.ts";
export { joinPackages, publishPackages } from "./from-packages.ts";
export { planSite, type Publication, type SitePlan } from "./plan.ts";
export { type ContestSummary, type SiteRemark, SOURCE_CHOICES } from "../api/operations/website.ts";
export type { ProblemSummary } from "../api/operations/website.ts";
export { checkFolder, filesBelow, writeSite } from "./write.ts";
