/** The reason of a `replace` that cannot change a verdict. */
export const STATEMENT_ONLY = "only the statement was changed";

/** The log's format is frozen and has no field for this, so the fact travels in the command's reason. */
export function changesOnlyStatement({ reason }: { readonly reason: string }): boolean {
  return reason === STATEMENT_ONLY;
}
