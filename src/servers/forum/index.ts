/** A forum: a contest directory that sages post to, with a page and a calendar. It connects to no other machine. */
export { ForumSite } from "./site.ts";
export { changeRules, readRules } from "./rules.ts";
export { type Forum, type ForumOptions, serveForum } from "./server.ts";
export { ForumStore } from "./store.ts";
