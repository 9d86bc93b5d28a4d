/** Takes a contest over with its recovery key. */
import { useSignal } from "@preact/signals";
import { call, NodeError } from "../node.ts";
import { standbyTexts } from "../texts/en/organizer/standbys.ts";
import { openContest } from "./contests.tsx";
import { messageOf } from "../error-text.ts";

export function Recover() {
  const words = standbyTexts();
  const isBusy = useSignal(false);
  const fault = useSignal("");
  const isSageAlive = useSignal(false);
  const recover = async (form: FormData): Promise<void> => {
    [isBusy.value, fault.value] = [true, ""];
    try {
      const { contest } = await call("recover", {
        key: form.get("key") as string,
        from: form.get("from") as string,
        force: isSageAlive.value,
      });
      await openContest(contest);
    } catch (error) {
      isSageAlive.value = error instanceof NodeError && error.code === "DIKAST_SAGE_ALIVE";
      [isBusy.value, fault.value] = [false, isSageAlive.value ? words.sageAlive : messageOf(error)];
    }
  };
  return (
    <details class="card padded">
      <summary>{words.recover}</summary>
      <form
        class="recover"
        onInput={() => (isSageAlive.value = false)}
        onSubmit={(event) => {
          event.preventDefault();
          void recover(new FormData(event.currentTarget));
        }}
      >
        <p class="muted">{words.recoverMore}</p>
        <label class="field">
          {words.key}
          <input class="input" name="key" required autocomplete="off" spellcheck={false} />
        </label>
        <label class="field">
          {words.from}
          <input class="input" name="from" required placeholder="192.0.2.7:9000" spellcheck={false} />
        </label>
        {fault.value !== "" && (
          <p class="message tone-bad" role="alert">
            {fault.value}
          </p>
        )}
        <button type="submit" class="button" disabled={isBusy.value}>
          {isBusy.value ? words.takingOver : words[isSageAlive.value ? "takeOverAnyway" : "takeOver"]}
        </button>
      </form>
    </details>
  );
}
