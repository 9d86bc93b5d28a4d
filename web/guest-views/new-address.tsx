/** Lets a guest whose hosts are all gone continue at a replacement, which the page cannot find on its own. */
import { useState } from "preact/hooks";
import { logFailure } from "../../system/errors/index.ts";
import type { Guest } from "../../src/guest-client/index.ts";
import { loginTexts } from "../texts/en/login.ts";
import { ContinueAt, isPrivate, mayBeBlocked } from "./blocked-hosts.tsx";
import { move } from "./failover.ts";

export function NewAddress({ guest }: { readonly guest: Guest }) {
  const words = loginTexts().newAddress;
  const [state, setState] = useState<"closed" | "open" | "connecting" | "failed">("closed");
  const [typed, setTyped] = useState("");
  const [blocked, setBlocked] = useState<string | null>(null);
  const connect = async (): Promise<void> => {
    setState("connecting");
    setBlocked(null);
    const address = hostIn(typed);
    // Navigating takes the guest's key along, so a typing error must not lead to a stranger's site.
    if (isPrivate(address) && mayBeBlocked([address])) setBlocked(address);
    await move(await guest.switchHost(address));
  };
  if (state === "closed")
    return (
      <button type="button" class="button compact" onClick={() => setState("open")}>
        {words.open}
      </button>
    );
  return (
    <form
      class="new-address"
      onSubmit={(event) => {
        event.preventDefault();
        connect().catch((error: unknown) => {
          logFailure("connect to the new address")(error);
          setState("failed");
        });
      }}
    >
      <label for="new-address">{words.label}</label>
      <input
        id="new-address"
        class="input"
        inputMode="url"
        required
        ref={focus}
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
      <button type="submit" class="button compact" disabled={state === "connecting"}>
        {words.connect}
      </button>
      {state === "failed" && <strong role="alert">{words.failed}</strong>}
      {state === "failed" && blocked !== null && <ContinueAt host={{ name: "", addresses: [blocked] }} />}
    </form>
  );
}

function focus(input: HTMLInputElement | null): void {
  input?.focus();
}

/** Accepts a bare address, or a link to a contest's page there. @throws TypeError */
function hostIn(typed: string): string {
  const text = typed.trim();
  const { origin, pathname } = new URL(/^https?:\/\//i.test(text) ? text : `${location.protocol}//${text}`);
  return origin + pathname.replace(/\/(c\/.*)?$/, "");
}
