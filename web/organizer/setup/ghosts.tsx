/** Gives a draft the ghosts of a real contest, and says which of their problems is which. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import type { GhostsReport } from "../../../src/api/operations/draft.ts";
import { messageOf } from "../../error-text.ts";
import { call } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { ghostsTexts } from "../../texts/en/organizer/ghosts.ts";
import { useResource } from "../../use-resource.ts";
import { Notes } from "../parts.tsx";
import { filesChosen, upload } from "./upload.ts";

export function Ghosts({ setup }: { readonly setup: Setup }) {
  const words = ghostsTexts();
  const reply = useResource("draft-ghosts", {});
  const [isOpen, setOpen] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [fault, setFault] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const basis = JSON.stringify([setup.folder, setup.settings, setup.problems.map(({ id, label }) => [id, label])]);
  useEffect(() => void (reply.isKnown && reply.reload()), [basis]);
  const ghosts = reply.value?.ghosts ?? null;
  const change = (work: () => Promise<unknown>): void => {
    setBusy(true);
    setFault(null);
    void work()
      .then(async () => await reply.reload())
      .catch((error: unknown) => setFault(messageOf(error)))
      .finally(() => setBusy(false));
  };
  const take = (files: FileList | null): void => {
    const chosen = filesChosen(files);
    if (chosen.length > 0)
      change(async () => await call("save-draft-ghosts", { upload: await upload(chosen, ignore) }));
  };
  const shownFault = fault ?? reply.fault;
  return (
    <>
      <button type="button" class="button plain ghosts-button" onClick={() => setOpen(true)}>
        {ghosts === null ? words.add : words.summary(ghosts.teams, ghosts.name)}
      </button>
      {isOpen && (
        <Dialog title={words.title} onClose={() => setOpen(false)}>
          <p>{words.lead}</p>
          {ghosts === null ? (
            <p class="muted">{words.formats}</p>
          ) : (
            <Matches
              ghosts={ghosts}
              onMatch={(problem, label) => change(async () => await call("match-draft-ghosts", { problem, label }))}
            />
          )}
          {shownFault !== null && (
            <p class="message tone-bad" role="alert">
              {shownFault}
            </p>
          )}
          <input
            ref={input}
            type="file"
            hidden
            aria-label={words.choose}
            onChange={({ currentTarget }) => {
              take(currentTarget.files);
              currentTarget.value = "";
            }}
          />
          <div class="dialog-actions">
            {(ghosts !== null || reply.fault !== null) && (
              <button
                type="button"
                class="button"
                onClick={() => change(async () => await call("remove-draft-ghosts", {}))}
              >
                {words.remove}
              </button>
            )}
            <button
              type="button"
              class={ghosts === null ? "button primary" : "button"}
              disabled={isBusy}
              onClick={() => input.current?.click()}
            >
              {isBusy && <span class="spinner" />}
              {ghosts === null ? words.choose : words.replace}
            </button>
            {ghosts !== null && (
              <button type="button" class="button primary" onClick={() => setOpen(false)}>
                {words.done}
              </button>
            )}
          </div>
        </Dialog>
      )}
    </>
  );
}

function ignore(): void {}

interface MatchesProps {
  readonly ghosts: GhostsReport;
  readonly onMatch: (problem: string, label: string | null) => void;
}

function Matches({ ghosts: { name, teams, problems, matches, notes }, onMatch }: MatchesProps) {
  const words = ghostsTexts();
  return (
    <>
      <h3>{words.summary(teams, name)}</h3>
      <table class="ghost-matches">
        <thead>
          <tr>
            <th>{words.own}</th>
            <th>{words.theirs}</th>
          </tr>
        </thead>
        <tbody>
          {matches.map((match) => (
            <tr key={match.id}>
              <td>{`${match.label}. ${match.name}`}</td>
              <td>
                <select
                  class="input"
                  aria-label={`${match.label}: ${words.theirs}`}
                  value={problems[match.index ?? -1]?.label ?? ""}
                  onChange={(event) => onMatch(match.id, event.currentTarget.value || null)}
                >
                  <option value="">{words.none}</option>
                  {problems.map((each) => (
                    <option key={each.label} value={each.label}>
                      {each.name === "" ? each.label : `${each.label}. ${each.name}`}
                    </option>
                  ))}
                </select>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <Notes notes={notes} />
    </>
  );
}
