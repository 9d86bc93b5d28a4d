export { type HelperOperations, Helpers, type HelpersOptions } from "./helpers.ts";
export { SharedLinks } from "./shared-links.ts";
