/** Posts the contest to a forum. */
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { resource } from "../../resource.ts";
import { roundTexts } from "../../texts/en/organizer/round.ts";
import { ActionButton } from "../action-button.tsx";

type Posting = Readonly<Record<"url" | "organizer" | "description", string>>;

const forum = resource("forum", {});

export function ForumPosting() {
  const words = roundTexts().forum;
  const [typed, setTyped] = useState<Partial<Posting>>({});
  const saved = forum.value;
  if (saved === null) return null;
  const field = (name: keyof Posting) => ({
    class: "input",
    value: typed[name] ?? saved[name],
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      setTyped((before) => ({ ...before, [name]: currentTarget.value })),
  });
  const post = async (changes: Partial<Posting>): Promise<void> => {
    const reply = await call("post-to-forum", changes);
    forum.update(() => reply);
    setTyped({});
  };
  const isPosted = saved.url !== "";
  return (
    <section class="card padded dashboard-form" aria-label={words.title}>
      <h2>{words.title}</h2>
      <p class="muted">{words.more}</p>
      <label class="field">
        {words.url}
        <input type="url" placeholder="https://forum.example.org" {...field("url")} />
      </label>
      <label class="field">
        {words.organizer}
        <input {...field("organizer")} />
      </label>
      <label class="field">
        {words.description}
        <textarea rows={3} {...field("description")} />
      </label>
      {isPosted && (
        <p class={`message tone-${saved.fault === null ? "good" : "slow"}`} role="status">
          <span>
            {saved.fault === null ? words.posted : words.failed(saved.fault)}{" "}
            <a href={saved.url} target="_blank" rel="noreferrer">
              {words.open}
            </a>
          </span>
        </p>
      )}
      <div class="setup-buttons">
        <ActionButton disabled={(typed.url ?? saved.url).trim() === ""} onAction={async () => await post(typed)}>
          {isPosted ? words.update : words.post}
        </ActionButton>
        {isPosted && <ActionButton onAction={async () => await post({ url: "" })}>{words.stop}</ActionButton>}
      </div>
    </section>
  );
}
