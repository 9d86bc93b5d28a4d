/** The ceremony's setup: medals, photos and keyboard help. */
import { useEffect, useState } from "preact/hooks";
import { logFailure } from "../../../system/errors/index.ts";
import type { Medals } from "../../../protocol/contest/index.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Icon } from "../../parts/icon.tsx";
import { life } from "../../state/contest.ts";
import { standings } from "../../state/standings.ts";
import { endTexts } from "../../texts/en/organizer/end.ts";
import { t } from "../../texts/index.ts";
import { begin, hasFreeze, progress, Stages } from "./ceremony-state.ts";
import { savePhotos, knownPhotos } from "./photos.ts";
import { DEFAULT_MEDALS } from "../../../protocol/contest/index.ts";

const MEDALS = ["gold", "silver", "bronze"] as const;

export function CeremonySetup() {
  const words = endTexts().ceremony;
  const before = progress.value;
  const [medals, setMedals] = useState<Medals>(before?.medals ?? DEFAULT_MEDALS);
  const [withFirst, setFirst] = useState(before?.withFirst ?? true);
  useEffect(() => {
    if (before !== null) return;
    call("medals", {}).then((reply) => setMedals(reply.medals ?? DEFAULT_MEDALS), logFailure("read the medals"));
  }, []);
  const known = standings.value;
  const total = before === null || known === null ? 0 : new Stages(known, before).ceremony.steps;
  const canResume = before !== null && before.step > 0 && before.step < total;
  return (
    <div class="sheet">
      <a class="button plain compact back" href="/results">
        <Icon name="back" />
        {endTexts().title}
      </a>
      <h1>{t().frame.ceremony}</h1>
      <p class="muted ceremony-lead">{endTexts().reveal.more}</p>
      {life.value?.over === false && <p class="message tone-slow">{words.rehearsal}</p>}
      {!hasFreeze.value && <p class="message tone-pending">{words.noFreeze}</p>}
      <div class="ceremony-setup">
        <div class="card padded dashboard-form">
          <fieldset>
            <legend>{words.medals}</legend>
            <div class="ceremony-medals">
              {MEDALS.map((medal) => (
                <label key={medal} class="field">
                  {words[medal]}
                  <input
                    class="input"
                    type="number"
                    min={0}
                    max={1000}
                    value={medals[medal]}
                    onInput={({ currentTarget: { valueAsNumber: count } }) =>
                      setMedals({ ...medals, [medal]: Number.isSafeInteger(count) && count > 0 ? count : 0 })
                    }
                  />
                </label>
              ))}
            </div>
          </fieldset>
          <label class="setup-choice">
            <input type="checkbox" checked={withFirst} onChange={(event) => setFirst(event.currentTarget.checked)} />
            {words.first}
          </label>
          <Photos />
          {canResume && <p>{words.stopped(before.step, total)}</p>}
          <div class="setup-buttons">
            {canResume && (
              <button
                type="button"
                class="button primary"
                onClick={() => begin({ medals: before.medals, withFirst: before.withFirst, step: before.step })}
              >
                {words.resume}
              </button>
            )}
            <button
              type="button"
              class={canResume ? "button" : "button primary"}
              onClick={() => begin({ medals, withFirst, step: 0 })}
            >
              {canResume ? words.again : words.begin}
            </button>
          </div>
        </div>
        <div class="card padded">
          <dl class="ceremony-keys">
            <dt>
              <kbd>{words.space}</kbd> <kbd>→</kbd>
            </dt>
            <dd>{words.keys.next}</dd>
            <dt>
              <kbd>←</kbd>
            </dt>
            <dd>{words.keys.back}</dd>
            <dt>
              <kbd>F</kbd>
            </dt>
            <dd>{words.keys.full}</dd>
            <dt>
              <kbd>Esc</kbd>
            </dt>
            <dd>{words.keys.leave}</dd>
          </dl>
          <p class="muted small">{words.screens}</p>
        </div>
      </div>
    </div>
  );
}

function Photos() {
  const words = endTexts().ceremony;
  const [known, setKnown] = useState(0);
  const names = [...(standings.value?.fold.teams.values() ?? [])].map(({ displayName }) => displayName);
  useEffect(() => {
    void knownPhotos(names).then(setKnown);
  }, []);
  const keep = async (files: readonly File[]): Promise<void> => {
    const unknown = await savePhotos(files, names);
    setKnown(await knownPhotos(names));
    if (unknown.length > 0) toast(words.photosUnknown(unknown.join(", ")), { tone: "slow" });
  };
  return (
    <label class="field">
      {words.photos}
      <input
        class="input"
        type="file"
        accept="image/*"
        multiple
        onChange={(event) => void keep([...(event.currentTarget.files ?? [])])}
      />
      <span class="muted small">
        {words.photosMore} {known > 0 && <strong>{words.photosKnown(known)}</strong>}
      </span>
    </label>
  );
}
