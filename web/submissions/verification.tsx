/** The result of verifying a verdict in a guest's browser, which does not trust the host. */
import { Icon } from "../parts/icon.tsx";
import { isClass } from "../state/classroom.ts";
import { guest } from "../state/guest.ts";
import { t } from "../texts/index.ts";

export function Verification({ submission }: { readonly submission: string }) {
  const words = t().guest;
  const found = guest.value?.checked.value.get(submission);
  if (isClass.value && found?.fault == null) return null;
  if (found === undefined) return <p class="muted small">{words.checking}</p>;
  const { signed, of, fault } = found;
  // A green tick would look like the verdict.
  return fault === null ? (
    <p class="muted small">{words.checked(signed, of)}</p>
  ) : (
    <p class="message tone-bad" role="alert">
      <Icon name="warning" />
      {words.wrong(fault)}
    </p>
  );
}
