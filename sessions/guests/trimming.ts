/**
 * A guest's encrypted test results are padded to 20 KiB, which is too large for a batch, and most of what a host
 * receives. The organizer's machines can compute the padding themselves, so a busy one asks judges to leave it out
 * (load.md, "Batches"). A machine of 0.10.0 never asks, and ignores the request.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { type Detail, trimmedDetail } from "../../protocol/model/secrecy.ts";
import { hostsToTell, isBusy, send, sendAll } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Machine } from "../state.ts";
import { REPORT_INTERVAL_MS, SILENT_MS_MAX } from "./hosts.ts";

/** A host asks again after this time, and a machine that was put back to an older release does not. */
const REQUEST_LASTS_MS = SILENT_MS_MAX;

/** At a host, for each report that it receives. */
export function askToTrim(m: Machine, judge: NodeId, { sealed, sealedBytes }: Detail): void {
  const isPadded = sealed !== undefined && sealedBytes === undefined;
  const canRestore = holdsSeat(m, m.self) && m.secrets.rootKeys.size > 0;
  if (!isPadded || !canRestore || judge === m.self || !isBusy(m)) return;
  const { askedToTrim } = m.guests;
  if (isRecent(m, askedToTrim.get(judge), REPORT_INTERVAL_MS)) return;

  for (const [node, at] of askedToTrim) if (!isRecent(m, at, REPORT_INTERVAL_MS)) askedToTrim.delete(node);
  askedToTrim.set(judge, m.now);
  send(m, judge, "trim-request", {});
}

/**
 * Only a sage may ask. Suppose that Bob's node serves Ann's browser. If it got her reports without the padding, their
 * length would tell Bob whether her program compiled.
 */
export function onTrimRequest(m: Machine, _body: object, signer: NodeId): Validity {
  if (!holdsSeat(m, signer)) return ignore("not-a-sage");
  m.guests.trimsFor.set(signer, m.now);
  return ACCEPT;
}

/** Sends a report to a guest's hosts. `padded` is the encrypted form of `plain`. */
export function sendSealedDetail(m: Machine, guest: NodeId, plain: Detail, padded: Detail): void {
  const hosts = hostsToTell(m, guest, "detail");
  const trimming = hosts.filter((host) => wantsTrimmed(m, host));
  const trimmed = trimming.length === 0 ? undefined : trimmedDetail(plain, padded);
  if (trimmed === undefined) return send(m, guest, "detail", padded);

  sendAll(m, trimming, "detail", trimmed);
  const others = hosts.filter((host) => !trimming.includes(host));
  sendAll(m, others, "detail", padded);
}

function wantsTrimmed(m: Machine, host: NodeId): boolean {
  return isRecent(m, m.guests.trimsFor.get(host), REQUEST_LASTS_MS) && holdsSeat(m, host);
}

function holdsSeat({ joining }: Machine, node: NodeId): boolean {
  return joining.seats?.isHolder(node) === true;
}

/** The clock may have stepped back since. */
function isRecent({ now }: Machine, at: number | undefined, withinMs: number): boolean {
  return at !== undefined && Math.abs(now - at) < withinMs;
}
