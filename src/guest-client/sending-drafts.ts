/** Sends a browser's drafts to the organizer's host. They are signed already, so this needs no key. */
import { timeoutSignal } from "../../system/clock/index.ts";
import { ifError } from "../../system/errors/index.ts";
import type { GuestHost } from "../api/operations/guests.ts";
import { DRAFT_CHARACTERS_MAX, DRAFTS_AT_ONCE } from "../../protocol/model/guest-draft.ts";
import { type DraftRecord, recordIn } from "./drafts.ts";
import { ENTER_MS_MAX, HostConnection } from "./host.ts";
import type { GuestKey } from "./key.ts";
import type { GuestMemory } from "./memory.ts";
import { isFinal } from "./outbox.ts";

/** A contest with more hosts has more guests than the organizer's host could serve as well. */
const HOSTS_MAX = 4;

/** The names of the records below `prefix` that are in this state. */
export function draftsIn(memory: GuestMemory, prefix: string, state: DraftRecord["state"]): readonly string[] {
  return memory.names(prefix).filter((place) => recordIn(memory, place)?.state === state);
}

/** The host that keeps the drafts of this host's guests. Undefined if there is none now. */
export async function keeperFor(
  host: HostConnection,
  known: readonly GuestHost[],
  key: GuestKey,
  device: string,
): Promise<HostConnection | undefined> {
  if (host.invitation.keepsDrafts === true) return host;
  const readers = host.readers();
  const sages =
    known.length > HOSTS_MAX ? [] : known.filter(({ node }) => node !== host.host && readers.includes(node));
  const enter = async (address: string): Promise<HostConnection> =>
    await HostConnection.enter(address, () => key, host.contest.id, device);
  const entered = await Promise.any(sages.flatMap(({ addresses }) => addresses).map(enter)).catch(
    ifError(["AggregateError"]),
  );
  return entered?.invitation.keepsDrafts === true ? entered : undefined;
}

/** `prefix` names one guest in the host's contest. @throws if another attempt may succeed */
export async function sendDrafts(host: HostConnection, memory: GuestMemory, prefix: string): Promise<void> {
  const mark = (place: string, signed: string, state: DraftRecord["state"]): void => {
    const record = recordIn(memory, place);
    // The author may have kept typing.
    if (record?.signed === signed) memory.write(place, JSON.stringify({ ...record, state }));
  };
  const batch = new Map<string, string>();
  const send = async (): Promise<void> => {
    let state: DraftRecord["state"] = "saved";
    try {
      await host.ask("save-drafts", { drafts: [...batch.values()] }, undefined, timeoutSignal(ENTER_MS_MAX));
    } catch (error) {
      if (!isFinal(error)) throw error;
      state = "refused";
    }
    for (const [place, signed] of batch) mark(place, signed, state);
    batch.clear();
  };
  for (const place of draftsIn(memory, prefix, "waiting")) {
    const { signed = "" } = recordIn(memory, place) ?? {};
    const size = [...batch.values()].reduce((sum, each) => sum + each.length, signed.length);
    if (batch.size === DRAFTS_AT_ONCE || (batch.size > 0 && size > DRAFT_CHARACTERS_MAX)) await send();
    if (signed.length > DRAFT_CHARACTERS_MAX) mark(place, signed, "refused");
    else batch.set(place, signed);
  }
  if (batch.size > 0) await send();
}
