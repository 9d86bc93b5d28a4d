/** Released names of src/node/desk/index.ts. */
export { LwwMap as Desk } from "../node/desk/lww-map.ts";
export type { LwwEntry as DeskEntry } from "../node/desk/lww-map.ts";
export { LwwMapSync as DeskSharing } from "../node/desk/sync.ts";
export { AUTHOR_CHARACTERS_MAX as DESK_NAME_CHARACTERS_MAX } from "../node/desk/lww-map.ts";
