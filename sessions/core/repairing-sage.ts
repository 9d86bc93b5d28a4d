/** While its node catches up after losing data, a sage admits no one and signs no member list or transfer. */
import type { SageState } from "../../sage/index.ts";
import { type ParticipantState, REPAIRING } from "../../sessions/index.ts";
import { decodeBody, type Event, type StepResult } from "../../protocol/model/index.ts";
import { missingIn } from "../../protocol/model/messages/contest-request.ts";

const SUSPENDED_COMMANDS: ReadonlySet<string> = new Set(["open-contest", "transfer", "give-back", "ban"]);

/** Call this before each event of the sage. If it returns a result, the sage must not get the event. */
export function holdBackSage({ repair }: ParticipantState, sage: SageState, event: Event): StepResult | undefined {
  sage.isRepairing = repair !== null;
  if (repair === null) return undefined;
  if (event.type === "command-received" && SUSPENDED_COMMANDS.has(event.command.type))
    return { effects: [{ type: "reply", request: event.request, body: REPAIRING, final: true }], validity: null };
  if (event.type !== "message-received") return undefined;
  const { kind, body } = event.message;
  const request = kind === "contest-request" && event.via === "direct" ? decodeBody(kind, body) : undefined;
  // A node that has the member list may be asking for the keys.
  if (request !== undefined && missingIn(request.nonce, sage.config.manifest, []).memberList)
    repair.isStartAwaited ||= sage.admitted.has(event.from) || sage.seats.wasSage(event.from);
  return kind === "register" ? { effects: [], validity: { outcome: "ignore", code: "repairing" } } : undefined;
}
