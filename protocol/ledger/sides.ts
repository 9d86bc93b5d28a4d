/** The two sides of a fork, as one node sees them. */
export type Side = "ours" | "theirs";

/** The side with the higher number, if they differ. */
export function higher(ours = 0, theirs = 0): Side | undefined {
  if (ours === theirs) return undefined;
  return ours > theirs ? "ours" : "theirs";
}
