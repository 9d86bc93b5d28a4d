/** An output-only problem: the inputs to download and the answers to upload. The editor is there to try programs. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { ProblemPage } from "../../src/api/operations/index.ts";
import { SUBMITTED_BYTES_MAX } from "../../protocol/model/messages/manifest.ts";
import { announce, toast } from "../parts/announce.tsx";
import { Icon } from "../parts/icon.tsx";
import { bytes } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { Tabs } from "../parts/tabs.tsx";
import { Mine } from "../run/panel.tsx";
import { isArchived, submissions } from "../state/contest.ts";
import { rules } from "../state/rules.ts";
import { clock } from "../state/time.ts";
import { valueText } from "../submissions/test-values.tsx";
import { kindsTexts } from "../texts/en/kinds.ts";
import { t } from "../texts/index.ts";
import { type Answers, downloadInputs, inputAddress, readAnswers, submitAnswers } from "./answer-files.ts";
import { afterEnd } from "../state/classroom.ts";

type Tab = "answers" | "editor";

export function OutputOnly({ page, children }: { readonly page: ProblemPage; readonly children: ComponentChildren }) {
  const words = kindsTexts();
  const [tab, setTab] = useState<Tab>("answers");
  const [chosen, setChosen] = useState<Answers>(new Map());
  const tabs = (["answers", "editor"] as const).map((id) => ({ id, label: words[id] }));
  return (
    <div class="output-only">
      <Tabs<Tab> label={t().problems.outputOnly} current={tab} onChoose={setTab} tabs={tabs} />
      <div role="tabpanel" aria-label={words[tab]}>
        {tab === "editor" ? children : <Upload page={page} chosen={chosen} onChange={setChosen} />}
      </div>
    </div>
  );
}

interface UploadProps {
  readonly page: ProblemPage;
  readonly chosen: Answers;
  readonly onChange: (answers: Answers) => void;
}

function Upload({ page, chosen, onChange }: UploadProps) {
  const words = kindsTexts();
  const tests = page.answers ?? [];
  const [isBusy, setBusy] = useState(false);
  const [isOver, setOver] = useState(false);
  const [note, setNote] = useState<{ readonly tone: "bad" | "slow"; readonly text: string } | null>(null);
  const limit =
    (isArchived.value ? undefined : rules.value?.problems.find(({ id }) => id === page.id)?.sourceBytesMax) ??
    SUBMITTED_BYTES_MAX;
  const attempt = async (work: () => Promise<void>): Promise<void> => {
    setBusy(true);
    setNote(null);
    await work().catch((error: unknown) =>
      setNote({ tone: "bad", text: error instanceof Error ? error.message : String(error) }),
    );
    setBusy(false);
  };
  const take = (files: readonly File[], only?: string): void => {
    if (files.length === 0) return;
    void attempt(async () => {
      const { answers, leftOut } = await readAnswers(page, files, limit, only);
      onChange(new Map([...chosen, ...answers]));
      if (leftOut.length > 0) setNote({ tone: "slow", text: words.leftOut(leftOut.join(", ")) });
    });
  };
  const send = async (): Promise<void> => {
    await submitAnswers(page.id, chosen, limit);
    onChange(new Map());
    if (clock.peek().type === "over") toast(t().editor[afterEnd.value]);
    else announce(t().editor.submitted(page.label));
  };
  const best = bestValues(page);
  return (
    <section
      class={isOver ? "editor-pane answers over" : "editor-pane answers"}
      data-drop={words.drop}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        take([...(event.dataTransfer?.files ?? [])]);
      }}
    >
      <p class="muted">{words.intro(`${tests[0]}.out`)}</p>
      <div class="answers-actions">
        <button
          type="button"
          class="button compact"
          disabled={isBusy}
          onClick={() => void attempt(async () => await downloadInputs(page))}
        >
          <Icon name="download" />
          {words.downloadAll}
        </button>
        <Picker text={words.choose} label={words.choose} isMultiple onFiles={take} />
        <button
          type="button"
          class="button primary compact"
          disabled={isBusy || chosen.size === 0}
          onClick={() => void attempt(send)}
        >
          <Icon name="send" />
          {t().editor.submit}
        </button>
      </div>
      {note !== null && (
        <p class={`message tone-${note.tone}`} role="alert">
          {note.text}
        </p>
      )}
      <Table
        caption={words.answers}
        columns={[{ label: words.input }, { label: words.answer }, { label: words.best, isNumber: true }]}
      >
        {tests.map((test, index) => {
          const answer = chosen.get(test);
          return (
            <tr key={test}>
              <td>
                <a href={inputAddress(page, test)} download={`${test}.in`}>
                  {test}.in
                </a>
              </td>
              <td>
                {answer === undefined ? (
                  <Picker text={words.chooseOne} label={words.chooseFor(test)} onFiles={(files) => take(files, test)} />
                ) : (
                  <span class="answer-file">
                    {answer.name} <span class="muted small">{bytes(answer.bytes.length)}</span>
                    <button
                      type="button"
                      class="button plain icon compact"
                      aria-label={words.remove(test)}
                      onClick={() => onChange(new Map([...chosen].filter(([each]) => each !== test)))}
                    >
                      <Icon name="close" />
                    </button>
                  </span>
                )}
              </td>
              <td class="number">{valueText(page.id, best[index] ?? null)}</td>
            </tr>
          );
        })}
      </Table>
      <h2>{t().run.mine}</h2>
      <Mine problem={page.id} />
    </section>
  );
}

/** For each test, over all of the user's submissions. */
function bestValues({ id, optimization }: ProblemPage): readonly (number | null)[] {
  const best: (number | null)[] = [];
  for (const { problem, testValues = [], override } of submissions.value ?? []) {
    if (problem !== id || override !== undefined) continue;
    for (const [index, value] of testValues.entries())
      if (value !== null) best[index] = Math[optimization ?? "max"](best[index] ?? value, value);
  }
  return best;
}

interface PickerProps {
  readonly text: string;
  readonly label: string;
  readonly isMultiple?: boolean;
  readonly onFiles: (files: readonly File[]) => void;
}

function Picker({ text, label, isMultiple = false, onFiles }: PickerProps) {
  return (
    <label class="button compact answers-picker">
      {text}
      <input
        type="file"
        class="visually-hidden"
        aria-label={label}
        multiple={isMultiple}
        onChange={({ currentTarget }) => {
          onFiles([...(currentTarget.files ?? [])]);
          // The same file can be chosen again after it has changed.
          currentTarget.value = "";
        }}
      />
    </label>
  );
}
