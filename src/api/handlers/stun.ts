/** The STUN servers of a contest, through which a browser and a machine behind two routers find each other. */
import { SETTINGS } from "../../node/config/index.ts";
import { PUBLIC_STUN } from "../../../protocol/model/if-stopped.ts";
import { malformed } from "../client/errors.ts";
import type { StunView } from "../operations/standbys.ts";
import type { ServiceNode } from "./node-info.ts";

/** Pages and nodes would ignore further ones. */
const CHOSEN_MAX = 2;

/** `isMissing` warns that guests have a public link, but no STUN server that works from the internet. */
export async function stunViewAt(node: ServiceNode): Promise<StunView> {
  // Commands that import the service must not load libp2p.
  const { hostAndPort, isPublicUrl } = await import("../../node/network/index.ts");
  const { stun } = node.guestChannels;
  const isMissing = node.state.guests.pages.some(isPublicUrl) && stun.forInternet().length === 0;
  const canStop = stun.chosenForContest().length > 0;
  return { chosen: stun.chosen().map(hostAndPort), isMissing, ...(canStop && { canStop }) };
}

/** The choice is on the desk, so it outlasts a restart and this machine. @throws ApiError */
export async function chooseStun(node: ServiceNode, choice: string): Promise<void> {
  const word = choice.trim().toLowerCase();
  const text = word === "public" ? PUBLIC_STUN : word === "none" ? "" : word;
  const servers = SETTINGS.stun.read(text);

  // A local address would lead each browser to its own machine.
  const { scopeOf } = await import("../../node/network/index.ts");
  const isUsable = servers?.every(({ host }) => scopeOf(host) !== "local") === true && servers.length <= CHOSEN_MAX;
  if (word === "" || !isUsable)
    throw malformed(
      "a STUN server must be public, none, or up to two addresses of other machines, such as stun.example.org:3478",
    );
  await node.organizing.desk.setting("stun").set(text);
}
