/** Released names of src/node/desk/index.ts. */
export { LwwMap as Desk } from "../src/node/desk/lww-map.ts";
export type { LwwEntry as DeskEntry } from "../src/node/desk/lww-map.ts";
export { LwwMapSync as DeskSharing } from "../src/node/desk/sync.ts";
export { AUTHOR_CHARACTERS_MAX as DESK_NAME_CHARACTERS_MAX } from "../src/node/desk/lww-map.ts";
