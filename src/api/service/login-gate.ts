/** Applies a contest's limits on logins to the requests of its guests. */
import { isClosed, seenBy } from "../../../sessions/index.ts";
import type { NodeId } from "../../model/index.ts";
import { ApiError } from "../client/errors.ts";
import { Devices, type Origin } from "../handlers/devices.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import { deviceLabel, type LoginRefusal } from "../views/index.ts";

const MESSAGES: Readonly<Record<LoginRefusal["reason"], string>> = {
  address: "logins do not work from this network address; ask the organizers",
  device: "this login is tied to another device; ask the organizers to move it here",
  host: "this contest limits its logins, so they work only at the organizers' address",
};
/** An open page notices within this time that the contest has started, or that its team was moved. */
const WATCH_MS = 2_000;

export class LoginGate {
  readonly #node: ServiceNode;
  readonly #devices: Devices;

  constructor(node: ServiceNode) {
    this.#node = node;
    this.#devices = new Devices(node);
  }

  /** What a page shows instead of the contest. It may sign in first, so that the organizers learn who was refused. */
  refusalOf(guest: NodeId, origin: Origin): LoginRefusal | undefined {
    const reason = this.#reasonAgainst(guest, origin);
    if (reason === undefined || (reason !== "host" && !this.#devices.isTeam(guest))) return undefined;
    return { reason, device: deviceLabel(origin.device), address: origin.address };
  }

  /**
   * Only a request that `isWork` takes the team's place or counts as an attempt, because a pupil's home page reads
   * every contest in the background. @throws ApiError
   */
  admit(guest: NodeId, origin: Origin, isWork: boolean): void {
    if (!this.#devices.areLimited) return;
    const reason = this.#reasonAgainst(guest, origin);
    // The desk changes at once. A full disk must neither lock a team out nor let one in.
    if (reason === undefined) {
      if (isWork && this.#hasStarted(guest)) this.#devices.claim(guest, origin).catch(() => undefined);
      return;
    }
    if (isWork && reason !== "host") this.#devices.noteRefusal(guest, origin, reason).catch(() => undefined);
    const message = `${MESSAGES[reason]} (device ${deviceLabel(origin.device)}, address ${origin.address})`;
    throw new ApiError("DIKAST_LOGIN_REFUSED", message, { status: 403 });
  }

  /** Admits an open page again and again, until it is refused or the returned function is called. @throws ApiError */
  watch(guest: NodeId, origin: Origin, isReset: () => boolean, onRefused: (error: ApiError) => void): () => void {
    if (!this.#devices.areLimited) return () => {};
    this.admit(guest, origin, true);
    const timer = setInterval(() => {
      try {
        // A page with the old password must not take the place that the reset has freed.
        if (!isReset()) this.admit(guest, origin, true);
      } catch (error) {
        clearInterval(timer);
        onRefused(error as ApiError);
      }
    }, WATCH_MS).unref();
    return () => clearInterval(timer);
  }

  /** Only the organizers' machines know where a team is. */
  #reasonAgainst(guest: NodeId, origin: Origin): LoginRefusal["reason"] | undefined {
    if (this.#devices.areLimited && !this.#node.organizing.isOrganizer) return "host";
    return this.#devices.reasonAgainst(guest, origin);
  }

  /** Trying a login beforehand, on any device, must not decide where the team will sit. */
  #hasStarted(guest: NodeId): boolean {
    const state = this.#node.stateNow?.() ?? this.#node.state;
    return state.live !== null && state.now >= state.live.basis.startsAt && !isClosed(seenBy(state, guest));
  }
}
