/** `dikast jury`: all teams' submissions, with their sources and tests. */
import { type Command, Option } from "commander";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ReplyOf, RequestOf } from "../../src/api/operations/index.ts";
import { formatBytes, formatMs } from "../../src/model/format.ts";
import { withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix } from "../support/admin-commands.ts";
import { print, printable, printJson, styled, table, verdictText } from "../support/output.ts";
import { phaseText } from "../support/submissions.ts";

type Listed = ReplyOf<"jury-submissions">["submissions"][number];
type Options = SharedOptions & RequestOf<"jury-submissions"> & { readonly test?: string; readonly diff?: true };

export function registerJury(program: Command): void {
  withSharedOptions(program.command("jury"))
    .description("list all teams' submissions, or show one with its source and tests")
    .argument("[submission]", "the id of the submission to show, or a prefix of it")
    .option("--team <name>", "list only teams whose name contains this")
    .option("-p, --problem <problem>", "list only this problem")
    .option("--language <language>", "list only this language")
    .option("--verdict <verdict>", "list only this verdict, or `pending`", (text) =>
      /^pending$/i.test(text) ? "pending" : text.toUpperCase(),
    )
    .option("--limit <count>", "list at most this many", Number, 100)
    .option("--test <name>", "show this test's input and output (default: the first failed test)")
    .addOption(new Option("--diff", "show only the changes since the team's previous attempt").conflicts("test"))
    .addHelpText(
      "after",
      `
To show tests, this node runs the submission again. That does not change its verdict; \`dikast rejudge\` does.

Examples:
  dikast jury --problem A --verdict WA
  dikast jury 3fa2
  dikast jury 3fa2 --test secret/07
  dikast jury 3fa2 --diff
`,
    )
    .action(async (prefix: string | undefined, options: Options) => {
      await withApi(
        options,
        async (api) => await (prefix === undefined ? list(api, options) : show(api, prefix, options)),
      );
    });
}

async function list(api: ApiClient, options: Options): Promise<void> {
  const { total, submissions } = await api.call("jury-submissions", options);
  if (options.json === true) return submissions.forEach((submission) => printJson({ type: "submission", submission }));
  print(total === 0 ? "no submissions match" : table(submissions.map(rowOf)));
  if (total > submissions.length)
    print(`${total - submissions.length} older ones are not shown; raise --limit to see them`);
}

function rowOf(view: Listed): readonly string[] {
  const time = new Date(view.receivedAt ?? 0).toLocaleTimeString("en-GB");
  const outcome = view.verdict === null ? phaseText(view) : verdictText(view.verdict);
  return [view.submission.slice(0, 8), time, printable(view.displayName), view.problem, view.language, outcome];
}

async function show(api: ApiClient, prefix: string, options: Options): Promise<void> {
  const { submissions } = await api.call("jury-submissions", { id: prefix.toLowerCase() });
  const { submission } = byPrefix(submissions, (each) => each.submission, prefix, "submission");
  const details = await api.call("jury-submission", { submission });
  if (options.json === true) printJson(details);
  else if (options.diff === true)
    print(
      printable(
        details.diff ??
          (details.previous === null ? "this is the team's first attempt" : "the two sources cannot be compared"),
      ),
    );
  else {
    print(table([rowOf(details.submission)]));
    for (const { filename, text } of details.files) section(filename, text ?? "(not a text file)");
  }
  if (options.diff !== true) await showTests(api, submission, options);
}

async function showTests(api: ApiClient, submission: string, { json, test: named }: Options): Promise<void> {
  const rerun = named === undefined ? await api.call("jury-tests", { submission }) : undefined;
  const test = named ?? rerun?.tests.find(({ verdict }) => verdict !== "AC")?.test;
  const reply = test === undefined ? undefined : await api.call("jury-test", { submission, test });
  if (json === true) return [rerun, reply].forEach((each) => each && printJson(each));
  if (rerun !== undefined) {
    section("compiler output", rerun.compileLog);
    const rows = rerun.tests.map((each) => [
      printable(each.test),
      verdictText(each.verdict),
      formatMs(each.virtualMs),
      formatBytes(each.memoryBytes),
    ]);
    print(`\n${table(rows, [2, 3])}`);
  }
  if (reply === undefined) return;
  const { detail } = reply;
  section(`input of ${detail.test}`, detail.input);
  section(
    "dialogue",
    detail.turns?.map(({ from, text }) => `${from === "judge" ? "<" : ">"} ${text.trimEnd()}`).join("\n") ?? "",
  );
  section("output", detail.output || "(empty)");
  section("expected", detail.expected);
  if (detail.verdict === "WA" && detail.turns === null)
    section("first difference", differenceOf(detail.output, detail.expected));
  section("checker", detail.checkerMessage);
  section("standard error", detail.errors);
  if (detail.truncated) print("\nlong texts are cut off after 64 KiB");
}

function differenceOf(output: string, expected: string): string {
  const [got, wanted] = [output.trimEnd().split("\n"), expected.trimEnd().split("\n")];
  const at = (got.length > wanted.length ? got : wanted).findIndex(
    (_, index) => got[index]?.trim() !== wanted[index]?.trim(),
  );
  return at < 0 ? "" : `line ${at + 1}\n- ${wanted[at] ?? "(end of file)"}\n+ ${got[at] ?? "(end of file)"}`;
}

function section(title: string, text: string): void {
  if (text !== "")
    print(`\n${styled("bold", printable(title))}\n${printable(text.replaceAll("\r\n", "\n").trimEnd())}`);
}
