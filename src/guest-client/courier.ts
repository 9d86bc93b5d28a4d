/**
 * Delivers everything that waits in a browser, in every contest, no matter who is signed in. It is all signed, so the
 * courier enters each host with a throwaway key and learns nothing about the results.
 *
 * - To enter a host is to open a session.
 * - `memory` is the browser's storage, which all guests at this computer share.
 * - An unlogged message is a submission, question or dispute that the contest's log does not have yet. Only a
 *   submission has a `view`, which is its row in the author's list.
 * - A copy is a logged submission that the browser keeps with its receipt, in case the host loses it.
 */
import { timeoutSignal } from "../../system/clock/index.ts";
import { FETCH_ERRORS, ifError, logRoutine } from "../../system/errors/index.ts";
import type { GuestHost } from "../api/operations/guests.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import { allCopies, Copies } from "./copies.ts";
import { DRAFTS } from "./drafts.ts";
import { returnSources } from "./giving-back.ts";
import { ENTER_MS_MAX, HostConnection } from "./host.ts";
import { newKey } from "./key.ts";
import { type GuestMemory, nameIn } from "./memory.ts";
import { isFinal, timeOf } from "./outbox.ts";
import { draftsIn, keeperFor, sendDrafts } from "./sending-drafts.ts";
import type { Unlogged } from "./store.ts";

/** Whether an open page is sending this guest's messages and drafts already. */
type IsHandled = (contest: string, guest: string | undefined) => boolean;

/** Makes one attempt, first at the host at `address`. Returns false if nothing was waiting. */
export async function deliverAll(
  address: string,
  memory: GuestMemory,
  isHandled: IsHandled = () => false,
): Promise<boolean> {
  const attempts = memory.visited().map(async (contest) => {
    const messages = memory
      .unloggedIn(contest)
      .filter((unlogged) => unlogged.view?.refusal == null && !isHandled(contest, signerOf(unlogged)));
    const prefix = `${DRAFTS}${contest}/`;
    const authors = draftsIn(memory, prefix, "waiting")
      .map((draftName) => draftName.slice(prefix.length).split("/")[0])
      .filter((author) => !isHandled(contest, author));
    if (messages.length + authors.length === 0) return false;

    const hosts = (memory.parsed(nameIn(contest, "hosts")) ?? []) as readonly GuestHost[];
    const host = await enterAny([address, ...hosts.flatMap(({ addresses }) => addresses)], contest, memory.device());
    if (host === undefined) return true;
    await deliverInOrder(host, memory, messages);

    // Only the organizer's hosts keep drafts, so these may have to go to another host.
    const keeper = authors.length === 0 ? undefined : await keeperFor(host, hosts, newKey(), memory.device());
    if (keeper === undefined) return true;
    for (const author of new Set(authors))
      await sendDrafts(keeper, memory, `${prefix}${author}/`).catch(logRoutine(FETCH_ERRORS, "deliver saved drafts"));
    return true;
  });
  return (await Promise.all(attempts)).includes(true);
}

/**
 * Queues the copies that a restored host lacks, for {@link deliverAll}. In a lab, their authors have signed out and may
 * never sit at this computer again. `signedIn` is a guest whose open page does this already. @throws NodeError
 */
export async function queueLost(
  address: string,
  memory: GuestMemory,
  contest: string,
  signedIn?: string,
): Promise<void> {
  const candidates = allCopies(memory).filter(({ owner, submission, startedAt }) => {
    const isOfAbsentGuest = owner.startsWith(`${contest}/`) && owner !== `${contest}/${signedIn}`;
    // A copy from an individual window, which has `startedAt`, can be returned only with its author's key.
    return isOfAbsentGuest && submission !== null && startedAt == null;
  });
  if (candidates.length === 0) return;

  const host = await HostConnection.enter(address, newKey, contest, memory.device());
  const copies = candidates.map(({ submission, at }) => ({ submission, at }));
  const { missing, sources } = await host.ask("compare-copies", { copies }, undefined, timeoutSignal(ENTER_MS_MAX));

  for (const { owner, submission } of candidates) {
    if (submission === null || !missing.includes(submission)) continue;
    const name = nameIn(contest, `unlogged/${submission}`);
    const content = new Copies(memory, () => owner).contentOf(submission);
    // A stored entry may record a refusal, which must not be overwritten.
    if (content === null || memory.read(name) !== null) continue;
    memory.write(name, JSON.stringify(content));
    memory.addTo(nameIn(contest, "unlogged"), submission);
  }

  // The host may also lack only the source of a submission that its log has.
  await returnSources(host, new Copies(memory, () => ""), sources);
}

/** Tries the first address, and then all others at once. Undefined if no host answers. */
async function enterAny(
  [first = "", ...others]: readonly string[],
  contest: string,
  device: string,
): Promise<HostConnection | undefined> {
  const enter = async (address: string): Promise<HostConnection> =>
    await HostConnection.enter(address, newKey, contest, device);
  return await enter(first)
    .catch(async (error: unknown) => {
      logRoutine(FETCH_ERRORS, "reach the first host")(error);
      return await Promise.any(others.filter((address) => address !== first).map(enter));
    })
    .catch(ifError(["AggregateError"]));
}

/** A submission names its author in its view, and may have no `signer`. */
function signerOf({ signer, view }: Unlogged): string | undefined {
  return signer ?? view?.submitter;
}

/** A submission never overtakes an earlier one of its author for the same problem. */
async function deliverInOrder(host: HostConnection, memory: GuestMemory, messages: readonly Unlogged[]): Promise<void> {
  const stalled = new Set<string>();
  for (const unlogged of messages.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    const queue = `${signerOf(unlogged)}/${unlogged.view?.problem ?? unlogged.id}`;
    if (!stalled.has(queue))
      await deliver(host, memory, unlogged).catch((error: unknown) => {
        logRoutine(FETCH_ERRORS, "deliver saved work")(error);
        stalled.add(queue);
      });
  }
}

/** The message stays in the browser until the log has it. @throws if another attempt may succeed */
async function deliver(host: HostConnection, memory: GuestMemory, unlogged: Unlogged): Promise<void> {
  const [{ id, message, view }, contest] = [unlogged, host.contest.id];
  const copies = new Copies(memory, () => `${contest}/${signerOf(unlogged)}`);
  const { receipt = null, startedAt } = copies.find(id) ?? {};
  // If the log has lost an individual window, only its owner's key can start that window again.
  if (startedAt != null) return;

  const request = { sealed: host.sealed(fromBase64(message)), receipt };
  try {
    if (!(await host.ask("deliver", request, undefined, timeoutSignal(ENTER_MS_MAX))).isLogged) return;
    memory.dropUnlogged(contest, id);
    if (view !== null) copies.add(id, JSON.stringify(unlogged));
  } catch (error) {
    if (!isFinal(error)) throw error;
    // Its author was told that the submission is saved, and finds it in their list with the reason.
    const refused = JSON.stringify({ ...unlogged, view: { ...view, refusal: error.message } });
    if (view === null) memory.dropUnlogged(contest, id);
    else memory.write(nameIn(contest, `unlogged/${id}`), refused);
  }
}
