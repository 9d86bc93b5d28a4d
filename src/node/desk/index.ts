/**
 * The organizers' desk: a map that their machines share beside the log, through `../sages`.
 *
 * ```ts
 * await desk.write("balloon/16Uiu…/sum", "brought", "Laura");
 * desk.get("balloon/16Uiu…/sum")?.by;
 * ```
 */
export { Desk, DESK_NAME_CHARACTERS_MAX, type DeskEntry } from "./desk.ts";
export { DeskSharing } from "./sharing.ts";
