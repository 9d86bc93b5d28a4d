/** Released names of src/node/sages/index.ts. */
export { requestSharedNotes as askForDesk } from "../node/sages/exchange.ts";
export { requestSharedNotesDigest as askForDeskDigest } from "../node/sages/exchange.ts";
