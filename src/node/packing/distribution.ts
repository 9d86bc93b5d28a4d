/** Lists who will get each file of a problem, so that the organizer can check it before anything is handed out. */
import type { HandedFile } from "../../../problems/packages/audiences/index.ts";
import type { Contest, ContestProblem } from "../../../problems/packages/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import type { Destination, Distribution } from "../../api/views/index.ts";
import { partsOf } from "./secret-parts.ts";

/** A mistake is most likely here, so each of these files is named. */
const NAMED_FOLDER = /^(?:(?:problem_)?statement|attachments)\//;

/** @throws PackageError */
export async function distributionOf({ problems, settings }: Contest): Promise<Distribution[]> {
  const found: Distribution[] = [];
  for (const problem of problems) found.push(await distributionOfProblem(problem, isSecretLevel(settings)));
  return found;
}

async function distributionOfProblem(problem: ContestProblem, isSecret: boolean): Promise<Distribution> {
  const { filesFor, scanPackage } = await import("../../../problems/packages/audiences/index.ts");
  const tree = await scanPackage(problem.package.directory);
  const { shared, secret, final } = partsOf(problem, isSecret);
  const inputs = shared.problem.outputOnly?.map(({ inputFile }) => ({ path: inputFile })) ?? [];
  const read: HandedFile[] = [...(await filesFor(tree, { audience: "readers", problem: shared.problem })), ...inputs];
  const stages: [Destination, readonly HandedFile[]][] = [
    ["contestants", read],
    ["machines", await filesFor(tree, shared)],
    ["judges", secret === undefined ? [] : await filesFor(tree, secret)],
    ["final", final === undefined ? [] : await filesFor(tree, final)],
    ["solutions", await filesFor(tree, { audience: "upsolvers" })],
    ["organizer", tree.below("")],
  ];
  const destinations = new Map<string, Destination>();
  for (const [destination, files] of stages)
    for (const { path, isTooLarge } of files)
      if (!isTooLarge && !destinations.has(path)) destinations.set(path, destination);
  const groups = stages.map(([to]) => ({ to, paths: shortList(destinations, to) }));
  return {
    problem: problem.id,
    label: problem.label,
    groups: groups.filter(({ paths }) => paths.length > 0),
    redacted: read.filter(({ isRedacted }) => isRedacted).map(({ path }) => path),
  };
}

/** Writes `data/secret/` for a folder that goes there whole, or `data/secret/*.in` if only those files do. */
function shortList(destinations: ReadonlyMap<string, Destination>, wanted: Destination): string[] {
  const paths = [...destinations.keys()].toSorted();
  const mixed = new Set(paths.filter((path) => destinations.get(path) !== wanted).flatMap(patternsOf));
  const groups = Map.groupBy(
    paths.filter((path) => destinations.get(path) === wanted),
    (path) => patternsOf(path).find((pattern) => !mixed.has(pattern)) ?? path,
  );
  return [...groups].flatMap(([pattern, files]) => (files.length === 1 ? files : [pattern]));
}

/** The widest one comes first. */
function patternsOf(path: string): string[] {
  if (NAMED_FOLDER.test(path)) return [];
  const folders = Array.from(path.matchAll(/\//g), ({ index }) => path.slice(0, index + 1));
  const byExtension = path.startsWith("data/") ? [path.replace(/[^/]+(?=\.\w+$)/, "*")] : [];
  return [...folders.filter((folder) => folder !== "data/"), ...byExtension];
}
