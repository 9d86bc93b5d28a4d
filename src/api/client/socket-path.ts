/** Where a node's API is. */
import { socketIn } from "../../platform/index.ts";

/** A function of the data directory alone, so that node and command find each other. */
export function socketPathOf(dataDirectory: string, platform: NodeJS.Platform = process.platform): string {
  return socketIn(dataDirectory, "api.sock", "", platform);
}
