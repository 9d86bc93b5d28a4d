/** The jury's messages to some of the teams, which appear among their announcements. */
import { readerOfTeam, readersOf } from "../../protocol/ledger/administration/authority.ts";
import type { Action, Hash } from "../../protocol/model/index.ts";
import { READERS_MAX } from "../../protocol/model/sealed-box.ts";
import type { Live, Machine } from "../state.ts";
import type { MessageCommand, NoticeView } from "./commands.ts";
import { readsAsOrganizer } from "./reading.ts";
import { letterFor, openLetter } from "./requests.ts";
import { noticesOf } from "./view.ts";

/** The organizers and the sender are readers of every box too. */
export function recipientsPerCommand({ ledger }: Live): number {
  return Math.max(1, READERS_MAX - readersOf(ledger).length - 1);
}

export function messageActionOf(m: Machine, live: Live, { text, ...command }: MessageCommand): Action | "too-many" {
  if (command.to.length > recipientsPerCommand(live)) return "too-many";
  const teams = command.to.map((team) => readerOfTeam(live.ledger, team));
  return { ...command, content: letterFor(m, [...teams, ...readersOf(live.ledger)], text) };
}

/** The public announcements and the messages that this viewer can read, oldest first. */
export function announcementsFor(m: Machine, live: Pick<Live, "ledger">): readonly NoticeView[] {
  const readsAll = readsAsOrganizer(m, live.ledger);
  const messages = new Map<Hash, NoticeView>();
  for (const { at, by, action } of live.ledger.administration.orders) {
    if (action.type !== "message" || messages.has(action.message)) continue;
    const { message: id, to, audience, problem, content } = action;
    const text = readsAll || to.includes(m.self) ? openLetter(m, content) : null;
    if (text !== null) messages.set(id, { id, at, by, problem, text, audience });
  }
  if (messages.size === 0) return noticesOf(live);
  return [...noticesOf(live), ...messages.values()].sort((a, b) => a.at - b.at);
}
