/** The reason of a replacement that leaves tests, limits and checker as they are. It outdates no verdict. */
export const STATEMENT_ONLY = "only the statement was changed";
