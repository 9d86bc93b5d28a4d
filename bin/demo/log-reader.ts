/** Reads the outcomes of the demo's experiments from the sage's log. The sage is never killed or cut off. */
import { delay, monotonicTime } from "../../system/clock/index.ts";
import type { NetworkEvent, NetworkOverview } from "../../src/api/views/index.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { checked } from "../support/api.ts";
import type { DemoNetwork } from "./network.ts";

const POLL_MS = 150;
/** A cluster may hold a task for a minute before another one gets it. */
const OUTCOME_MS_MAX = 90_000;

/** Polls until `find` has a result. Returns undefined when the time is up. */
export async function waitFor<T>(
  find: () => Promise<T | undefined> | T | undefined,
  waitMs = OUTCOME_MS_MAX,
): Promise<T | undefined> {
  for (const endMs = monotonicTime() + waitMs; ; await delay(POLL_MS)) {
    const found = await find();
    if (found !== undefined || monotonicTime() > endMs) return found;
  }
}

export async function overviewOf({ sage }: DemoNetwork): Promise<NetworkOverview | undefined> {
  return checked(await sage.request({ type: "network" })).network ?? undefined;
}

/** Waits for one step of a submission. */
export async function logged<Type extends NetworkEvent["type"]>(
  network: DemoNetwork,
  type: Type,
  submission: Hash,
  waitMs?: number,
): Promise<(NetworkEvent & { readonly type: Type }) | undefined> {
  const isWanted = (event: NetworkEvent): event is NetworkEvent & { readonly type: Type } =>
    event.type === type && "submission" in event && event.submission === submission;
  return await waitFor(async () => (await overviewOf(network))?.events.find(isWanted), waitMs);
}
