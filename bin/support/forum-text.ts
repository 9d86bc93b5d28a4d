/** Says whether the contest's entry in its forum is current. */
import { printable, styled } from "./output.ts";

export function forumText({ url, fault }: { readonly url: string; readonly fault: string | null }): string {
  if (fault === null) return `the contest is posted at ${printable(url)}, and its entry is kept current`;
  return styled("yellow", `${printable(fault)}; this machine keeps trying`);
}
