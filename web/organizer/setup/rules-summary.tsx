/** The main rules once more, before opening registration signs them. */
import { Fragment } from "preact";
import { CONTEST_SETTINGS, type Setting } from "../../../protocol/contest/settings/index.ts";
import type { Setup } from "../../../src/api/operations/index.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { t } from "../../texts/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";

export function RulesSummary({ making: { effective, problems, beside } }: { readonly making: Setup }) {
  if (effective === null) return null;
  const { settings: text, opening } = setupTexts();
  const { ranking, languages, evaluators, admission, end } = effective;
  const labelOf = ({ keys, label }: Setting): string => text.keys[keys[0]]?.name ?? label;
  const choice = (row: Setting, value: string): readonly [string, string] => {
    const choices = row.kind.type === "choice" ? row.kind.choices : {};
    return [labelOf(row), text.choices[value] ?? choices[value] ?? value];
  };
  const level = Object.entries(secrecyTexts().levels).find(([name]) => name === evaluators);
  const rows = [
    choice(CONTEST_SETTINGS.rules, ranking),
    [labelOf(CONTEST_SETTINGS.languages), languages.map((language) => t().editor.languages[language]).join(", ")],
    level === undefined ? choice(CONTEST_SETTINGS.evaluators, evaluators) : [secrecyTexts().title, level[1].name],
    choice(CONTEST_SETTINGS.registration, admission === "class-list" ? opening.classList : admission),
    end.type === "after"
      ? [labelOf(CONTEST_SETTINGS.duration), formatDuration(end.ms)]
      : [labelOf(CONTEST_SETTINGS.due), new Date(end.epochMs).toLocaleString()],
    ...problems.map(({ label, name, package: read }) => [`${label}. ${name}`, read?.summary ?? ""]),
    ...(beside.length === 0 ? [] : [[opening.leftOut, beside.join(", ")]]),
  ];
  return (
    <dl class="setup-summary">
      {rows.map(([term, value]) => (
        <Fragment key={term}>
          <dt class="muted">{term}</dt>
          <dd>{value}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
