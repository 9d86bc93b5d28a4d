/** Clusters cannot be larger than the demo's network. */
import { CommandError, EXIT_USAGE } from "../support/output.ts";

/** @throws CommandError */
export function checkClusterSize(clusterSize: number, nodes: number): void {
  if (clusterSize > nodes) {
    throw new CommandError(
      "DIKAST_TOO_FEW_NODES",
      `the contest's clusters have ${clusterSize} members, but there are ${nodes} participants; ` +
        `use --nodes ${clusterSize} or more, or a smaller --cluster-size`,
      EXIT_USAGE,
    );
  }
}
