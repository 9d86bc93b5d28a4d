/** Copies a contest for the next occasion. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { status } from "../../state/contest.ts";
import { CombineStandings } from "./combine.tsx";
import { nextTexts } from "../../texts/en/organizer/next.ts";
import { FormButton } from "../jury/form-dialog.tsx";
import { go } from "../../router.ts";

interface CopyProps {
  /** The name of the contest that is copied. */
  readonly original: string;
  readonly label: ComponentChildren;
  readonly class?: string;
  readonly onCopy: (request: { readonly name: string; readonly keepsProblems: boolean }) => Promise<void>;
}

/** `Week 3` becomes `Week 4`. */
function nextName(name: string): string {
  const [, before, number] = /^(.*\D)(\d{1,4})$/.exec(name) ?? [];
  return before === undefined ? `${name} 2` : `${before}${Number(number) + 1}`;
}

function Copy({ original, onCopy, ...button }: CopyProps) {
  const text = nextTexts();
  return (
    <FormButton
      {...button}
      title={text.copyTitle(original)}
      submit={text.copy}
      onSubmit={async (field) => await onCopy({ name: field("name"), keepsProblems: field("keep") !== "" })}
    >
      <p class="muted">{text.nextMore}</p>
      <label class="field">
        {text.copyName}
        <input class="input" name="name" required maxLength={200} defaultValue={nextName(original)} />
      </label>
      <label class="setup-inline">
        <input type="checkbox" name="keep" />
        {text.keep}
      </label>
    </FormButton>
  );
}

/** On the home page, where the copy opens at once. */
export function CopyFolder({ name, folder }: { readonly name: string; readonly folder: string }) {
  const label = (
    <>
      {nextTexts().copy}
      <span class="visually-hidden"> {name}</span>
    </>
  );
  return (
    <Copy
      class="plain"
      original={name}
      label={label}
      onCopy={async (request) => await call("copy-contest", { folder, ...request }).then(() => go("/make"))}
    />
  );
}

/** The end of the Results page. */
export function NextContest() {
  const text = nextTexts();
  const [isCopied, setCopied] = useState(false);
  return (
    <section class="card padded setup setup-section" aria-label={text.next}>
      <h2>{text.next}</h2>
      <p class="muted">{text.nextMore}</p>
      <div class="setup-buttons">
        <Copy
          original={status.value?.name ?? ""}
          label={text.copyThis}
          onCopy={async (request) => await call("copy-hosted", request).then(() => setCopied(true))}
        />
      </div>
      {isCopied && (
        <p class="message tone-good" role="status">
          {text.copied}
        </p>
      )}
      <CombineStandings />
    </section>
  );
}
