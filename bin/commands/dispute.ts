/** `dikast dispute`: has a panel of other machines run a judged submission again. */
import type { Command } from "commander";
import type { DisputeReply, DisputeView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { checked, withApi, withContestOf } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix, deliver } from "../support/admin-commands.ts";
import { counted, print, printable, printJson, shortId, styled, table, verdictText } from "../support/output.ts";
import { type TitleOf, titlesAt } from "../support/problem-names.ts";

type Disputes = Extract<DisputeReply, { readonly type: "disputes" }>;

export function registerDispute(program: Command): void {
  withSharedOptions(program.command("dispute"))
    .description("dispute a verdict, so that other machines judge the submission again")
    .argument("[submission]", "the submission's id, or a prefix of it (default: list all disputes)")
    .option("--reason <text>", "the reason, for the audit log", "")
    .addHelpText(
      "after",
      `
Judging is deterministic, so running the submission again shows whether the verdict was right. One of the organizer's
machines does that, or in the next session a panel of machines that had no part in the verdict. If the new verdict
differs, it counts, and the machines that signed the wrong one are excluded from judging. If the verdict is confirmed,
you lose one of your three disputes.

A judge that is outvoted opens a dispute automatically. The side that turns out to be wrong is excluded.

Examples:
  dikast dispute 3fa2 --reason "my output for the sample is right"
  dikast dispute
`,
    )
    .action(async (prefix: string | undefined, options: SharedOptions & { readonly reason: string }) => {
      await withApi(await withContestOf(prefix, options), async (api) => {
        if (prefix === undefined) await show(api, options);
        else await dispute(api, prefix, options);
      });
    });
}

async function dispute(
  api: ApiClient,
  prefix: string,
  options: SharedOptions & { readonly reason: string },
): Promise<void> {
  const { submissions } = checked(await api.request({ type: "submissions", of: null, countMax: 10_000 }));
  const { submission } = byPrefix(submissions, (each) => each.submission, prefix, "submission");
  const done = "dispute opened; `dikast dispute` shows the outcome";
  await deliver(api, options, { type: "dispute", submission, reason: options.reason }, done);
}

async function show(api: ApiClient, { json }: SharedOptions): Promise<void> {
  const { disputes, left }: Disputes = checked(await api.request({ type: "disputes" }));
  if (json === true) return printJson({ type: "disputes", disputes, left });
  const titleOf = await titlesAt(api);
  print(disputes.length === 0 ? "there are no disputes" : table(disputes.map((each) => rowOf(each, titleOf))));
  const { status } = checked(await api.request({ type: "status" }));
  // An organizer rejudges instead.
  if (status.role !== "sage") print(`you have ${counted(left, "dispute", "disputes")} left`);
}

function rowOf(view: DisputeView, titleOf: TitleOf): string[] {
  const { submission, displayName, problem, before, after, liars, liarNames = liars.map(shortId) } = view;
  const verdicts = [before, after === before ? null : after].filter((verdict) => verdict !== null).map(verdictText);
  return [
    submission.slice(0, 8),
    `${printable(displayName)} on ${titleOf(problem)}`,
    originOf(view),
    verdicts.join(" → "),
    stateText(view),
    liars.length === 0 ? "" : styled("red", `excluded: ${printable(liarNames.join(", "))}`),
  ];
}

function originOf({ byName, dissenters, reason, confirmedBy }: DisputeView): string {
  if (byName !== null) return `disputed by ${printable(byName)}`;
  if (dissenters.length > 0) return `disputed by ${counted(dissenters.length, "outvoted judge")}`;
  if (reason !== "") return "reopened after a conviction";
  return confirmedBy === undefined ? "disputed by random audit" : "checked by the organizer's machine";
}

function stateText({ state, jury, quorum }: DisputeView): string {
  switch (state) {
    case "waiting":
      return "waiting for a panel to be drawn";
    case "hearing":
      return quorum === 0 ? "being heard" : `${jury.length} judges are running it again; ${quorum} must agree`;
    case "upheld":
      return "the verdict stands";
    case "overturned":
      return styled("bold", "overturned");
    case "undecided":
      return styled("yellow", "the panel reached no decision; the organizers can rejudge it");
  }
}
