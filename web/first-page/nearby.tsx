/** The contests on this network. A search is visible to others, so it runs only on request. */
import { useSignal } from "@preact/signals";
import { call, type ReplyOf } from "../node.ts";
import { homeTexts } from "../texts/en/home.ts";
import { text } from "./join.tsx";
import { messageOf } from "../error-text.ts";

export function Nearby() {
  const words = homeTexts();
  const found = useSignal<ReplyOf<"contests">["nearby"] | null>(null);
  const isLooking = useSignal(false);
  const fault = useSignal("");
  const look = async (): Promise<void> => {
    [fault.value, isLooking.value] = ["", true];
    try {
      found.value = (await call("contests", { look: true })).nearby;
    } catch (error) {
      fault.value = messageOf(error);
    }
    isLooking.value = false;
  };
  return (
    <section class="card padded">
      <h2>{words.nearby}</h2>
      <ul class="contests">
        {found.value?.map(({ contest, name, invite }) => (
          <li key={contest}>
            <span>
              <strong>{name}</strong>
              {invite === null && <small class="muted">{words.askForInvite}</small>}
            </span>
            {invite !== null && (
              <button type="button" class="button" onClick={() => (text.value = invite)}>
                {words.joinNow}
              </button>
            )}
          </li>
        ))}
      </ul>
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      <p class="muted" role="status">
        {isLooking.value && <span class="spinner" />}
        {isLooking.value ? ` ${words.looking}` : found.value?.length === 0 && words.noneNearby}
      </p>
      <button type="button" class="button" disabled={isLooking.value} onClick={() => void look()}>
        {words.look}
      </button>
    </section>
  );
}
