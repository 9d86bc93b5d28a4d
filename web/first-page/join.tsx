/** Joining with an invite: pasted, from a file, or from a picture of its QR code. */
import { signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { urlAt } from "../base.ts";
import { call, type ReplyOf } from "../node.ts";
import { Icon } from "../parts/icon.tsx";
import { stored } from "../state/settings.ts";
import { homeTexts } from "../texts/en/home.ts";
import { messageOf } from "../error-text.ts";

/** An invite has a few hundred characters, but the file may be a whole email. */
const FILE_BYTES_MAX = 64 * 1024;
const PICTURE_BYTES_MAX = 30 * 1024 * 1024;
const INVITE = /dikast:\/\/[^\s"'<>]+/;
const TYPING_MS = 250;
const NAME_CHARACTERS_MAX = 64;

export const name = stored("name", "", (value) => typeof value === "string");

/** The content of the invite field. The lists of contests can fill it in. */
export const text = signal(new URLSearchParams(location.search).get("invite") ?? "");

/** Joins with the form's invite and name, and goes to the contest's page. */
export async function joinAndOpen(ownName = name.peek()): Promise<void> {
  const { path } = await call("join", { text: text.peek().trim(), name: ownName.trim() });
  if (path !== undefined) location.assign(urlAt(path));
}

export function Join() {
  const words = homeTexts();
  const invite = useSignal<ReplyOf<"invite"> | null>(null);
  const fault = useSignal("");
  const isBusy = useSignal(false);
  const input = useRef<HTMLInputElement>(null);

  useEffect(() => {
    const wanted = text.value.trim();
    invite.value = null;
    fault.value = "";
    if (wanted === "") return;
    const timer = setTimeout(() => {
      call("invite", { text: wanted }).then(
        (reply) => {
          if (text.peek().trim() === wanted) invite.value = reply;
        },
        (error: unknown) => {
          if (text.peek().trim() === wanted) fault.value = messageOf(error);
        },
      );
    }, TYPING_MS);
    return () => clearTimeout(timer);
  }, [text.value]);

  const take = async (file: File | null | undefined): Promise<void> => {
    if (file == null) return;
    isBusy.value = true;
    const found = await inviteIn(file);
    isBusy.value = false;
    if (found === null) {
      text.value = "";
      fault.value = file.type.startsWith("image/") ? words.noCode : words.noInvite;
    } else text.value = found;
  };

  const join = async (): Promise<void> => {
    if (invite.value === null) return;
    isBusy.value = true;
    fault.value = "";
    try {
      await joinAndOpen(invite.value.isForStandby === true ? words.standbyName : undefined);
    } catch (error) {
      isBusy.value = false;
      fault.value = messageOf(error);
    }
  };

  const needsName = invite.value?.needsName === true;
  return (
    <form
      class="card padded join"
      onSubmit={(event) => {
        event.preventDefault();
        void join();
      }}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void take(event.dataTransfer?.files[0]);
      }}
      onPaste={(event) => {
        const file = event.clipboardData?.files[0];
        if (file === undefined) return;
        event.preventDefault();
        void take(file);
      }}
    >
      <h2>{words.join}</h2>
      <label class="field">
        {words.invite}
        <textarea
          class="input"
          rows={3}
          spellcheck={false}
          placeholder="dikast://…"
          value={text.value}
          onInput={(event) => (text.value = event.currentTarget.value)}
        />
      </label>
      <p class="from-file">
        <button type="button" class="button" onClick={() => input.current?.click()} disabled={isBusy.value}>
          <Icon name="file" />
          {words.openFile}
        </button>
        <span class="muted small">{words.openFileMore}</span>
        <input
          ref={input}
          type="file"
          hidden
          aria-label={words.openFile}
          onChange={(event) => {
            void take(event.currentTarget.files?.[0]);
            event.currentTarget.value = "";
          }}
        />
      </p>
      {invite.value !== null && <p class="message tone-good">{words.goodInvite(invite.value.contest.slice(0, 8))}</p>}
      {invite.value?.isForStandby === true && <p>{words.forStandby}</p>}
      {needsName && (
        <label class="field">
          {words.name}
          <input
            class="input"
            required
            autocomplete="nickname"
            maxLength={NAME_CHARACTERS_MAX}
            value={name.value}
            onInput={(event) => (name.value = event.currentTarget.value)}
          />
        </label>
      )}
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      <button
        type="submit"
        class="button primary"
        disabled={invite.value === null || isBusy.value || (needsName && name.value.trim() === "")}
      >
        {isBusy.value && invite.value !== null ? words.joining : words.joinNow}
      </button>
    </form>
  );
}

async function inviteIn(file: File): Promise<string | null> {
  if (file.type.startsWith("image/") && file.size <= PICTURE_BYTES_MAX) {
    const { textInPicture } = await import("./picture.ts");
    return (await textInPicture(file))?.trim() ?? null;
  }
  const text = await file.slice(0, FILE_BYTES_MAX).text();
  return INVITE.exec(text)?.[0] ?? null;
}
