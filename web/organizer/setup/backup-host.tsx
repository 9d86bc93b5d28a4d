/** Lets a judge's machine serve the guests too, so that they can switch to it. */
import { call } from "../../node.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { withoutCommands } from "../../without-commands.ts";
import { ActionButton } from "../action-button.tsx";
import { guests } from "./guest-address.tsx";

export function BackupHost() {
  const text = setupTexts().guests;
  const reply = guests.value;
  if (reply === null) return null;
  const { isOn, fault, addresses } = reply;
  const toggle = async (): Promise<void> => {
    await call("serve-guests", { isOn: !isOn });
    await guests.reload();
  };
  return (
    <section class="card padded backup-host" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p class="muted">{text.backup}</p>
      {fault !== null && <p class="message tone-bad">{text.failed(withoutCommands(fault))}</p>}
      {isOn && <p>{addresses[0]?.split("/#")[0]}</p>}
      <ActionButton onAction={toggle}>{isOn ? text.close : text.open}</ActionButton>
    </section>
  );
}
