/** The guest's event stream, on whichever path is in use. */
import type { PageEvent } from "../api/operations/index.ts";
import { carriedEvent, isCarrier } from "./carriers.ts";
import type { HostConnection } from "./host.ts";
import { watchHost, type WorkReport } from "./host-watch.ts";
import type { GuestParts } from "./parts.ts";
import { withOwnVerdicts } from "./secrets.ts";
import { NodeError } from "./transport.ts";
import { takeStatus, takeSubmission } from "./updates.ts";

/** See `Transport.listen`. */
export function listenAsGuest(
  parts: GuestParts,
  workReport: () => WorkReport,
  onEvent: (event: PageEvent) => void,
  onLost: () => void,
): () => void {
  const { hosts, account, pacing } = parts;
  const left = new AbortController();
  const listening = async (): Promise<void> => {
    if (pacing.turn !== undefined) await pacing.turn;
    const host = await hosts.connect();
    const watch = watchHost(parts, host, (closed) => (account.closed.value = closed), workReport);
    let wasRunning = false;
    let wasWaiting = false;
    const handle = (sent: PageEvent): void => {
      const event = isCarrier(host) ? carriedEvent(sent, parts.store.key().signer.id) : sent;
      if (event === undefined) return;
      hosts.limit.value = null;
      if (event.type === "status") {
        if (wasRunning && event.status.phase === "ended") watch.report();
        if (wasWaiting && event.status.phase === "running") pacing.drawTurn();
        wasWaiting = event.status.phase === "waiting";
        wasRunning = event.status.phase === "running";
      }
      onEvent(takeEvent(parts, event, host));
    };
    const stream = new AbortController();
    const end = (): void => stream.abort();
    left.signal.addEventListener("abort", end, { once: true });
    const unsubscribe = hosts.onReplaced(end);
    try {
      left.signal.throwIfAborted();
      await host.listen(handle, stream.signal, parts.isPaged);
    } catch (error) {
      hosts.noteFailure(error);
      if (hosts.limit.peek() !== null) hosts.moveOn();
      throw error;
    } finally {
      unsubscribe();
      watch.stop();
      if (!left.signal.aborted) await hosts.lost(host);
    }
  };
  const ended = (): void => {
    if (left.signal.aborted) return;
    pacing.drawTurn();
    onLost();
  };
  listening().then(ended, ended);
  return () => left.abort();
}

function takeEvent(parts: GuestParts, event: PageEvent, host: HostConnection): PageEvent {
  const { outbox, statements, account, decrypter, pacing } = parts;
  // This ends the stream, and entering again brings the reason.
  if (event.type === "ended" && event.code === "DIKAST_LOGIN_REFUSED") throw new NodeError(event.code, event.message);
  outbox.handle(event, host);
  statements.handle(event, pacing.waitMs("pictures"));
  if (event.type === "status") account.keeper.onPhase(event.status.phase, pacing.waitMs("copies"));
  if (event.type === "ended" && event.code === "DIKAST_LOGIN_RESET") account.onReset();
  if (event.type === "standings")
    return { ...event, submissions: withOwnVerdicts(event.submissions, decrypter.frozen) };
  if (event.type === "submission") {
    takeSubmission(parts, event.submission, host, event.voucher);
    return { type: "submission", submission: decrypter.submission(event.submission) };
  }
  return event.type === "status" ? { type: "status", status: takeStatus(parts, event.status, host) } : event;
}
