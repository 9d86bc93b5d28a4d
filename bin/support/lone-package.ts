import type { Contest } from "../../problems/packages/index.ts";

/** The folder is itself a problem package, so it has no contest settings to speak of. */
export function isLonePackage({ problems, directory }: Contest): boolean {
  return problems[0]?.package.directory === directory;
}
