/** A scoreboard that is hidden for the whole contest works like a freeze, but people do not call it one. */
import type { ApiClient } from "../../src/api/client/index.ts";
import { isHiddenFreeze } from "../../protocol/model/hidden-scoreboard.ts";
import { warnUnknown } from "./unknown.ts";

export type Concealment = "hidden" | "frozen";

export function concealmentOf(rules: { readonly freezeMs: number | null } | undefined): Concealment {
  return isHiddenFreeze(rules?.freezeMs ?? null) ? "hidden" : "frozen";
}

/** Asks the node only if `isFrozen`, because the word is not needed otherwise. */
export async function concealmentAt(api: ApiClient, isFrozen: boolean): Promise<Concealment> {
  // A node that cannot tell, such as an older one, must not keep the scoreboard from being shown.
  const reply = isFrozen
    ? await api.call("rules", {}).catch(warnUnknown("whether the scoreboard is hidden or frozen"))
    : undefined;
  return concealmentOf(reply?.rules);
}
