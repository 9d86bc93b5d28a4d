/** `/people/mail`: the mail server, and the messages to the contestants. */
import type { MailingView } from "../../../src/api/views/index.ts";
import { call } from "../../node.ts";
import { Placeholder } from "../../parts/lazy.tsx";
import { usePolled } from "../../parts/polled.ts";
import { mailTexts } from "../../texts/en/organizer/mail.ts";
import { ActionButton } from "../action-button.tsx";
import { MailItems } from "../end/open-items.tsx";
import { Compose } from "./compose.tsx";
import { ServerForm } from "./server-form.tsx";
import { mailReply } from "./state.ts";

const POLL_MS = 2_000;

export function Mail() {
  const status = usePolled(mailReply, POLL_MS);
  const words = mailTexts().mailings;
  if (status === null)
    return mailReply.fault === null ? <Placeholder /> : <p class="message tone-bad">{mailReply.fault}</p>;
  return (
    <div class="mail-cards">
      <MailItems />
      {status.server !== null && <Compose />}
      {status.mailings.length > 0 && (
        <section class="card padded dashboard-form" aria-label={words.title}>
          <h2>{words.title}</h2>
          {status.mailings.map((mailing) => (
            <MailingRow key={mailing.id} mailing={mailing} />
          ))}
        </section>
      )}
      <ServerForm saved={status.server} />
    </div>
  );
}

function MailingRow({ mailing }: { readonly mailing: MailingView }) {
  const { mailings: words, kinds } = mailTexts();
  const { id, kind, subject, sent, recipients, deferred, failed, state } = mailing;
  const facts = [
    words.sent(sent, recipients),
    deferred > 0 && words.deferred(deferred),
    failed > 0 && words.failed(failed),
    words.states[state],
  ];
  const stop = async (): Promise<void> => {
    const reply = await call("mail-cancel", { id });
    mailReply.update(() => reply);
  };
  return (
    <p>
      <strong>
        <bdi>{subject || kinds[kind]}</bdi>
      </strong>
      : {facts.filter(Boolean).join(", ")}{" "}
      {(state === "sending" || state === "held") && (
        <ActionButton class="compact" onAction={stop}>
          {words.stop}
        </ActionButton>
      )}
    </p>
  );
}
