/** Previews the effect of a rejudging on verdicts and ranks. */
import { useState } from "preact/hooks";
import type { RejudgingPreview } from "../../../sessions/index.ts";
import type { Hash, Verdict } from "../../../protocol/model/index.ts";
import { lazy } from "../../parts/lazy.tsx";
import { Icon } from "../../parts/icon.tsx";
import { points } from "../../parts/quantity.ts";
import { Table } from "../../parts/table.tsx";
import { VerdictBadge } from "../../parts/verdict.tsx";
import { useReply } from "../jury/reply.ts";
import { directionOf, type Movements, movementsIn } from "../../../src/api/views/index.ts";
import { labelOf } from "../../state/contest.ts";
import { ownStandings } from "../../state/standings.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { Matrix, type Way } from "./matrix.tsx";
import { RejudgingState, selectionWords } from "./overview.tsx";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";
import { rankText } from "../../../protocol/contest/index.ts";
import { teamLabel } from "../team-label.ts";

const Sources = lazy(async () => (await import("./sources.tsx")).Sources);
/** The number of rows before "Show all". */
const SHOWN = 100;

export function Difference({ id }: { readonly id: Hash }) {
  const words = rejudgingTexts();
  const [isAll, setAll] = useState(false);
  // One more than is shown says whether there are more.
  const reply = useReply("rejudging", { rejudging: id, ...(!isAll && { limit: SHOWN + 1 }) });
  const preview = reply.request.rejudging === id ? reply.value?.rejudging : undefined;
  return (
    <div class="sheet rejudging">
      <a class="button plain compact back" href="/rejudging">
        <Icon name="back" />
        {words.back}
      </a>
      {reply.fault !== null && preview === undefined && <p class="message tone-bad">{reply.fault}</p>}
      {preview !== undefined && (
        <Preview
          preview={preview}
          movements={reply.value?.movements ?? movementsIn(preview)}
          onAll={() => setAll(true)}
        />
      )}
    </div>
  );
}

interface PreviewProps {
  readonly preview: RejudgingPreview;
  readonly movements: Movements;
  /** Reads the complete lists. */
  readonly onAll: () => void;
}

function Preview({ preview, movements: { gained, lost }, onAll }: PreviewProps) {
  const words = rejudgingTexts();
  const { status, judged, submissions, changed, changes, failed, rows } = preview;
  const [way, setWay] = useState<Way | null>(null);
  const [compared, setCompared] = useState<Hash | null>(null);
  const shown =
    way === null ? changes : changes.filter((each) => each.before === way.before && each.after === way.after);
  return (
    <>
      <div class="sheet-head">
        <h1>{selectionWords(preview.selection)}</h1>
        <RejudgingState rejudging={preview} />
        <Decision preview={preview} />
      </div>
      {preview.reason !== "" && <p class="said">{preview.reason}</p>}
      {status === "judging" && (
        <progress class="progress" value={judged} max={submissions} aria-label={words.progress(judged, submissions)} />
      )}
      <p class="rejudging-summary" aria-live="polite">
        <strong>
          {status === "judging" ? words.progress(judged, submissions) : words.summary(changed, submissions)}
        </strong>{" "}
        {gained > 0 && <span class="verdict tone-good">{words.gained(gained)}</span>}{" "}
        {lost > 0 && <span class="verdict tone-bad">{words.lost(lost)}</span>}
      </p>
      {failed.length > 0 && <p class="message tone-slow">{words.failed(failed.length)}</p>}
      <div class="rejudging-columns">
        <section>
          <h2>{words.scoreboard}</h2>
          {rows.length === 0 ? <p class="muted">{words.noRows}</p> : <Rows rows={rows} onAll={onAll} />}
        </section>
        <section>
          <h2>{words.matrix}</h2>
          <Matrix verdicts={preview.verdicts} chosen={way} onChoose={setWay} />
        </section>
      </div>
      {changes.length > 0 && (
        <section>
          <div class="sheet-head">
            <h2>{words.verdicts}</h2>
            {way !== null && (
              <button type="button" class="button compact" onClick={() => setWay(null)}>
                {words.filtered}
              </button>
            )}
          </div>
          <Changes changes={shown} onCompare={setCompared} onAll={onAll} />
        </section>
      )}
      {compared !== null && <Sources submission={compared} onClose={() => setCompared(null)} />}
    </>
  );
}

/** A rejudging that changes nothing needs no confirmation. */
function Decision({ preview: { id, status, changed } }: { readonly preview: RejudgingPreview }) {
  const words = rejudgingTexts();
  const apply = async (): Promise<unknown> => await issueCommand({ type: "rejudge-apply", rejudging: id });
  if (status !== "judging" && status !== "judged") return null;
  if (status === "judged" && changed === 0)
    return (
      <ActionButton class="primary" onAction={apply}>
        {words.finish}
      </ActionButton>
    );
  return (
    <>
      <ActionButton
        confirm={{ title: words.cancel, text: words.cancelMore, yes: words.cancel }}
        onAction={async () => await issueCommand({ type: "rejudge-cancel", rejudging: id })}
      >
        {words.cancel}
      </ActionButton>
      {status === "judged" && (
        <ActionButton
          class="primary"
          confirm={{ title: words.apply, text: words.applyMore(changed), yes: words.apply }}
          onAction={apply}
        >
          {words.apply}
        </ActionButton>
      )}
    </>
  );
}

type Row = RejudgingPreview["rows"][number];

const SIGNS = { rises: "▲", falls: "▼", stays: "" } as const;

function Rows({ rows, onAll }: { readonly rows: readonly Row[]; readonly onAll: () => void }) {
  const words = rejudgingTexts();
  const [isAll, setAll] = useState(false);
  const isPoints = ownStandings.value?.fold.rules.type === "ioi";
  const standing = (of: Row["before"]): string => {
    if (of === null) return words.offBoard;
    if (isPoints) return words.standingPoints(rankText(of), points(of.pointsMicros));
    return words.standing(rankText(of), of.solved, of.penaltyMinutes);
  };
  return (
    <div class="card">
      <Table
        caption={words.scoreboard}
        columns={[{ label: teamLabel() }, { label: words.columns.before }, { label: words.columns.after }]}
      >
        {rows.slice(0, isAll ? rows.length : SHOWN).map((row) => (
          <tr key={row.team} class={`rejudging-${directionOf(row)}`}>
            <td>
              <span class="direction" aria-hidden="true">
                {SIGNS[directionOf(row)]}
              </span>{" "}
              {row.displayName}
            </td>
            <td>{standing(row.before)}</td>
            <td>
              <strong>{standing(row.after)}</strong>
            </td>
          </tr>
        ))}
      </Table>
      {rows.length > SHOWN && !isAll && (
        <More
          onClick={() => {
            setAll(true);
            onAll();
          }}
        />
      )}
    </div>
  );
}

/** Returns undefined unless the contest is scored by points. */
function scoreWords(verdict: Verdict, micros: number): string | undefined {
  return ownStandings.value?.fold.rules.type === "ioi" && verdict !== "CE" ? `· ${points(micros)}` : undefined;
}

interface ChangesProps {
  readonly changes: RejudgingPreview["changes"];
  readonly onCompare: (submission: Hash) => void;
  readonly onAll: () => void;
}

function Changes({ changes, onCompare, onAll }: ChangesProps) {
  const words = rejudgingTexts();
  const [isAll, setAll] = useState(false);
  const columns = t().submissions.columns;
  const languages: Readonly<Record<string, string>> = t().editor.languages;
  return (
    <div class="card">
      <Table
        caption={words.verdicts}
        columns={[
          { label: teamLabel() },
          { label: columns.problem },
          { label: columns.language },
          { label: words.columns.before },
          { label: words.columns.after },
          { label: words.sources },
        ]}
      >
        {changes.slice(0, isAll ? changes.length : SHOWN).map((each) => (
          <tr key={each.submission}>
            <td>{each.displayName}</td>
            <td>{labelOf(each.problem)}</td>
            <td>{languages[each.language] ?? each.language}</td>
            <td>
              <VerdictBadge verdict={each.before} more={scoreWords(each.before, each.beforeScoreMicros)} />
            </td>
            <td>
              <VerdictBadge verdict={each.after} more={scoreWords(each.after, each.afterScoreMicros)} />
            </td>
            <td>
              <button type="button" class="button compact" onClick={() => onCompare(each.submission)}>
                {words.sources}
              </button>
            </td>
          </tr>
        ))}
      </Table>
      {changes.length > SHOWN && !isAll && (
        <More
          onClick={() => {
            setAll(true);
            onAll();
          }}
        />
      )}
    </div>
  );
}

function More({ onClick }: { readonly onClick: () => void }) {
  return (
    <button type="button" class="button plain" onClick={onClick}>
      {rejudgingTexts().filtered}
    </button>
  );
}
