/** One problem for the jury: its statistics, similar solutions and its submissions. */
import type { Language, Verdict } from "../../../protocol/model/index.ts";
import { t } from "../../texts/index.ts";
import { SubmissionList } from "./list.tsx";
import { Facts, JuryPage } from "./parts.tsx";
import { teamPath } from "./paths.ts";
import { useReply } from "./reply.ts";
import { Similar } from "./similar.tsx";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { isJuryLink } from "../../state/contest.ts";

export function ProblemPage({ problem }: { readonly problem: string }) {
  const { value, fault } = useReply("jury-problem", { problem });
  if (value === null) return <JuryPage fault={fault}>{null}</JuryPage>;
  const { label, name, submissions, verdicts, languages, teams, tried, solved, first } = value;
  const { columns } = t().submissions;
  return (
    <JuryPage fault={fault}>
      <div class="sheet-head">
        <h1>
          {label}. {name}
        </h1>
        {!isJuryLink.value && (
          <a class="button compact" href={`/problems/${encodeURIComponent(label)}`}>
            {juryTexts().statement}
          </a>
        )}
      </div>
      <Facts
        facts={[
          [juryTexts().solvedBy, `${solved} / ${teams}`],
          [juryTexts().triedBy, `${tried} / ${teams}`],
          [t().frame.submissions, submissions],
          [
            juryTexts().first,
            first && <a href={teamPath(first.team)}>{juryTexts().inMinute(first.displayName, first.minutes)}</a>,
          ],
        ]}
      />
      {submissions > 0 && (
        <div class="jury-tallies">
          <Tally title={columns.verdict} counts={verdicts} nameOf={(key) => t().verdicts[key as Verdict]} />
          <Tally title={columns.language} counts={languages} nameOf={(key) => t().editor.languages[key as Language]} />
        </div>
      )}
      {tried > 1 && <Similar to={{ problem: value.problem }} />}
      <h2>{t().frame.submissions}</h2>
      <SubmissionList only={{ problem: value.problem }} />
    </JuryPage>
  );
}

interface TallyProps {
  readonly title: string;
  readonly counts: Readonly<Record<string, number>>;
  readonly nameOf: (key: string) => string;
}

function Tally({ title, counts, nameOf }: TallyProps) {
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return (
    <dl class="card padded jury-tally" aria-label={title}>
      {Object.entries(counts).map(([key, count]) => (
        <div key={key}>
          <dt>{nameOf(key)}</dt>
          <dd>
            <progress class="progress" value={count} max={total} aria-label={nameOf(key)} />
          </dd>
          <dd>{count}</dd>
        </div>
      ))}
    </dl>
  );
}
