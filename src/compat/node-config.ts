/** Released names of src/node/config/index.ts. */
export type { GuestsAddress as GuestsPlace } from "../node/config/settings.ts";
