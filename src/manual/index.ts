/**
 * The manual, read from the Markdown in every clone and installation. The page's servers and `dikast help` show it.
 *
 * ```ts
 * const manual = await loadManual("everyone");
 * const [best] = manual.search("pupils cannot open the link");
 * ```
 */
export { COMMANDS_PAGE, missingCommands } from "./commands.ts";
export { pageHtml, searchHtml, STYLE } from "./html.ts";
export { type Audience, loadManual, type Manual, readPicture } from "./manual.ts";
export { htmlPathOf, type Page, replaceLinks, type Section, sectionText, targetOf } from "./page.ts";
export { partFor } from "./screens.ts";
export type { Match } from "./search.ts";
