/** The two ways to reach contestants from a machine that no one can reach: a second machine, or a tunnel. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { STANDBY_PORT, tunnelAddressIn, tunnelsTo } from "../../../src/api/views/index.ts";
import { call } from "../../node.ts";
import { linkTexts } from "../../texts/en/organizer/link.ts";
import { ActionButton } from "../action-button.tsx";
import { withToast } from "./state.ts";
import { LineForm } from "./line-form.tsx";
import { CopyField } from "../parts.tsx";

interface WaysProps {
  readonly target: string;
  /** The address that is in use. */
  readonly given: string | null;
  readonly onAddress: (address: string | null) => Promise<void>;
}

export function WaysIn({ target, given, onAddress }: WaysProps): JSX.Element {
  const { status, tunnel } = linkTexts();
  return (
    <>
      <SecondMachine />
      <details open={given !== null}>
        <summary>{tunnel.title}</summary>
        <p>{tunnel.lead}</p>
        {tunnelsTo(target, status).map(({ name, command, terms }) => (
          <div key={name}>
            <CopyField text={command} label={name} />
            <small class="muted">{terms}</small>
          </div>
        ))}
        <LineForm words={tunnel} onSubmit={async (typed) => await onAddress(tunnelAddressIn(typed))} />
        {given !== null && (
          <ActionButton class="plain compact" onAction={async () => await onAddress(null)}>
            {tunnel.remove}
          </ActionButton>
        )}
      </details>
    </>
  );
}

function SecondMachine(): JSX.Element {
  const { machine } = linkTexts();
  const [invite, setInvite] = useState<string | null>(null);
  const [isConnected, setConnected] = useState(false);
  // The invite gives the contest away, so it is made only for someone who asks.
  const load = async (): Promise<void> => setInvite((await call("standby-invite", {})).invite);
  const connect = async (typed: string): Promise<void> => {
    await call("connect", { address: typed.split(/\s+/).at(-1) ?? "" });
    setConnected(true);
  };
  return (
    <details onToggle={(event) => void (event.currentTarget.open && withToast(load))}>
      <summary>{machine.title}</summary>
      <p>{machine.lead}</p>
      {invite !== null && (
        <CopyField text={`dikast join ${invite} --guests --internet --port ${STANDBY_PORT}`} label={machine.command} />
      )}
      <LineForm words={machine} onSubmit={connect} />
      {isConnected && <p role="status">{machine.connected}</p>}
    </details>
  );
}
