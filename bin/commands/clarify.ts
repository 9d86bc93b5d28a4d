/** `dikast clarify`: questions and answers while the contest runs. */
import type { Command } from "commander";
import type { AdministrationReply, QuestionView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { decodePrintRequest } from "../../protocol/contest/index.ts";
import { matchesQuestion } from "../../src/api/views/index.ts";
import { checked, withApi, withContestOf } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix, deliver, textFrom } from "../support/admin-commands.ts";
import { forTerminal, print, printable, printJson, quoted, styled } from "../support/output.ts";
import { type NamedProblem, titleAmong } from "../support/problem-names.ts";
import { noteIfSlow } from "../support/slow.ts";
import { orderOf } from "../../protocol/model/order-request.ts";
import { formatTimeOfDay } from "../../system/platform/index.ts";
import { noteOpenElsewhere } from "../support/other-contests.ts";

type Clarifications = Extract<AdministrationReply, { readonly type: "clarifications" }>;

export function registerClarify(program: Command): void {
  const clarify = program
    .command("clarify")
    .description("ask the organizers for a clarification, answer one, or read them");
  registerAsk(clarify);
  registerAnswer(clarify);
  registerList(clarify);
  clarify.addHelpText(
    "after",
    `
Only the organizers can read a question, and only its author can read a private answer. An answer sent with --all is
public, and quotes the question unless you add --no-quote.

Examples:
  dikast clarify ask --problem B "May the list be empty?"
  dikast clarify list --unanswered
  dikast clarify answer 3fa2 --all "Yes, it may."
`,
  );
}

function registerAsk(clarify: Command): void {
  withSharedOptions(clarify.command("ask"))
    .description("send a private question to the organizers")
    .argument("<text...>", "the question; - reads standard input")
    .option("-p, --problem <problem>", "the problem's letter or short name")
    .action(async (words: readonly string[], options: SharedOptions & { readonly problem?: string }) => {
      const text = await textFrom(words);
      await withApi(options, async (api) => {
        const delivery = deliver(
          api,
          options,
          { type: "ask", problem: options.problem ?? null, text },
          "question sent; `dikast clarify list` shows the answer",
        );
        await noteIfSlow("no confirmation yet; still trying, so do not ask it again", delivery);
      });
    });
}

interface AnswerOptions extends SharedOptions {
  readonly all?: true;
  readonly quote: boolean;
}

function registerAnswer(clarify: Command): void {
  withSharedOptions(clarify.command("answer"))
    .description("answer a question, privately or publicly (organizers)")
    .argument("<question>", "the question's id, or a prefix of it")
    .argument("<text...>", "the answer; - reads standard input")
    .option("--all", "send the answer to everyone")
    .option("--no-quote", "with --all: do not quote the question")
    .action(async (prefix: string, words: readonly string[], options: AnswerOptions) => {
      const text = await textFrom(words);
      const place = await withContestOf(prefix, options, async (api) =>
        (await clarificationsOf(api)).questions.map(({ id }) => id),
      );
      await withApi(place, async (api) => {
        const { questions } = await clarificationsOf(api);
        const question = byPrefix(questions, ({ id }) => id, prefix, "question").id;
        const command = { type: "answer", question, toAll: options.all === true, quote: options.quote, text } as const;
        await deliver(api, options, orderOf(command), options.all === true ? "answer sent to everyone" : "answered");
      });
    });
}

function registerList(clarify: Command): void {
  withSharedOptions(clarify.command("list"))
    .description("list announcements, questions and answers")
    .option("--unanswered", "show only unanswered questions")
    .option("--search <text>", "show only questions with this in their team's name, their text or an answer")
    .action(async (options: SharedOptions & { readonly unanswered?: true; readonly search?: string }) => {
      await withApi(options, async (api) => {
        const all = await clarificationsOf(api);
        const questions = all.questions
          .filter((question) => options.unanswered !== true || isUnanswered(question))
          .filter((question) => matchesQuestion(question, options.search ?? ""));
        const notices = options.unanswered === true || options.search !== undefined ? [] : all.notices;
        if (options.json === true) printJson({ type: "clarifications", notices, questions });
        else show(notices, questions, (await api.request({ type: "problems" })).problems);
      });
      await noteOpenElsewhere(options, ["questions"]);
    });
}

async function clarificationsOf(api: ApiClient): Promise<Clarifications> {
  return checked(await api.request({ type: "clarifications" }));
}

/** A print request waits for the printer, and not for the jury. */
function isUnanswered({ text, answers }: QuestionView): boolean {
  return answers.length === 0 && decodePrintRequest(text ?? "") === undefined;
}

function show(
  notices: Clarifications["notices"],
  questions: readonly QuestionView[],
  problems: readonly NamedProblem[],
): void {
  const about = (id: string | null): string => (id === null ? "" : ` about ${titleAmong(problems, id)}`);
  if (notices.length + questions.length === 0) print("there are no announcements or questions");
  for (const { at, problem, text, audience } of notices) {
    const title = audience === undefined ? "announcement" : `message to ${printable(audience)}`;
    print(`${formatTimeOfDay(at)}  ${styled("bold", title)}${about(problem)}`);
    print(indented(text));
  }
  for (const question of questions) {
    const state = isUnanswered(question) ? styled("yellow", "  unanswered") : "";
    print(
      `${formatTimeOfDay(question.at)}  ${question.id.slice(0, 8)}  ${printable(question.displayName)} asks${about(question.problem)}${state}`,
    );
    const asked = question.text ?? question.answers.find((answer) => answer.asked !== null)?.asked ?? null;
    if (asked !== null) print(quoted(asked, 4));
    for (const answer of question.answers) {
      if (answer.text === null) continue;
      print(`  ${formatTimeOfDay(answer.at)}  answer${answer.toAll ? " to all" : ""}:`);
      print(indented(answer.text));
    }
  }
}

function indented(text: string): string {
  return forTerminal(printable(text).replaceAll(/^/gm, "    "));
}
