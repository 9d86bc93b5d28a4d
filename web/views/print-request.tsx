/** A contestant's form for printing a submission or a text, and the state of earlier requests. */
import { computed } from "@preact/signals";
import { useState } from "preact/hooks";
import { decodePrintRequest, PRINTED_CHARACTERS_MAX } from "../../protocol/contest/index.ts";
import { call } from "../node.ts";
import { announce, toast } from "../parts/announce.tsx";
import { ContestTime, duration } from "../parts/time.tsx";
import { clarifications, hello, labelOf, submissions, timeOf } from "../state/contest.ts";
import { contestTimeOf } from "../state/time.ts";
import { printingTexts } from "../texts/en/printing.ts";

/** Newest first. */
const requests = computed(() =>
  (clarifications.value?.questions ?? [])
    .flatMap(({ id, asker, at, text, answers }) => {
      const request = text === null || asker !== hello.value?.node ? undefined : decodePrintRequest(text);
      return request === undefined ? [] : [{ id, at, title: request.title, isPrinted: answers.length > 0 }];
    })
    .toSorted((a, b) => b.at - a.at),
);

const TEXT = "text";

export function PrintRequest() {
  const words = printingTexts();
  const [what, setWhat] = useState(TEXT);
  const [text, setText] = useState("");
  const [isBusy, setBusy] = useState(false);
  // A `maxLength` would cut pasted text without a word.
  const isTooLong = what === TEXT && text.length > PRINTED_CHARACTERS_MAX;
  const send = async (): Promise<void> => {
    setBusy(true);
    try {
      const submission = submissions.value?.find((each) => each.submission === what);
      await call(
        "print",
        submission === undefined
          ? { title: text.trim().split("\n")[0]?.slice(0, 60) ?? "", text }
          : { title: nameOf(submission), submission: submission.submission },
      );
      setText("");
      announce(words.sent);
      toast(words.sent, { tone: "good" });
    } catch (error) {
      toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
    } finally {
      setBusy(false);
    }
  };
  return (
    <details class="card ask">
      <summary>
        <h2>{words.title}</h2>
      </summary>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void send();
        }}
      >
        <label class="field">
          {words.what}
          <select class="input" value={what} onChange={(event) => setWhat(event.currentTarget.value)}>
            <option value={TEXT}>{words.text}</option>
            {submissions.value?.map((each) => (
              <option key={each.submission} value={each.submission}>
                {nameOf(each)}
              </option>
            ))}
          </select>
        </label>
        {what === TEXT && (
          <textarea
            class="input"
            aria-label={words.text}
            aria-invalid={isTooLong}
            value={text}
            onInput={(event) => setText(event.currentTarget.value)}
          />
        )}
        {isTooLong && (
          <p class="message tone-bad" role="alert">
            {words.tooLong(text.length, PRINTED_CHARACTERS_MAX)}
          </p>
        )}
        <p class="muted small">{words.more}</p>
        <button type="submit" class="button" disabled={isBusy || isTooLong || (what === TEXT && text.trim() === "")}>
          {words.send}
        </button>
        {requests.value.length > 0 && (
          <ul class="print-requests">
            {requests.value.map(({ id, at, title, isPrinted }) => (
              <li key={id}>
                <span class={`verdict tone-${isPrinted ? "good" : "pending"}`}>
                  {isPrinted ? words.printed : words.waiting}
                </span>{" "}
                {title} <ContestTime at={at} />
              </li>
            ))}
          </ul>
        )}
      </form>
    </details>
  );
}

type Own = NonNullable<typeof submissions.value>[number];

function nameOf(submission: Own): string {
  return printingTexts().submission(
    labelOf(submission.problem),
    duration(contestTimeOf(timeOf(submission)) ?? 0, true),
  );
}
