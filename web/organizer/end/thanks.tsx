/** `/thanks`: the public closing page with statistics, the winner and the audit command. */
import { useEffect } from "preact/hooks";
import { boardOf } from "../../../protocol/contest/index.ts";
import { archiveNameOf } from "../../../protocol/contest/export/index.ts";
import { ResultsAge } from "../../board/results-age.tsx";
import { CopyButton } from "../../parts/copy-button.tsx";
import { isClass } from "../../state/classroom.ts";
import { hello, status } from "../../state/contest.ts";
import { refreshStandings, standings } from "../../state/standings.ts";
import { thanksTexts } from "../../texts/en/thanks.ts";
import { resource } from "../../resource.ts";
import { sectionsOf } from "../../../protocol/contest/index.ts";

const peers = resource("peers", {});

export function ThanksView() {
  const words = thanksTexts();
  useEffect(refreshStandings, []);
  const known = standings.value;
  const contest = status.value;
  if (known === null || contest === null) return <div class="empty" aria-busy="true" />;
  // This page is public, so it respects the freeze.
  const { rows } = boardOf(known.fold, known.hiddenFrom);
  const judges = peers.value?.peers.filter(({ cluster }) => cluster !== null).length ?? 0;
  const numbers = [
    { count: isClass.value ? 0 : known.fold.teams.size, text: words.teams },
    { count: [...known.fold.submissions.values()].flat().length, text: words.submissions },
    { count: rows.reduce((sum, { solved }) => sum + solved, 0), text: words.solved },
    { count: judges, text: words.machines },
  ].filter(({ count }) => count > 0);
  const winners =
    known.hiddenFrom === null
      ? rows.filter(({ rank, solved, pointsMicros }) => rank === 1 && solved + pointsMicros > 0)
      : [];
  const command = `dikast audit ${archiveNameOf(contest.name ?? "")} --contest ${contest.contest} --reexecute 20`;
  return (
    <div class="sheet thanks">
      <h1>{words.title}</h1>
      <p class="thanks-lead">{words.lead(contest.name ?? "")}</p>
      {sectionsOf(winners).map(({ heading, rows: own }) => (
        <p key={heading} class="thanks-winner">
          <span>{[words.winner, own[0]?.division].filter(Boolean).join(" · ")}</span>{" "}
          <strong>{own.map(({ displayName }) => displayName).join(", ")}</strong>
        </p>
      ))}
      <ResultsAge isFrozen={known.hiddenFrom !== null} />
      <ul class="thanks-numbers">
        {numbers.map(({ count, text }) => (
          <li key={text(count)}>
            <strong>{count}</strong> {text(count)}
          </li>
        ))}
      </ul>
      <section class="card padded">
        <h2>{words.check}</h2>
        <p>{words.checkMore}</p>
        <p class="thanks-command">
          <code>{command}</code>
          <CopyButton text={command} label={words.check} />
        </p>
      </section>
      <div class="setup-buttons thanks-choices">
        <button type="button" class="button" onClick={() => print()}>
          {words.print}
        </button>
        {hello.value?.organizes === true && (
          <a class="button plain" href="/results">
            {words.back}
          </a>
        )}
      </div>
    </div>
  );
}
