/**
 * Has the node send only what has changed in the organizer's lists, which are read again after every verdict.
 *
 * A *transport* carries the page's requests. This one remembers each list's last reply, and applies the node's patch to
 * it.
 */
import { ORGANIZER_LISTS } from "../../src/api/views/index.ts";
import { KnownReplies } from "../../src/guest-client/replies.ts";
import { isAtOwnNode, ownNode, type Transport, useTransport } from "../node.ts";

/** Calling it twice does no harm. It does nothing on a guest's page, which gets patches already. */
export function askForPatches(): void {
  if (!isAtOwnNode()) return;
  const replies = new KnownReplies();
  const ask: Transport["ask"] = async (name, request, onProgress, signal) => {
    const send = async (body: object) => await ownNode.ask(name, body, onProgress, signal);
    if (!ORGANIZER_LISTS.has(name)) return await send(request);
    return (await replies.read(name, request, send)) as Awaited<ReturnType<typeof send>>;
  };
  useTransport({ ...ownNode, ask });
}
