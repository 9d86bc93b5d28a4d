export { type HelperOperations, Helpers, type HelpersOptions } from "./helpers.ts";
