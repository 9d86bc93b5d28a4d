/** Released names of src/node/config/index.ts. */
export type { GuestsAddress as GuestsPlace } from "../src/node/config/settings.ts";
