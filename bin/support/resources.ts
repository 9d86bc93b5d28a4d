/** The rows of `dikast status` and `dikast limit` that show what a node uses, and what it may use. */
import type { ResourceLimits, ResourceUse } from "../../src/api/views/index.ts";
import { formatBytes } from "../../protocol/model/format.ts";
import { counted } from "./output.ts";
import { hinted } from "./command-scope.ts";

export function resourceRows(use: ResourceUse | null, limits: ResourceLimits): string[][] {
  return [...(use === null ? [] : useRows(use)), ["limits", limitsText(limits)]];
}

function useRows(use: ResourceUse): string[][] {
  const scope = use.includesSandboxes ? "" : ", not counting the sandboxes";
  const period = `in the last ${Math.ceil(use.intervalMs / 1000)} s`;
  return [
    ["processor", `${use.cores.toFixed(2)} of ${counted(use.machineCores, "core")} ${period}${scope}`],
    ["memory", `${formatBytes(use.memoryBytes)}${scope}`],
    ["disk use", `${use.isDiskCounted ? "" : "more than "}${formatBytes(use.diskBytes)} in the data directory`],
    ["traffic", `${formatBytes(use.receivedBytesPerSecond)}/s in, ${formatBytes(use.sentBytesPerSecond)}/s out`],
  ];
}

function limitsText({ slots, cacheMib, relayLimit }: ResourceLimits): string {
  return `--slots ${slots} --cache-mib ${cacheMib} --relay-limit ${relayLimit ?? "none"} ${hinted("(dikast limit)")}`;
}
