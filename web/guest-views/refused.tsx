/** Shown instead of the contest if it limits its logins, and this device may not use its login. */
import { useEffect } from "preact/hooks";
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { LoginRefusal } from "../../src/api/views/index.ts";
import { urlAt } from "../base.ts";
import { onEvent } from "../events.ts";
import { Mark } from "../parts/icon.tsx";
import { loginTexts } from "../texts/en/login.ts";

export function Refused({ contest, refusal }: { readonly contest: string | null; readonly refusal: LoginRefusal }) {
  const words = loginTexts().refused;
  // Only the tab that holds the event stream finds out for itself that it has been let in.
  useEffect(() => onEvent(({ type }) => void (type === "hello" && location.reload())), []);
  return (
    <div class="sheet entrance">
      <header>
        <Mark />
        <h1>{contest}</h1>
      </header>
      <p class="message tone-slow" role="alert">
        {words[refusal.reason]}
      </p>
      {refusal.reason === "exam" && (
        <a
          class="button primary"
          href={refusal.exam === undefined ? urlAt() : urlAt(contestPath(refusal.exam))}
          data-leaves
        >
          {words.toExam}
        </a>
      )}
      {["device", "address", "proxy"].includes(refusal.reason) && (
        <p class="card padded">
          {words.ask} <strong>{refusal.device}</strong> ({refusal.address})
        </p>
      )}
    </div>
  );
}
