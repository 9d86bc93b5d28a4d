/** Restarts a machine with a later release, whose sandbox gives other results (administration.md, "Upgrades"). */
import type { ParticipantState } from "../../sessions/index.ts";
import { type Event, hashOfText } from "../../protocol/model/index.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";

export interface PlannedUpgrade {
  readonly atMs: number;
  readonly node: number;
  readonly downMs: number;
}

/** Only a contest that began with the sandbox of a release can be upgraded. */
export const RELEASED_PROFILE = "8c3684744b7c0802dcafb4096da96bdddc5f7acda0aa58bc59d9f0db03d0f00e";

export function upgrade(
  world: World,
  { node, downMs }: PlannedUpgrade,
  stateOf: (host: Host) => ParticipantState | undefined,
): void {
  const host = world.hosts[node] as Host;
  const { evaluator } = host;
  const inbound = (event: Event): Event => {
    const config = event.type === "started" ? stateOf(host)?.config : undefined;
    if (config === undefined) return event;
    Object.assign(config, {
      sandbox: "wasm",
      capabilities: { ...config.capabilities, judgeProfile: hashOfText("the next release") },
      languageProfiles: [{ language: "cpp", profile: hashOfText("the next compiler") }],
    });
    return event;
  };
  world.crash(node);
  host.interceptors = [...host.interceptors, { name: "upgrade", inbound }];
  host.evaluator = {
    ...evaluator,
    outcome(request, ...rest) {
      const found = evaluator.outcome(request, ...rest);
      if (found?.type !== "judged" || request.language !== "cpp") return found;
      return { ...found, result: { ...found.result, digest: hashOfText(found.result.digest) }, languages: [] };
    },
  };
  world.after(downMs * 1000, () => world.start(node));
}
