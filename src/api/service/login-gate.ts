/** Decides whom a contest admits: its members, within its limits on logins. */
import { setInterval } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { isClosed, seenBy } from "../../../sessions/index.ts";
import { LOGIN_RESET } from "../../../protocol/ledger/administration/teams.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";
import { Devices, isExam, type Origin } from "../handlers/devices.ts";
import { isForMembersOnly, isMember, readerNameOf } from "../handlers/membership.ts";
import type { ServiceNode, ServiceOptions } from "../handlers/node-info.ts";
import { type Access, type Purpose, STREAM_ACCESS } from "../operations/access.ts";
import { deviceLabel, type LoginRefusal } from "../views/index.ts";
import { rootOf } from "../../node/config/index.ts";
import { isInAnotherExam, otherExamOf, type Served, servedContests, wasAddedByMistake } from "./exams.ts";

type Reason = LoginRefusal["reason"] | "login";

const MESSAGES: Readonly<Record<Reason, string>> = {
  login: "sign in to see this contest's problems",
  exam: "this contest is closed while you take an exam",
  absent: "you have not taken this exam; ask your teacher for a later sitting",
  address: "logins do not work from this network address; ask the organizers",
  proxy:
    "a proxy hides your network address; the organizers must name it with --trusted-proxies, and it must send X-Forwarded-For",
  device: "this login is tied to another device; ask the organizers to move it here",
  host: "this contest limits its logins, so they work only at the organizers' address",
};
/** An open page notices within this time that the contest has started, or that its team was moved. */
const WATCH_MS = 2_000;
/** More than a machine takes channels. */
const INTRODUCED_MAX = 10_000;

export class LoginGate {
  readonly #node: ServiceNode;
  readonly #devices: Devices;
  readonly #served: Served;
  readonly #introduced = new Set<NodeId>();

  constructor({ node, dataDirectory }: ServiceOptions) {
    this.#served = { node, root: rootOf(dataDirectory) };
    this.#node = node;
    this.#devices = new Devices(node);
  }

  /** An exam closes other contests only while its own guests are served. */
  setServed(isServed: boolean): void {
    if (isServed) servedContests.add(this.#served);
    else servedContests.delete(this.#served);
  }

  /** An exam's problems stay private after its end, because someone may take it later. */
  get needsLogin(): boolean {
    return isExam(this.#node) || this.#devices.areLimited;
  }

  /** What a page shows instead of the contest. It may sign in first, so that the organizers learn who was refused. */
  refusalOf(guest: NodeId, origin: Origin): LoginRefusal | undefined {
    const reason = this.#reasonAgainst(guest, origin, "work");
    if (reason === undefined || reason === "login") return undefined;
    if (reason !== "host" && readerNameOf(this.#node, guest) === undefined) return undefined;
    const exam = otherExamOf(this.#served, guest);
    return { reason, device: deviceLabel(origin.device), address: origin.address, ...(exam !== undefined && { exam }) };
  }

  /** Takes another host's word that this guest has registered there. It counts until the log can tell. */
  introduce(guest: NodeId): void {
    if (this.#introduced.size >= INTRODUCED_MAX) this.#introduced.clear();
    this.#introduced.add(guest);
  }

  mayWork(guest: NodeId, origin: Origin): boolean {
    return this.#mayRead(guest) && this.#reasonAgainst(guest, origin, "work") === undefined;
  }

  /** Applies a row of the access table. @throws ApiError */
  check(guest: NodeId, origin: Origin, { needs, purpose }: Access): void {
    if (needs === "membership" && !this.#mayRead(guest))
      throw new ApiError("DIKAST_LOGIN_REFUSED", "join this contest or sign in to see it", { status: 403 });
    if (purpose !== undefined) this.admit(guest, origin, purpose);
  }

  /** Applies an exam's rules and the limits on logins. @throws ApiError */
  admit(guest: NodeId, origin: Origin, purpose: Purpose): void {
    const reason = this.#reasonAgainst(guest, origin, purpose);
    // The desk changes at once. A full disk must neither lock a team out nor let one in.
    if (reason === undefined) {
      if (purpose === "work" && this.#devices.areLimited && this.#hasStarted(guest))
        this.#devices.claim(guest, origin).catch(logFailure("record a team's device"));
      return;
    }
    if (purpose === "work" && (reason === "address" || reason === "device" || reason === "proxy"))
      this.#devices.noteRefusal(guest, origin, reason).catch(logFailure("record a refused login"));
    const message = `${MESSAGES[reason]} (device ${deviceLabel(origin.device)}, address ${origin.address})`;
    throw new ApiError("DIKAST_LOGIN_REFUSED", message, { status: 403 });
  }

  /** Admits an open page again and again, until it is refused or the returned function is called. @throws ApiError */
  watch(guest: NodeId, origin: Origin, isReset: () => boolean, onRefused: (error: ApiError) => void): () => void {
    this.check(guest, origin, STREAM_ACCESS);
    const timer = setInterval(() => {
      try {
        // A page with the old password must not take the place that the reset has freed.
        if (isReset()) throw new ApiError("DIKAST_LOGIN_RESET", LOGIN_RESET);
        this.check(guest, origin, STREAM_ACCESS);
      } catch (error) {
        clearInterval(timer);
        onRefused(error as ApiError);
      }
    }, WATCH_MS).unref();
    return () => clearInterval(timer);
  }

  #mayRead(guest: NodeId): boolean {
    if (!isForMembersOnly(this.#node)) return true;
    if (this.#node.organizing.roster.isShutOut(guest)) return false;
    if (isMember(this.#node, guest)) return true;
    return this.#node.state.live === null && this.#introduced.has(guest);
  }

  #reasonAgainst(guest: NodeId, origin: Origin, purpose: Purpose): Reason | undefined {
    // Homework that was submitted before an exam must not become late because of it.
    if (purpose !== "delivery" && isInAnotherExam(this.#served, guest)) return "exam";
    if (!this.needsLogin) return undefined;
    const { isOrganizer } = this.#node.organizing;
    // Only the organizers' machines know where a team is.
    if (!isOrganizer) return "host";
    if (purpose === "work" || purpose === "hints") {
      // Anyone can make up a key and get a session for it.
      if (!isMember(this.#node, guest)) return "login";
      if (this.#devices.wasAbsent(guest)) return "absent";
      if (isExam(this.#node) && wasAddedByMistake(this.#node, guest)) return "absent";
    }
    return this.#devices.reasonAgainst(guest, origin);
  }

  /** Trying a login beforehand, on any device, must not decide where the team will sit. */
  #hasStarted(guest: NodeId): boolean {
    const state = this.#node.stateNow();
    return state.live !== null && state.now >= state.live.basis.startsAt && !isClosed(seenBy(state, guest));
  }
}
