/** Keeps submissions away from a machine until it can judge them at full speed (the setting `warm-up`). */
import { delay, timeoutSignal } from "../../../system/clock/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { Manifest } from "../../../protocol/model/index.ts";
import type { ProblemLibrary } from "./problem-library.ts";
import { withSignal } from "./waiting.ts";

/** After this long, a slow judge is better than none. */
const WARM_UP_MS_MAX = 5 * 60_000;
const POLL_MS = 200;

export interface WarmingNode {
  readonly slots: number;
  readonly library: Pick<ProblemLibrary, "status">;
  manifest(): Manifest | null;
  setSlots(slots: number): Promise<void>;
}

/** The node gets its slots back even if this fails. */
export async function warmUp(node: WarmingNode, open: () => Promise<Sandbox>, stopped: AbortSignal): Promise<void> {
  const { slots } = node;
  if (slots === 0) return;
  const signal = AbortSignal.any([stopped, timeoutSignal(WARM_UP_MS_MAX)]);
  const isDownloading = (): boolean =>
    node.library.status().some(({ state }) => state === "wanted" || state === "fetching");
  await node.setSlots(0);
  try {
    while (node.manifest() === null) await delay(POLL_MS, undefined, { signal });
    const sandbox = await open();
    const languages = sandbox.profile.languages.filter((each) => node.manifest()?.languages.includes(each));
    await withSignal(sandbox.warm(languages, { signal }), signal);
    while (isDownloading()) await delay(POLL_MS, undefined, { signal });
  } finally {
    // The owner may have chosen another number meanwhile.
    if (node.slots === 0 && !stopped.aborted) await node.setSlots(slots);
  }
}
