/** Forms that add a team, edit one, or change several at once. */
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { RosterTeam } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { life } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { PrintCards } from "./cards.tsx";
import { changesIn, DetailFields, TextField } from "./fields.tsx";
import { reloadPeople } from "./state.ts";
import { listTexts } from "./texts.ts";
import { messageOf } from "../../error-text.ts";
import { ErrorMessage } from "../parts.tsx";

/** As in the operation `roster-edit`. */
const REASON_CHARACTERS_MAX = 300;

/** The reason is sent as a private message, which needs a contest that has started. */
function ReasonField() {
  if (life.value === null) return null;
  return (
    <label class="field">
      {listTexts().reason}
      <input class="input" name="reason" autocomplete="off" maxLength={REASON_CHARACTERS_MAX} />
      <small>{listTexts().reasonMore}</small>
    </label>
  );
}

interface FormProps {
  readonly onSave: (changes: ReturnType<typeof changesIn>) => Promise<unknown>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

function Form({ onSave, onClose, children }: FormProps) {
  const fault = useSignal("");
  const isBusy = useSignal(false);
  const save = async (form: HTMLFormElement): Promise<void> => {
    isBusy.value = true;
    try {
      await onSave(changesIn(form));
      await reloadPeople();
      onClose();
    } catch (error) {
      [fault.value, isBusy.value] = [messageOf(error), false];
    }
  };
  return (
    <form
      class="setup-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBusy.value) void save(event.currentTarget);
      }}
    >
      {children}
      <div class="dialog-actions roster-confirm">
        <ErrorMessage text={fault.value} />
        <button type="button" class="button" onClick={onClose}>
          {t().common.cancel}
        </button>
        <button type="submit" class="button primary" aria-busy={isBusy.value}>
          {listTexts().save}
        </button>
      </div>
    </form>
  );
}

interface TeamDialogProps {
  /** Null adds a team. */
  readonly team: RosterTeam | null;
  readonly onClose: () => void;
}

export function TeamDialog({ team: opened, onClose }: TeamDialogProps) {
  const text = listTexts();
  // A reset changes the password, and before the start also the id.
  const current = useSignal(opened);
  const team = current.value;
  const save: FormProps["onSave"] = async (changes) =>
    team === null
      ? await call("roster-add", { name: "", ...changes })
      : await call("roster-edit", { teams: [team.id], ...changes });
  return (
    <Dialog title={team?.name ?? text.add} onClose={onClose}>
      {team !== null && <Login team={team} onReset={(reset) => (current.value = reset)} onClose={onClose} />}
      <Form onSave={save} onClose={onClose}>
        <TextField name="name" value={team?.name ?? ""} />
        {team?.username !== null && (
          <TextField name="username" value={team?.username ?? ""} hint={team === null ? text.optional : undefined} />
        )}
        {team === null && <TextField name="password" value="" hint={text.optional} />}
        <DetailFields of={team === null ? [] : [team]} />
        {team !== null && <ReasonField />}
      </Form>
    </Dialog>
  );
}

interface LoginProps {
  readonly team: RosterTeam;
  readonly onReset: (team: RosterTeam) => void;
  readonly onClose: () => void;
}

function Login({ team, onReset, onClose }: LoginProps) {
  const text = listTexts();
  const confirm = (title: string, more: string) => ({ title: `${title}: ${team.name}`, text: more, yes: title });
  const reset = async (): Promise<void> => onReset((await call("roster-reset", { team: team.id })).team);
  const remove = async (): Promise<void> => await call("roster-remove", { team: team.id }).then(onClose);
  const password = team.password ?? team.guestPassword ?? null;
  return (
    <div class="roster-login">
      {password === null && team.username === null ? (
        <p class="muted">{text.selfRegisteredMore}</p>
      ) : (
        <>
          <p role="status">
            {text.password}: {password === null ? text.notStored : <code>{password}</code>}
          </p>
          <PrintCards only={[{ ...team, username: team.username ?? team.name, password }]} class="compact" />
          <ActionButton class="compact" confirm={confirm(text.reset, text.resetMore)} onAction={reset}>
            {text.reset}
          </ActionButton>
        </>
      )}
      {life.value === null && (
        <ActionButton class="compact" confirm={confirm(text.remove, text.removeMore)} onAction={remove}>
          {text.remove}
        </ActionButton>
      )}
    </div>
  );
}

interface TeamsDialogProps {
  readonly title: string;
  readonly teams: readonly RosterTeam[];
  readonly onClose: () => void;
}

/** Edits a category, an organization, or the selected teams. */
export function TeamsDialog({ title, teams, onClose }: TeamsDialogProps) {
  const ids = teams.map(({ id }) => id);
  return (
    <Dialog title={title} onClose={onClose}>
      <p class="muted">
        {listTexts().teams(teams.length)}. {listTexts().onlyChanged}
      </p>
      <Form onSave={async (changes) => await call("roster-edit", { teams: ids, ...changes })} onClose={onClose}>
        <DetailFields of={teams} isGroup />
        <ReasonField />
      </Form>
    </Dialog>
  );
}
