/** Checks for stray files, and files that cannot be distributed. */
import { bundledFiles } from "../../bundle/contents.ts";
import { PathSet, validatePath } from "../../paths.ts";
import { nearestOf } from "../../../../protocol/model/index.ts";
import { ROOT_STATEMENTS } from "../../../../protocol/model/statement-files.ts";
import { straySolutions } from "../../strays.ts";
import type { Report } from "../finding.ts";
import type { PackageSubject } from "../subject.ts";

/** Top-level names of both formats, and of the tools around them. */
const KNOWN = [
  "problem.yaml",
  "domjudge-problem.ini",
  ".timelimit",
  ...ROOT_STATEMENTS,
  "submissions.json",
  "statement",
  "problem_statement",
  "attachments",
  "solution",
  "data",
  "include",
  "input_validators",
  "input_format_validators",
  "output_validator",
  "output_validators",
  "answer_validators",
  "static_validator",
  "input_visualizer",
  "output_visualizer",
  "visualizers",
  "graders",
  "manager",
  "submissions",
  "generators",
];
/** Files that authors commonly keep with a problem. They are ignored without a warning. */
const OWN = /^(?:README|LICENSE|CHANGELOG|COPYING|Makefile)(?:\.[a-z]+)?$|\.(?:md|txt)$/i;
const DATA_ENDINGS = /\.(?:in|ans|out|yaml|hint|desc|png|jpe?g|svg|files|interaction|args|statement|download)$/;
/** Folders that only the jury uses during a contest. */
const OF_TOOLS = /^(?:(?:input|answer)_\w*validators|solution|submissions|generators)$|visualizers?$/;
/** Generators and notes, which cannot be misnamed tests. */
const OF_THE_JURY = /\.(?:py|c|cc|cpp|java|sh|md|pdf|log)$|^(?:README|Makefile)/i;
/** More takes minutes to reach everybody; distribution is designed for 100 MB. */
const DISTRIBUTED_BYTES_MANY = 100 * 1024 * 1024;

export function checkLayout({ tree, package: read }: PackageSubject, report: Report): void {
  const solutions = read.submissions.length === 0 ? straySolutions(tree) : [];
  for (const { from, to } of solutions)
    report(
      // A time limit that is not stated is measured from the solutions.
      read.timeLimitSource === "package" ? "advice" : "warning",
      "solution-misplaced",
      { file: from },
      `is not used; if it is a correct solution, move it to ${to}`,
    );
  for (const entry of tree.list("")) {
    if (KNOWN.includes(entry.name) || (entry.type === "file" && OWN.test(entry.name))) continue;
    if (solutions.some(({ from }) => from === entry.path)) continue;
    // A file with an extension is not a misspelled folder.
    const nearest = nearestOf(
      entry.name,
      KNOWN.filter((name) => name.includes(".") === entry.name.includes(".")),
    );
    const hint = nearest === undefined ? "" : `; did you mean "${nearest}"?`;
    report(
      nearest === undefined || OF_TOOLS.test(nearest) ? "advice" : "warning",
      "unknown-entry",
      { file: entry.path },
      `is not part of the format and is not distributed${hint}`,
    );
  }
  for (const entry of tree.list("data")) {
    if (entry.type === "directory" && !/^(?:sample|secret|invalid_.*|valid_.*)$/.test(entry.name))
      report(
        // BAPCtools kept its invalid inputs there.
        entry.name === "bad" ? "advice" : "warning",
        "unknown-entry",
        { file: entry.path },
        'is neither "sample" nor "secret": its tests are not judged',
      );
  }
  for (const folder of ["data/sample", "data/secret"]) {
    for (const entry of tree.below(folder)) {
      if (!DATA_ENDINGS.test(entry.name) && !entry.path.includes(".files/"))
        report(
          OF_THE_JURY.test(entry.name) ? "advice" : "warning",
          "stray-file",
          { file: entry.path },
          "is not a test file (.in, .ans), so it is not judged",
        );
    }
  }
  const taken = new PathSet();
  let bytes = 0;
  const sizes = new Map(tree.below("").map((entry) => [entry.path, entry.sizeBytes]));
  for (const path of bundledFiles(tree)) {
    bytes += sizes.get(path) ?? 0;
    const fault = validatePath(path.normalize("NFC")) ?? taken.add(path.normalize("NFC"));
    if (fault !== undefined)
      report("error", "unportable-name", { file: path }, `cannot be distributed: its name ${fault}`);
  }
  if (bytes > DISTRIBUTED_BYTES_MANY) {
    const mebibytes = Math.round(bytes / 1024 / 1024);
    report(
      "warning",
      "package-large",
      { file: "data" },
      `${mebibytes} MiB reach every node before the start: allow time, or make tests smaller`,
    );
  }
}
