export { type HelperOperations, Helpers, type HelpersOptions, inheritHelpers, inheritHelpersPort } from "./helpers.ts";
export { SharedLinks } from "./shared-links.ts";
