/** Says what an outage has cost and who is not accounted for, with the teacher's answers. */
import { computed } from "@preact/signals";
import { useRef } from "preact/hooks";
import { formatDuration } from "../../../protocol/model/format.ts";
import { WORK_FILE_CHARACTERS_MAX } from "../../../protocol/model/work-file.ts";
import type { OutageAnswer, OutageReport } from "../../../src/classroom/rules/outages/index.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { usePolled } from "../../parts/polled.ts";
import { wallTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { life, status } from "../../state/contest.ts";
import { rescueTexts } from "../../texts/en/organizer/rescue.ts";
import { ActionButton } from "../action-button.tsx";

const reply = resource("grade-caveats", {});

/** Null until loaded. */
export const gradeCaveats = computed(() => (life.value === null ? null : reply.value));

/** Renders nothing unless an outage is open, or marks are older than the tests. */
export function GradeCaveats() {
  usePolled(reply);
  const { outage = null, holdsFinalTests = false, outdatedMarks = 0 } = gradeCaveats.value ?? {};
  return (
    <>
      {outage !== null && <OutageNotice report={outage} holdsFinalTests={holdsFinalTests} />}
      {outdatedMarks > 0 && (
        <a class="message tone-slow" href="/results">
          {rescueTexts().outdatedMarks(outdatedMarks)}
        </a>
      )}
    </>
  );
}

function OutageNotice({
  report,
  holdsFinalTests,
}: {
  readonly report: OutageReport;
  readonly holdsFinalTests: boolean;
}) {
  const words = rescueTexts();
  const { teams, outages } = report;
  const losers = teams.filter(({ lostMs }) => lostMs > 0);
  const lostMs = losers.reduce((most, each) => Math.max(most, each.lostMs), 0);
  const absent = Object.entries(words.absences)
    .map(([kind, lead]) => ({ lead, names: teams.filter(({ absence }) => absence === kind).map(({ name }) => name) }))
    .filter(({ names }) => names.length > 0);
  const mayHoldWork = teams.some(({ absence }) => absence === "not-back" || absence === "other-device");
  return (
    <section class="message tone-bad outage" role="alert">
      <p>
        <strong>{describeOutages(outages)}</strong>{" "}
        {losers.length > 0 && words.lost(losers.length, formatDuration(lostMs))}
        {outages.every(({ answer }) => answer === "give-back") && words.givenBack}
      </p>
      {absent.map(({ lead, names }) => (
        <p key={lead}>
          {lead} <strong>{names.join(", ")}</strong>
        </p>
      ))}
      {absent.length === 0 && <p>{words.allBack}</p>}
      {mayHoldWork && <p>{words.howToRescue}</p>}
      {holdsFinalTests && (status.value?.secrecy?.pretests.length ?? 0) > 0 && <p>{words.held}</p>}
      <div class="setup-buttons">
        {losers.length > 0 && status.value?.final !== true && (
          <Answer answer="give-back" label={words.giveBack} text={words.giveBackMore} />
        )}
        <Answer answer="accept" label={words.accept} text={words.acceptMore} />
        {mayHoldWork && <ImportWork />}
      </div>
    </section>
  );
}

function describeOutages(outages: OutageReport["outages"]): string {
  const words = rescueTexts();
  const length = formatDuration(outages.reduce((sum, { from, until }) => sum + until - from, 0));
  const { from = 0, until = 0 } = outages.at(-1) ?? {};
  if (outages.length === 1) return words.off(length, wallTime(from), wallTime(until));
  return words.offOften(outages.length, length, wallTime(until));
}

function Answer({
  answer,
  label,
  text,
}: {
  readonly answer: OutageAnswer;
  readonly label: string;
  readonly text: string;
}) {
  const give = async (): Promise<void> => {
    await call("answer-outage", { answer });
    await reply.reload();
  };
  return (
    <ActionButton
      class={answer === "give-back" ? "primary" : ""}
      confirm={{ title: label, text, yes: label }}
      onAction={give}
    >
      {label}
    </ActionButton>
  );
}

/** Takes the files that pupils' pages have saved. A pupil can also be cut off while the host runs. */
export function ImportWork({ class: kind = "" }: { readonly class?: string }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={`button ${kind}`} onClick={() => input.current?.click()}>
        {rescueTexts().importWork}
      </button>
      <input ref={input} type="file" multiple hidden onChange={(event) => void importChosen(event.currentTarget)} />
    </>
  );
}

async function importChosen(input: HTMLInputElement): Promise<void> {
  for (const file of input.files ?? []) await importFile(file);
  input.value = "";
  await reply.reload();
}

async function importFile(file: File): Promise<void> {
  const words = rescueTexts();
  const fail = (reason: string): void => toast(words.notImported(file.name, reason), { tone: "bad" });
  if (file.size > WORK_FILE_CHARACTERS_MAX) return fail(words.tooLarge);
  try {
    const { names, submissions, drafts, refusals } = await call("import-work", { file: await file.text() });
    toast(words.imported(names.join(", ") || file.name, submissions, drafts), { tone: "good" });
    for (const reason of refusals) fail(reason);
  } catch (error) {
    fail((error as Error).message);
  }
}
