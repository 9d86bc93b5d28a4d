/** `dikast dispute`: has a jury of other machines run a judged submission again. */
import type { Command } from "commander";
import type { DisputeReply, DisputeView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { checked, withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix, deliver } from "../support/orders.ts";
import { counted, print, printable, printJson, shortId, styled, table, verdictText } from "../support/output.ts";

type Disputes = Extract<DisputeReply, { readonly type: "disputes" }>;

export function registerDispute(program: Command): void {
  withSharedOptions(program.command("dispute"))
    .description("challenge a verdict: a jury of other machines runs the submission again")
    .argument("[submission]", "the beginning of its id; without it: all disputes and what came of them")
    .option("--reason <text>", "for the log", "")
    .addHelpText(
      "after",
      `
Judging is deterministic, so another run shows who is right. When the next session begins, a jury is drawn from
machines that had no part in the verdict, more of them than had signed it. If the jury finds another verdict, that one
counts, and the machines that signed the wrong one judge and lead no more. If it finds the same, you have lost one of
your three disputes.

An outvoted machine disputes by itself; the side that was wrong is excluded.

Examples:
  dikast dispute 3fa2 --reason "my output for the sample is right"
  dikast dispute
`,
    )
    .action(async (prefix: string | undefined, options: SharedOptions & { readonly reason: string }) => {
      await withApi(options, async (api) => {
        if (prefix === undefined) show(await disputesOf(api), options);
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
  const done = "disputed; `dikast dispute` shows what comes of it";
  await deliver(api, options, { type: "dispute", submission, reason: options.reason }, done);
}

async function disputesOf(api: ApiClient): Promise<Disputes> {
  return checked(await api.request({ type: "disputes" }));
}

function show({ disputes, left }: Disputes, { json }: SharedOptions): void {
  if (json === true) printJson({ type: "disputes", disputes, left });
  else {
    print(disputes.length === 0 ? "no verdict was disputed" : table(disputes.map(rowOf)));
    print(`you have ${counted(left, "dispute", "disputes")} left`);
  }
}

function rowOf(view: DisputeView): string[] {
  const { submission, displayName, problem, byName, dissenters, before, after, liars } = view;
  const who =
    byName === null ? (dissenters.length > 0 ? `${dissenters.length} outvoted` : "by lot") : printable(byName);
  const verdicts = [before, after === before ? null : after].filter((verdict) => verdict !== null).map(verdictText);
  return [
    submission.slice(0, 8),
    `${printable(displayName)} on ${problem}`,
    `disputed by ${who}`,
    verdicts.join(" → "),
    stateText(view),
    liars.length === 0 ? "" : styled("red", `excluded: ${liars.map(shortId).join(", ")}`),
  ];
}

function stateText({ state, jury, quorum }: DisputeView): string {
  switch (state) {
    case "waiting":
      return "a jury is drawn with the next session";
    case "hearing":
      return quorum === 0 ? "being heard" : `${jury.length} jurors run it again, ${quorum} decide`;
    case "upheld":
      return "the verdict stands";
    case "overturned":
      return styled("bold", "overturned");
    case "undecided":
      return styled("yellow", "no jury came to a result: the organizers may rejudge it");
  }
}
