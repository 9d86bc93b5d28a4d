/** The contests of a directory. The node downloads the file and verifies each entry. */
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call, type ReplyOf } from "../node.ts";
import { duration } from "../parts/time.tsx";
import { stored } from "../state/settings.ts";
import { homeTexts } from "../texts/en/home.ts";
import { locale } from "../texts/index.ts";
import { joinAndOpen, name, text } from "./join.tsx";
import { messageOf } from "../error-text.ts";

const url = stored("directory", "", (value) => typeof value === "string");

/** `onFound` is called when the directory lists contests. */
export function Directory({ onFound }: { readonly onFound?: () => void }) {
  const words = homeTexts();
  const listing = useSignal<ReplyOf<"directory"> | null>(null);
  const fault = useSignal("");
  const isBusy = useSignal(false);
  const attempt = async (work: () => Promise<unknown>): Promise<void> => {
    fault.value = "";
    isBusy.value = true;
    await work().catch((error: unknown) => (fault.value = messageOf(error)));
    isBusy.value = false;
  };
  const load = async (): Promise<void> => {
    listing.value = null;
    listing.value = await call("directory", { url: url.peek().trim() });
    if (listing.value.contests.length > 0) onFound?.();
  };
  useEffect(() => void attempt(load), []);
  const { contests = [], invalid = 0, url: shown = "" } = listing.value ?? {};
  return (
    <section class="card padded directory" aria-label={words.directory}>
      <h2>{words.directory}</h2>
      <ul class="contests">
        {contests.map(({ contest, name: title, start, durationMs, rules, invite }) => (
          <li key={contest}>
            <span>
              <strong>{title}</strong>
              <small class="muted">
                {start === null ? words.noStart : dateOf(start)} · {duration(durationMs, true)} · {rules.toUpperCase()}
              </small>
            </span>
            <button
              type="button"
              class="button"
              disabled={isBusy.value}
              onClick={() => void attempt(() => join(invite))}
            >
              {name.value.trim() === "" ? words.joinNow : words.joinAs(name.value.trim())}
            </button>
          </li>
        ))}
      </ul>
      {shown !== "" && contests.length === 0 && <p class="muted">{words.directoryEmpty}</p>}
      {invalid > 0 && <p class="message tone-slow">{words.directoryInvalid(invalid)}</p>}
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(load);
        }}
      >
        <input
          class="input"
          type="url"
          aria-label={words.directoryUrl}
          placeholder={shown || "https://example.org/contests.json"}
          value={url.value}
          onInput={(event) => (url.value = event.currentTarget.value)}
        />
        <button type="submit" class="button" disabled={isBusy.value}>
          {words.directoryLoad}
        </button>
      </form>
    </section>
  );
}

function dateOf(start: string): string {
  return new Date(start).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" });
}

async function join(invite: string): Promise<void> {
  // Without a name, the invite goes into the form, which asks for one.
  text.value = invite;
  if (name.peek().trim() === "") document.querySelector(".join")?.scrollIntoView({ block: "nearest" });
  else await joinAndOpen();
}
