export { Helpers, type HelpersOptions } from "./helpers.ts";
