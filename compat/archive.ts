/** Released names of src/archive/index.ts. */
export type { StoredSubmission as KeptSubmission } from "../src/archive/audit.ts";
