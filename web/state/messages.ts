/** The jury's messages to some teams. Few contests have any, so this is not part of the first view. */
import { logFailure } from "../../system/errors/index.ts";
import { call } from "../node.ts";
import { plainMessage } from "../parts/message-text.tsx";
import { t } from "../texts/index.ts";

/** Everyone hears that the jury has written, but only the recipients find a message of that time. */
export async function alertsForMessages(sentAt: number): Promise<readonly Record<"id" | "title" | "text", string>[]> {
  const reply = await call("clarifications", { answeredMax: 0 }).catch(logFailure("read the jury's messages"));
  return (reply?.notices ?? [])
    .filter(({ at, audience }) => audience !== undefined && at === sentAt)
    .map(({ id, text, audience }) => ({ id, title: `${t().alerts.notice} · ${audience}`, text: plainMessage(text) }));
}
