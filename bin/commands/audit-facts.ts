/** What `dikast audit` reports about the facts of a contest. */
import { changesText } from "../../protocol/contest/index.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import { councilTimed, summaryOf } from "../../protocol/ledger/facts/notes.ts";
import { lateDecisions } from "../../protocol/ledger/facts/finalizing.ts";
import {
  type Conflict,
  conflictsOf,
  distantStamps,
  finalizationsOf,
  ignoredDecisions,
  outagesOf,
} from "../../protocol/ledger/facts/reports.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { letterText } from "../../protocol/model/swapped-problems.ts";
import { secondText } from "../../protocol/model/time.ts";
import { resultOfFacts } from "../../protocol/ledger/views.ts";
import { counted, printable, shortId } from "../support/output.ts";

/** `--json` has all. */
const LINES_MAX = 20;

type Decision = Conflict["inForce"];

const brief = ({ id, by, at, action }: Decision) => ({ id, by, at, action: action.type });

/** The further fields of `--json`. An older contest has none. */
export function factsJson(ledger: Ledger): object {
  const { facts } = ledger;
  if (resultOfFacts(ledger) === undefined) return {};
  return {
    finalizations: finalizationsOf(ledger).map(({ finalization: { id, by, at }, decisions, ...changes }) => ({
      id,
      by,
      at,
      ...changes,
      decisions: decisions.map(brief),
    })),
    late: { submissions: [...facts.late], decisions: lateDecisions(facts).map(brief) },
    councilTimed: councilTimed(ledger, Number.POSITIVE_INFINITY).map(({ id }) => id),
    outages: outagesOf(ledger),
    distantStamps: distantStamps(ledger),
    clockCorrections: facts.result.decided.clockCorrections,
    conflicts: conflictsOf(ledger).map((each) => ({
      inForce: brief(each.inForce),
      overruled: each.overruled.map(brief),
    })),
    ignoredDecisions: ignoredDecisions(ledger).map(brief),
  };
}

export function capped(lines: readonly string[]): readonly string[] {
  const more = lines.length > LINES_MAX ? [`and ${lines.length - LINES_MAX} more; see --json`] : [];
  return [...lines.slice(0, LINES_MAX), ...more].map((line) => `  ${line}`);
}

function describe({ submissions, maps, basis }: Ledger, id: Hash): string {
  const submission = submissions.get(id);
  const name = submission && displayNameOf(maps, submission.submitter);
  const problem = submission && `(${letterText(basis.manifest.problems, submission.problem)})`;
  return printable([id.slice(0, 8), name, problem].filter(Boolean).join(" "));
}

const decisionText = ({ by, at, action }: Decision): string => `${action.type} by ${shortId(by)} at ${secondText(at)}`;

/** Every finalization with what it changed, unless there is only one, and the decisions that came after the last. */
export function finalizationLines(ledger: Ledger): readonly string[] {
  const records = finalizationsOf(ledger);
  const lines = records.flatMap((record, place) => {
    const { finalization, decisions } = record;
    const head = `finalization ${place + 1} by ${shortId(finalization.by)} at ${secondText(finalization.at)}`;
    if (place === 0) return [`${head}: ${counted(record.added.length, "submission")}`];
    const changes = (["added", "removed", "changed"] as const).flatMap((change) =>
      record[change].map((id) => `${change}: ${describe(ledger, id)}`),
    );
    return [`${head}: ${changesText(summaryOf(record))}`, ...capped([...changes, ...decisions.map(decisionText)])];
  });
  const late = lateDecisions(ledger.facts).map(decisionText);
  return [
    ...(records.length > 1 ? lines : []),
    ...(late.length > 0 ? ["the last finalization does not include:", ...capped(late)] : []),
  ];
}
