/** Copies a contest for the next occasion. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { nextName } from "../../../protocol/model/next-name.ts";
import { call, callHome } from "../../node.ts";
import { status } from "../../state/contest.ts";
import { CombineStandings } from "./combine.tsx";
import { nextTexts } from "../../texts/en/organizer/next.ts";
import { FormButton } from "../jury/form-dialog.tsx";
import { useFinishedRound } from "./next-round.tsx";
import { go } from "../../router.ts";

interface CopyProps {
  /** The name of the contest that is copied. */
  readonly original: string;
  readonly label: ComponentChildren;
  readonly class?: string;
  /** The id of a finished round, whose copy can be its next round. */
  readonly round?: string | undefined;
  readonly onCopy: (
    request: { readonly name: string; readonly keepsProblems: boolean },
    round?: string,
  ) => Promise<void>;
}

function Copy({ original, round, onCopy, ...button }: CopyProps) {
  const text = nextTexts();
  return (
    <FormButton
      {...button}
      title={text.copyTitle(original)}
      submit={text.copy}
      onSubmit={async (field) =>
        await onCopy(
          { name: field("name"), keepsProblems: field("keep") !== "" },
          field("people") === "" ? undefined : round,
        )
      }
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
      {round !== undefined && (
        <label class="setup-inline">
          <input type="checkbox" name="people" defaultChecked />
          {text.keepPeople}
        </label>
      )}
    </FormButton>
  );
}

interface CopyFolderProps extends Pick<CopyProps, "round"> {
  readonly name: string;
  readonly folder: string;
}

/** On the home page, where the copy opens at once. */
export function CopyFolder({ name, folder, round }: CopyFolderProps) {
  const copy: CopyProps["onCopy"] = async (request, contest) => {
    if (contest === undefined) await call("copy-contest", { folder, ...request });
    else await call("make", { folder: (await call("next-round", { contest, ...request })).folder });
    go("/make");
  };
  const label = (
    <>
      {nextTexts().copy}
      <span class="visually-hidden"> {name}</span>
    </>
  );
  return <Copy class="plain" original={name} label={label} round={round} onCopy={copy} />;
}

/** The end of the Results page. */
export function NextContest() {
  const text = nextTexts();
  const [isCopied, setCopied] = useState(false);
  const round = useFinishedRound();
  const copy: CopyProps["onCopy"] = async (request, contest) => {
    await (contest === undefined ? call("copy-hosted", request) : callHome("next-round", { contest, ...request }));
    setCopied(true);
  };
  return (
    <section class="card padded setup setup-section" aria-label={text.next}>
      <h2>{text.next}</h2>
      <p class="muted">{text.nextMore}</p>
      <div class="setup-buttons">
        <Copy original={status.value?.name ?? ""} label={text.copyThis} round={round} onCopy={copy} />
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
