/** The main rules once more, before opening registration signs them. */
import { Fragment } from "preact";
import { CONTEST_SETTINGS, type Setting } from "../../../protocol/contest/settings/index.ts";
import type { Setup } from "../../../src/api/operations/index.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { t } from "../../texts/index.ts";

export function RulesSummary({ making: { settings, languages } }: { readonly making: Setup }) {
  const text = setupTexts().settings;
  const labelOf = ({ keys, label }: Setting): string => text.keys[keys[0]]?.name ?? label;
  const choice = (row: Setting): readonly [string, string] => {
    const choices = row.kind.type === "choice" ? row.kind.choices : {};
    const value = String(settings[row.keys[0]] ?? row.default ?? Object.keys(choices)[0]);
    return [labelOf(row), text.choices[value] ?? choices[value] ?? value];
  };
  const chosen = settings["languages"];
  const offered = languages.filter(
    ({ language, state }) => state === "ready" && (chosen === undefined || [chosen].flat().includes(language)),
  );
  const level = Object.entries(secrecyTexts().levels).find(([name]) => name === (settings["evaluators"] ?? "all"));
  const rows = [
    choice(CONTEST_SETTINGS.rules),
    [labelOf(CONTEST_SETTINGS.languages), offered.map(({ language }) => t().editor.languages[language]).join(", ")],
    level === undefined ? choice(CONTEST_SETTINGS.evaluators) : [secrecyTexts().title, level[1].name],
    choice(CONTEST_SETTINGS.registration),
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
