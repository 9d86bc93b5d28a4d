/** Turns the problems of a contest that this machine has hosted back into packages. */
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { FILE_ERRORS, logFailure, logRoutine } from "../../../system/errors/index.ts";
import {
  codec,
  type Hash,
  manifest,
  MANIFEST_BYTES_MAX,
  type Problem,
  type ProblemEntry,
} from "../../../protocol/model/index.ts";
import { ifMissing } from "../../../system/files/index.ts";
import { parseYamlText } from "../../../system/yaml/index.ts";
import { JAVASCRIPT_TIME_FACTOR } from "../../../protocol/model/problem.ts";
import { openTitle } from "../../../protocol/model/hidden-titles.ts";
import { statementKeyOf, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { isZipFile, unpackPackageZip } from "../../../problems/packages/archive/index.ts";
import { readContest, readPackage } from "../../../problems/packages/index.ts";
import { BundleFiles } from "../bundles/index.ts";
import { openSealed, PROBLEM_FILE } from "../packing/index.ts";
import { OrganizerError } from "./errors.ts";
import { loadOrganized } from "./organizer.ts";

interface HostedEntry extends ProblemEntry {
  readonly key: Uint8Array;
  /** A hidden folder's name. */
  readonly shortName: string | undefined;
  /** The fingerprint of the package that was signed. */
  readonly fingerprint: string | undefined;
}

/** Empty if the contest's folder `directory` lacks its manifest or its keys. */
export async function hostedProblems(directory: string): Promise<readonly HostedEntry[]> {
  const organized = await loadOrganized(directory).catch(logFailure("read the hosted contest"));
  const signed = organized && codec.decode(manifest, organized.manifest.body, MANIFEST_BYTES_MAX);
  return (signed?.problems ?? []).flatMap((entry) => {
    const key = organized?.problemKeys.find(({ problem }) => problem === entry.id)?.key;
    if (key === undefined) return [];
    const name = openTitle(entry, statementKeyOf(key, entry)) ?? entry.name;
    const [shortName, fingerprint] = [organized?.folderNames?.[entry.id], organized?.files?.[entry.id]];
    return [{ ...entry, name, key, shortName, fingerprint }];
  });
}

/**
 * Writes the problem as it was at the start. Only `source` has its reference solutions, so a ZIP file that is still
 * there is preferred. Work files are left beside `to`. @throws OrganizerError, BundleError
 */
export async function unpackHostedProblem(
  directory: string,
  source: string | null,
  id: string,
  to: string,
): Promise<void> {
  const work = await mkdtemp(path.join(path.dirname(to), ".hosted-"));
  const entry = (await hostedProblems(directory)).find((each) => each.id === id);
  const original =
    source === null
      ? undefined
      : await packageInZip(source, entry?.shortName ?? id, work).catch(
          logRoutine(FILE_ERRORS, "find a problem in its original zip"),
        );
  if (original !== undefined) return await cp(original, to, { recursive: true, dereference: true });
  if (entry?.sealedBundle == null) throw new OrganizerError("DIKAST_NOT_FOUND", `this machine lacks the problem ${id}`);
  const files = new BundleFiles(path.join(directory, "bundles"));
  const add = async (bundle: Hash, key: Uint8Array): Promise<void> => {
    await openSealed(files.chunks(bundle), key, path.join(work, bundle));
    await cp(path.join(work, bundle), to, { recursive: true });
  };
  await add(entry.sealedBundle, statementKeyOf(entry.key, entry));
  for (const tests of [entry.secretTests, entry.finalTests])
    if (tests !== undefined) await add(tests.bundle, testsKeyOf(entry.key, tests.content));
  const { limits, timeFactors = {} } = JSON.parse(await readFile(path.join(to, PROBLEM_FILE), "utf8")) as Problem;
  await rm(path.dirname(path.join(to, PROBLEM_FILE)), { recursive: true });
  // Without the solutions, the limits cannot be measured or fitted again.
  if ((await readPackage(to)).timeLimitSource !== "package")
    await writeFile(path.join(to, ".timelimit"), `${limits.timeMs / 1000}\n`);
  await stateTimeFactors(path.join(to, "problem.yaml"), timeFactors);
}

function usualTimeFactor(language: string): number {
  return /^(?:java|type)script$/.test(language) ? JAVASCRIPT_TIME_FACTOR : 1;
}

async function stateTimeFactors(file: string, factors: NonNullable<Problem["timeFactors"]>): Promise<void> {
  const unusual = Object.entries(factors).filter(([language, factor]) => factor !== usualTimeFactor(language));
  if (unusual.length === 0) return;
  const { document } = parseYamlText(await readFile(file, "utf8").catch(ifMissing("")));
  document.set("time_factors", document.createNode(factors, { flow: true }));
  await writeFile(file, document.toString());
}

async function packageInZip(file: string, id: string, work: string): Promise<string | undefined> {
  if (!(await isZipFile(file))) return undefined;
  const { problems } = await readContest(await unpackPackageZip(file, work));
  return problems.find((each) => each.id === id)?.package.directory;
}
