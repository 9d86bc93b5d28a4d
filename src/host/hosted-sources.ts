/** The contests that a data directory has hosted, for the problem library. */
import path from "node:path";
import { contestsIn } from "../node/config/index.ts";
import { hostedProblems, unpackHostedProblem } from "../node/organizer/index.ts";
import type { HostedSource } from "../setup/index.ts";

export function hostedSourcesIn(root: string): readonly HostedSource[] {
  return contestsIn(root)
    .filter(({ role }) => role === "sage")
    .map(({ source = null, name, directory }) => ({
      folder: source,
      name: name ?? "",
      problems: async () =>
        (await hostedProblems(directory)).map(({ id, name: title }) => ({
          directory: path.join(directory, "bundles", id),
          name: title,
          unpack: async (to: string) => await unpackHostedProblem(directory, source, id, to),
        })),
    }));
}
