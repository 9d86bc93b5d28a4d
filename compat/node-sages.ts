/** Released names of src/node/sages/index.ts. */
export { requestSharedNotes as askForDesk } from "../src/node/sages/exchange.ts";
export { requestSharedNotesDigest as askForDeskDigest } from "../src/node/sages/exchange.ts";
