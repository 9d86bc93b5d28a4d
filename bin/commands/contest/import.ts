/** `dikast contest import SOURCE DIR` */
import process from "node:process";
import type { Command } from "commander";
import { counted, print, printJson, printable, styled } from "../../support/output.ts";

export function registerImport(contest: Command): void {
  contest
    .command("import")
    .summary("add problems from a folder of tests or from another judge")
    .description(
      `Convert problems into packages in the contest's folder. The source can be a plain folder of tests (1.in and 1.out,
with an optional statement and solution), a package from Polygon, CMS, TPS, DMOJ or Hydro, an FPS file, or a folder or
zip with several of these. Whatever cannot be carried over is listed. The exit code is 1 if a problem was left out.`,
    )
    .argument("<source>", "a folder, a .zip or an FPS .xml file")
    .argument("<dir>", "the contest's folder")
    .option("--json", "print JSON Lines")
    .action(async (source: string, directory: string, options: { readonly json?: true }) => {
      const { importProblems } = await import("../../../src/packages/import/index.ts");
      const { imported, leftOut } = await importProblems(source, directory);
      if (leftOut.length > 0) process.exitCode = 1;
      if (options.json === true) {
        for (const problem of imported) printJson({ type: "problem-imported", ...problem });
        for (const { code, message } of leftOut) printJson({ type: "problem-left-out", code, message });
        return;
      }
      for (const problem of imported) {
        const made = `${counted(problem.tests, "test")}, ${counted(problem.submissions, "submission")}`;
        print(`${problem.id}: ${made}, in ${printable(problem.directory)}`);
        for (const warning of problem.warnings) print(styled("yellow", `  warning: ${printable(warning)}`));
      }
      for (const { message } of leftOut) print(styled("red", `left out: ${printable(message)}`));
      const names = imported.length === 1 ? `"${imported[0]?.id}"` : "them";
      print(`Next: add ${names} to the problems in contest.yaml, then run: dikast contest check ${directory} --verify`);
    });
}
