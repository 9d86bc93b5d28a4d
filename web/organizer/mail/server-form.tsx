/** The form for the SMTP server. Saving sends a test message. The page never gets the password back. */
import { useState } from "preact/hooks";
import { DEFAULT_PER_MINUTE, type MailServerView } from "../../../src/api/views/index.ts";
import { messageOf } from "../../error-text.ts";
import { call } from "../../node.ts";
import { mailTexts } from "../../texts/en/organizer/mail.ts";
import { ActionButton } from "../action-button.tsx";
import { ErrorMessage } from "../parts.tsx";
import { mailReply } from "./state.ts";

type Fields = Readonly<Partial<Record<keyof MailServerView | "password" | "testTo", string>>>;

export function ServerForm({ saved }: { readonly saved: MailServerView | null }) {
  const words = mailTexts().server;
  const [edits, setEdits] = useState<Fields>({});
  const [outcome, setOutcome] = useState<{ readonly testedWith?: string; readonly fault?: string }>({});
  const values: Fields = { ...saved, perMinute: saved?.perMinute.toString() ?? "", ...edits };

  const field = (name: keyof Fields, attributes: object = {}) => (
    <label class="field">
      {words[name]}
      <input
        class="input"
        autocomplete="off"
        spellcheck={false}
        value={values[name] ?? ""}
        onInput={({ currentTarget: { value } }) => setEdits((before) => ({ ...before, [name]: value }))}
        {...attributes}
      />
    </label>
  );

  const save = async (): Promise<void> => {
    const { server = "", from = "", username = "", password, perMinute, testTo = "" } = values;
    const optional = { ...(password && { password }), ...(perMinute && { perMinute: Number(perMinute) }) };
    setOutcome({});
    try {
      const reply = await call("mail-setup", { server, from, username, testTo, ...optional });
      mailReply.update(() => reply);
      setEdits({});
      setOutcome({ testedWith: reply.testedWith });
    } catch (error) {
      // A toast would be gone before she has compared the server's reply with her provider's instructions.
      setOutcome({ fault: messageOf(error) });
    }
  };
  const turnOff = async (): Promise<void> => {
    const reply = await call("mail-off", {});
    mailReply.update(() => reply);
    setOutcome({});
  };

  return (
    <section class="card padded dashboard-form" aria-label={words.title}>
      <h2>{words.title}</h2>
      <p class="muted">{words.more}</p>
      {field("server", { placeholder: "smtp.example.org:587" })}
      {field("from", { type: "email" })}
      {field("username")}
      {field("password", {
        type: "password",
        autocomplete: "new-password",
        placeholder: saved?.username ? words.unchanged : "",
      })}
      {field("perMinute", { type: "number", min: 1, placeholder: DEFAULT_PER_MINUTE })}
      {field("testTo", { type: "email", placeholder: values.from })}
      <ErrorMessage text={outcome.fault ?? ""} />
      {outcome.testedWith !== undefined && (
        <p class="message tone-good" role="status">
          {words.tested(outcome.testedWith)}
        </p>
      )}
      <div class="setup-buttons">
        <ActionButton disabled={!values.server || !values.from} onAction={save}>
          {words.save}
        </ActionButton>
        {saved !== null && <ActionButton onAction={turnOff}>{words.turnOff}</ActionButton>}
      </div>
    </section>
  );
}
