/** Whether the tests of a draft's or a contest's problems are still secret. */
import type { ProblemPackage } from "../../../problems/packages/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import type { KnownProblem, KnownTests } from "../../api/views/index.ts";
import { rootOf } from "../../node/config/index.ts";
import { type ContestPlace, latestVersions, signedVersions, updateBank } from "./contests.ts";
import { type Bank, readBank } from "./file.ts";
import { hasGivenOutTests, knownTestsOf } from "./history.ts";
import { type Fingerprint, fingerprintOf } from "./summary.ts";

/** A draft is read again after each edit, and keeps the objects of its unchanged packages. */
const fingerprints = new WeakMap<ProblemPackage, Fingerprint>();

/** On a full or read-only disk, what the bank knew before is the best answer. @throws BankError */
export async function currentBank(root: string): Promise<Bank> {
  return (await updateBank(root).catch(logRoutine(FILE_ERRORS, "update the bank"))) ?? readBank(root);
}

/** By the packages' folders. */
export async function knownTestsIn(
  bank: Bank,
  packages: readonly ProblemPackage[],
): Promise<ReadonlyMap<string, KnownTests>> {
  const found = new Map<string, KnownTests>();
  for (const read of hasGivenOutTests(bank) ? packages : []) {
    const fingerprint = fingerprints.get(read) ?? (await fingerprintOf(read));
    fingerprints.set(read, fingerprint);
    const known = knownTestsOf(bank, fingerprint);
    if (known !== undefined) found.set(read.directory, known);
  }
  return found;
}

/** The problems of a hosted contest whose tests contestants have had from elsewhere. It does not update the bank. */
export async function knownProblemsOf(place: ContestPlace): Promise<readonly KnownProblem[]> {
  const root = rootOf(place.directory);
  const bank = readBank(root);
  if (!hasGivenOutTests(bank)) return [];
  const versions = bank.contests.get(place.contest)?.problems ?? (await signedVersions(root, place));
  return latestVersions(versions).flatMap((version) => {
    const known = knownTestsOf(bank, version, place.contest);
    return known === undefined ? [] : { ...known, label: version.label };
  });
}
