/**
 * How far a contest reaches on the port for nodes, which it may share with others.
 *
 * - `room`: only the local network.
 * - `forwarded`: other networks too, because the organizer has opened the contest to them.
 * - `unstated`: nothing shows which of the two she wants.
 *
 * `choice` is what she has chosen for browsers: this network (`room`), a forwarded port (`elsewhere`), or a tunnel or
 * proxy. `announce` has the addresses that the node tells others to dial.
 */
import type { Settings } from "../node/config/index.ts";
import { isPublic, type PortReach } from "../node/network/index.ts";
import type { Guests } from "../servers/guests/index.ts";

/**
 * `choice` is that of the contest's guests' server, if it has one.
 * `isForRoom` is true for a lesson, an exam, or a stored choice of this network.
 */
export function portReachOf(settings: Settings, choice: Guests["choice"], isForRoom: boolean): PortReach {
  if (settings.announce.some(isPublic) || settings.websocketUrl !== "") return "forwarded";
  if (choice === "room") return "room";
  if (choice === "elsewhere" || settings.internet === "on") return "forwarded";

  // Its judges and standbys may come through a port that was forwarded by hand.
  const expectsOthers = choice === "proxy" || Boolean(settings.judgeSecretFile || settings.standbySecretFile);
  // On a campus, the machines that dial a private address may have public ones.
  const namesAddress = settings.announce.length > 0;
  return isForRoom && !expectsOthers && !namesAddress ? "room" : "unstated";
}
