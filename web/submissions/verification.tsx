/** The result of verifying a verdict in a guest's browser, which does not trust the host. */
import { Icon } from "../parts/icon.tsx";
import { guest } from "../state/guest.ts";
import { t } from "../texts/index.ts";

export function Verification({ submission }: { readonly submission: string }) {
  const words = t().guest;
  const found = guest.value?.checked.value.get(submission);
  if (found === undefined) return <p class="message tone-pending">{words.checking}</p>;
  const { signed, of, fault } = found;
  return fault === null ? (
    <p class="message tone-good">
      <Icon name="check" />
      {words.checked(signed, of)}
    </p>
  ) : (
    <p class="message tone-bad" role="alert">
      <Icon name="warning" />
      {words.wrong(fault)}
    </p>
  );
}
