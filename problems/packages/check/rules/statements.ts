/** Renders the statements as the page does, and reports whatever contestants would not see. */
import { statementFiles } from "../../../../protocol/model/statement-files.ts";
import { decodeText } from "../../../../protocol/model/text.ts";
import { SHOWN_FILE_BYTES_MAX } from "../../audiences/model.ts";
import { SHOWN_LIMITS, shownFiles, WITH_INPUTS_BYTES_MAX } from "../../shown/index.ts";
import { EDITORIAL_NAME, statementsIn } from "../../statement-names.ts";
import { strayStatement } from "../../strays.ts";
import type { Report } from "../finding.ts";
import type { PackageSubject } from "../subject.ts";
import { checkPromises } from "./promises.ts";

/** A shorter statement is probably a forgotten placeholder. */
const STATEMENT_LENGTH_MIN = 40;

type Subject = Pick<PackageSubject, "package" | "tree">;

export async function checkStatements(subject: Subject, report: Report): Promise<void> {
  const { package: read, tree } = subject;
  if (read.statements.length === 0) reportMissing(subject, report);
  const files = await shownFiles(read.directory, read.problem, (file) => {
    const isStatement = read.statements.some((statement) => statement.file === file);
    const isInput = read.problem.outputOnly?.some(({ inputFile }) => inputFile === file) === true;
    report(
      isStatement || isInput ? "error" : "warning",
      "shown-too-large",
      { file },
      `is not shown: the limit is ${isInput ? `${WITH_INPUTS_BYTES_MAX / 2 ** 20} MiB for all inputs` : SHOWN_LIMITS}`,
    );
  });
  // The renderer loads 300 kB of script, which most commands do not need.
  const { renderProblem, shownStatements } = await import("../../../statements/index.ts");
  const { statements } = renderProblem({ id: read.problem.id, name: read.problem.name, files });
  const { statementCandidates } = await import("../../audiences/index.ts");
  const candidates = statementCandidates(tree).filter(({ sizeBytes }) => sizeBytes <= SHOWN_FILE_BYTES_MAX);
  const sources = statementFiles(candidates.map(({ path }) => path));
  const shown = shownStatements(statementFiles(files.map(({ path }) => path))).map(({ path }) => path);
  for (const { path: file } of files.filter(({ path }) => EDITORIAL_NAME.test(path)))
    report(
      "warning",
      "solution-handed-out",
      { file },
      `looks like an editorial, and contestants receive it because ${file.startsWith("attachments/") ? "it is an attachment" : "the statement uses it"}`,
    );
  for (const source of sources) {
    const file = source.path;
    const bytes = await tree.read(file, SHOWN_FILE_BYTES_MAX);
    const rendered = statements[shown.indexOf(file)];
    if (source.type !== "pdf") checkPromises(read, file, new TextDecoder().decode(bytes), report);
    if (source.type === "pdf") {
      if (!new TextDecoder("latin1").decode(bytes.subarray(0, 1024)).includes("%PDF-"))
        report("error", "statement-unreadable", { file }, "is not a PDF file");
    } else if (rendered?.format === "html") checkText(file, bytes, rendered, report);
    else
      report(
        "warning",
        "statement-unused",
        { file },
        `is not shown, because another statement is in "${source.language}"`,
      );
  }
}

function reportMissing({ package: read, tree }: Subject, report: Report): void {
  const folder = read.format === "legacy" ? "problem_statement" : "statement";
  const stray = strayStatement(tree, folder);
  if (stray === undefined)
    report(
      "error",
      "statement-missing",
      { file: folder },
      ["contestants get no statement (problem.en.md, .tex or .pdf)", ...statementsIn(tree).doubts].join(": "),
    );
  else
    report(
      "error",
      "statement-misplaced",
      { file: stray.from },
      `contestants get no statement; move this file to ${stray.to}`,
    );
}

/** The renderer's warnings are plain sentences, without codes, so their wording has to decide. */
function ruleOfRenderWarning(warning: string): string {
  return warning.startsWith("the image") ? "image-missing" : "statement-incomplete";
}

function checkText(
  file: string,
  bytes: Uint8Array,
  { warnings, pdf }: { readonly warnings: readonly string[]; readonly pdf?: string },
  report: Report,
): void {
  const decoded = decodeText(bytes);
  if (decoded.type === "refused")
    return report("warning", "statement-encoding", { file, line: decoded.line }, decoded.reason);
  const { text } = decoded;
  if (text.trim().length < STATEMENT_LENGTH_MIN)
    report(/\S\s+\S/.test(text) ? "advice" : "warning", "statement-empty", { file }, "the statement is almost empty");
  for (const warning of warnings) {
    // A warning names its cause in quotes, or begins with the command or tag.
    const [, quoted, command] = /"([^"]+)"|^(\\\S+|<\w+)/.exec(warning) ?? [];
    const at = text.indexOf(quoted ?? command ?? "\0");
    const line = at < 0 ? undefined : text.slice(0, at).split("\n").length;
    report(
      pdf === undefined ? "warning" : "advice",
      ruleOfRenderWarning(warning),
      { file, line },
      pdf === undefined ? warning : `${warning} (contestants see ${pdf} first)`,
    );
  }
}
