/** Statements in Markdown. */
export * from "../../../compat/statements-markdown.ts";
export { readMarkdown, type Surroundings } from "./read.ts";
