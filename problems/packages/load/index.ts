/** Reads from a contest's folder what the estimate of its line and cores needs. */
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import type { ContestLoad } from "../../../protocol/contest/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { PICTURE_BYTES_MAX } from "../../../protocol/model/sealed-page.ts";
import type { Contest, ContestProblem } from "../contest-model.ts";

type Sizes = Pick<ContestLoad, "testBytes" | "pictureBytes" | "hasPdfs">;

const PICTURE = /\.(gif|jpe?g|pdf|png|svg|webp)$/i;
/** The setup page asks again after every edit. */
const knownSizes = new WeakMap<object, Sizes>();

const sum = (values: readonly number[]): number => values.reduce((total, each) => total + each, 0);

function sizesOf({ package: read }: ContestProblem): Sizes {
  const known = knownSizes.get(read);
  if (known !== undefined) return known;
  const statOf = (file: string) => statSync(path.join(read.directory, file), { throwIfNoEntry: false });
  const sizeOf = (file: string): number => statOf(file)?.size ?? 0;
  const tests = testsOf(read.problem.root).flatMap(({ inputFile, answerFile }) => [inputFile, answerFile]);
  const pictures = ["statement", "problem_statement"]
    .filter((folder) => statOf(folder)?.isDirectory())
    .flatMap((folder) => readdirSync(path.join(read.directory, folder)).map((name) => `${folder}/${name}`))
    .filter((file) => PICTURE.test(file));
  const pictureBytes = sum(pictures.map(sizeOf).filter((bytes) => bytes <= PICTURE_BYTES_MAX));
  const sizes = {
    testBytes: sum(tests.map(sizeOf)),
    pictureBytes: Math.min(PICTURE_BYTES_MAX, pictureBytes),
    hasPdfs: pictures.some((file) => /\.pdf$/i.test(file)),
  };
  knownSizes.set(read, sizes);
  return sizes;
}

/** `measured` has the time of the slowest accepted reference solution, by package folder. */
export function contestLoadOf(
  { settings, problems }: Pick<Contest, "settings" | "problems">,
  measured?: ReadonlyMap<string, number>,
): ContestLoad {
  const { evaluators: level, duration: durationMs, clusterSize } = settings;
  const sizes = problems.map(sizesOf);
  return {
    level,
    durationMs,
    clusterSize,
    problems: problems.map((each) => {
      const { root, limits } = each.package.problem;
      const measuredMs = measured?.get(each.package.directory);
      return { tests: testsOf(root).length, timeMs: limits.timeMs, measuredMs, hasPanels: hasPanels(each, settings) };
    }),
    testBytes: sum(sizes.map(({ testBytes }) => testBytes)),
    pictureBytes: sum(sizes.map(({ pictureBytes }) => pictureBytes)),
    ...(sizes.some(({ hasPdfs }) => hasPdfs) && { hasPdfs: true }),
  };
}

function hasPanels(
  { finalTests, package: { problem, scoreRangeMicros, objective } }: ContestProblem,
  { rankBy, tieBreak }: Contest["settings"],
): boolean {
  if ((rankBy !== "penalty" || tieBreak !== "none") && problem.outputOnly === undefined) return false;
  const hasMaximum = problem.type === "pass-fail" || (objective !== "min" && (scoreRangeMicros.max ?? 0) > 0);
  return finalTests === undefined && hasMaximum;
}
