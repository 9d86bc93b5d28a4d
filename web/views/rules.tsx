/** The contest's scoring, limits and compilers. */
import type { ReplyOf } from "../node.ts";
import { bytes, milliseconds } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { rules } from "../state/rules.ts";
import { t } from "../texts/index.ts";

export function RulesView() {
  const words = t().rules;
  const reply = rules.value;
  if (reply === null) return <div class="empty">{rules.fault}</div>;
  return (
    <div class="sheet rules">
      <h1>{t().frame.rules}</h1>
      <ul>
        {sentencesOf(reply.rules).map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <div class="card">
        <Table caption={words.compiler} columns={[{ label: words.language }, { label: words.compiler }]}>
          {reply.languages.map(({ language, compiler }) => (
            <tr key={language}>
              <td>{t().editor.languages[language]}</td>
              <td>{compiler !== null && <code>{compiler}</code>}</td>
            </tr>
          ))}
        </Table>
      </div>
      <div class="card">
        <Table
          caption={words.limits}
          columns={[t().problems.columns.problem, words.time, words.memory, words.source, words.submissions].map(
            (label) => ({ label }),
          )}
        >
          {reply.problems.map(({ id, label, limits, timeFactors, sourceBytesMax, submissionsMax }) => (
            <tr key={id}>
              <td>{label}</td>
              <td>
                {limits === null ? "–" : milliseconds(limits.timeMs)}
                {reply.languages.map(
                  ({ language }) =>
                    (timeFactors[language] ?? 1) !== 1 && (
                      <div key={language} class="muted small">
                        {t().editor.languages[language]} ×{timeFactors[language]}
                      </div>
                    ),
                )}
              </td>
              <td>{limits === null ? "–" : bytes(limits.memoryMiB * 2 ** 20)}</td>
              <td>{bytes(sourceBytesMax)}</td>
              <td>{submissionsMax ?? words.unlimited}</td>
            </tr>
          ))}
        </Table>
      </div>
    </div>
  );
}

function sentencesOf(of: ReplyOf<"rules">["rules"]): readonly string[] {
  const words = t().rules;
  const scoring =
    of.type === "icpc"
      ? [words.icpc, words.penalty(of.penaltyMinutes), of.compileErrorPenalty ? words.compileCosts : words.compileFree]
      : [words.ioi, of.scoreMode === "max" ? words.bestSubmission : words.bestGroups];
  return [
    ...scoring,
    of.freezeMs === null ? words.noFreeze : words.freeze(Math.round(of.freezeMs / 60_000)),
    ...(of.submissionIntervalMs === 0 ? [] : [words.interval(Math.round(of.submissionIntervalMs / 1_000))]),
  ];
}
