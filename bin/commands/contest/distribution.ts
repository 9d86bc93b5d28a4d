/** What `dikast contest check` says about who gets each file. */
import type { Destination, Distribution } from "../../../src/api/views/index.ts";
import { print, printable, styled } from "../../support/output.ts";

const HEADINGS: Readonly<Record<Destination, string>> = {
  contestants: "contestants receive",
  machines: "their machines also hold",
  judges: "only judges receive",
  final: "encrypted until the end",
  solutions: "stays behind until you publish the solutions",
  organizer: "stays behind",
};

export function printDistribution({ label, problem, groups, redacted }: Distribution): void {
  print(styled("bold", printable(`${label} ${problem}`)));
  for (const { to, paths } of groups) print(printable(`  ${HEADINGS[to]}: ${paths.join(", ")}`));
  if (redacted.length > 0) print(printable(`  comments and metadata are removed from: ${redacted.join(", ")}`));
}
