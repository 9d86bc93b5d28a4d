/** The path of a node's socket. */
import { socketIn } from "../../../system/platform/index.ts";

/** Depends only on the data directory, so that the node and its clients agree on it. */
export function socketPathOf(dataDirectory: string, platform: NodeJS.Platform = process.platform): string {
  return socketIn(dataDirectory, "api.sock", "", platform);
}
