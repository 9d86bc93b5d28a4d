/**
 * `one_device` and `login_addresses` (docs/guides/official-contests.md). Each team's device and its refused attempts
 * are on the organizers' desk, so their other hosts, standbys and backups have them too.
 */
import { guestNameOf } from "../../../sessions/index.ts";
import { isOverFor, isOverForAll } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { ADDRESS_RANGES_SYNTAX, AddressRanges } from "../../../system/platform/index.ts";
import type { LwwMap, ValueOf } from "../../node/desk/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { type DevicesView, isProxyAddress, type Refusal, type Visit } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";

/** For each team. */
const REFUSALS_MAX = 5;
/** A refused page keeps trying, and that is one attempt. */
const SAME_ATTEMPT_MS = 60_000;
/** A client that changes its device id with every request must not keep the disk busy. */
const REFUSAL_INTERVAL_MS = 1_000;

/** Where a request comes from. `device` is empty if the client has named none. */
export type Origin = Pick<Visit, "device" | "address">;

type Place = ValueOf<"device">;

let parsed = new AddressRanges("");

export function isExam(node: ServiceNode): boolean {
  return node.manifest()?.registration.exam === true;
}

/** Whether the contest limits its logins at any time. */
export function hasLimits(node: ServiceNode): boolean {
  const { oneDevice, loginAddresses } = node.manifest()?.registration ?? {};
  return isExam(node) || oneDevice === true || loginAddresses !== undefined;
}

export class Devices {
  readonly #node: ServiceNode;

  constructor(node: ServiceNode) {
    this.#node = node;
  }

  /** After the end, contestants may look at their results and practice from anywhere. */
  get areLimited(): boolean {
    if (!hasLimits(this.#node)) return false;
    const { live, now } = this.#node.state;
    return live === null || !isOverForAll(live.ledger.administration.timeline, now);
  }

  /** Why the team cannot work from there, or undefined if it can. */
  reasonAgainst(team: NodeId, { device, address }: Origin): Refusal["reason"] | undefined {
    if (!this.areLimited) return undefined;
    const { holder, isMoved, released } = this.#placeOf(team);
    const addresses = this.#addresses;
    if (parsed.text !== addresses) parsed = new AddressRanges(addresses);
    const isExempt = isMoved === true && holder?.device === device && holder.address === address;
    if (addresses !== "" && !parsed.has(address) && !isExempt) return isProxyAddress(address) ? "proxy" : "address";
    if (!this.#isOneDevice || !this.isTeam(team)) return undefined;
    return device === "" || device === released || (holder !== null && holder.device !== device) ? "device" : undefined;
  }

  isTeam(key: NodeId): boolean {
    return guestNameOf(this.#node.state, key) !== undefined;
  }

  /** Whether the team has missed the exam, and may still be given a later sitting. */
  wasAbsent(team: NodeId): boolean {
    const ledger = this.#node.state.live?.ledger;
    if (ledger === undefined || !isExam(this.#node)) return false;
    const { timeline, finalized } = ledger.administration;
    if (finalized !== null || !isOverFor(timeline, team, this.#now)) return false;
    return !this.hasAttended(team);
  }

  /** Whether the team has opened the exam, or submitted in it. */
  hasAttended(team: NodeId): boolean {
    if (this.#desk.section("device").get(team) !== undefined) return true;
    const ledger = this.#node.state.live?.ledger;
    return ledger !== undefined && submissionsBy(ledger, team).some(({ practice }) => !practice);
  }

  /** Ties the team to this device, unless it has one. That takes effect at once, and is durable when this resolves. */
  async claim(team: NodeId, origin: Origin): Promise<void> {
    // In an exam, the place also records that the pupil was there.
    if ((this.#isOneDevice || isExam(this.#node)) && this.isTeam(team) && this.#placeOf(team).holder === null)
      await this.#setPlace(team, { holder: { ...origin, at: this.#now } });
  }

  async noteRefusal(team: NodeId, origin: Origin, reason: Refusal["reason"]): Promise<void> {
    const [earlier, at] = [this.#refusalsOf(team), this.#now];
    const isSame = (each: Refusal): boolean => each.device === origin.device && each.address === origin.address;
    const isNoted = earlier.some(
      (each) =>
        Math.abs(at - each.at) < (isSame(each) && each.reason === reason ? SAME_ATTEMPT_MS : REFUSAL_INTERVAL_MS),
    );
    if (isNoted || !this.isTeam(team)) return;
    await this.#desk
      .section("refused")
      .set(team, [{ ...origin, at, reason }, ...earlier.filter((each) => !isSame(each))].slice(0, REFUSALS_MAX));
  }

  /** `device` is that of a refused attempt. Null releases the team, for the next other device. @throws ApiError */
  async move(team: NodeId, device: string | null): Promise<void> {
    this.#assertLimited();
    if (device === null) {
      const { holder } = this.#placeOf(team);
      if (holder === null) throw new ApiError("DIKAST_NOT_FOUND", "this team is not tied to a device");
      return await this.#setPlace(team, { holder: null, released: holder.device });
    }
    const attempt = this.#refusalsOf(team).find((each) => each.device === device);
    if (attempt === undefined)
      throw new ApiError("DIKAST_NOT_FOUND", "that device has not tried this team's login; sign in there first");
    await this.#setPlace(team, { holder: { device, address: attempt.address, at: this.#now }, isMoved: true });
  }

  /** Replaces `login_addresses`, so that a wrong range can be corrected. Empty allows all. @throws ApiError */
  async setAddresses(addresses: string): Promise<void> {
    this.#assertLimited();
    const { text, invalid } = new AddressRanges(addresses);
    if (invalid !== undefined) throw malformed(`"${invalid}" is invalid; give ${ADDRESS_RANGES_SYNTAX}`);
    await this.#desk.setting("login-addresses").set(text);
  }

  view(): DevicesView {
    const keys = [...this.#desk.section("device").ids(), ...this.#desk.section("refused").ids()];
    const teams = [...new Set(keys as NodeId[])].map((team) => ({
      team,
      displayName: guestNameOf(this.#node.state, team) ?? team,
      holder: this.#placeOf(team).holder,
      refusals: this.#refusalsOf(team).map((each) => ({
        ...each,
        isAllowed: this.reasonAgainst(team, each) === undefined,
      })),
    }));
    return { areLimited: this.areLimited, isOneDevice: this.#isOneDevice, addresses: this.#addresses, teams };
  }

  #assertLimited(): void {
    if (!this.areLimited)
      throw malformed(
        "logins are not limited; that needs one_device or login_addresses, in a contest that is not over",
      );
  }

  get #desk(): LwwMap {
    return this.#node.organizing.desk;
  }

  get #now(): number {
    return this.#node.stateNow().now;
  }

  get #isOneDevice(): boolean {
    return this.#node.manifest()?.registration.oneDevice === true;
  }

  get #addresses(): string {
    return this.#desk.setting("login-addresses").get() ?? this.#node.manifest()?.registration.loginAddresses ?? "";
  }

  #loginOf(team: NodeId): NodeId | undefined {
    return this.#node.state.live?.ledger.administration.teams.get(team)?.login;
  }

  #placeOf(team: NodeId): Place {
    const place = this.#desk.section("device").get(team);
    return place !== undefined && place.login === this.#loginOf(team) ? place : { holder: null };
  }

  async #setPlace(team: NodeId, place: Place): Promise<void> {
    await this.#desk.section("device").set(team, { ...place, login: this.#loginOf(team) });
  }

  /** Newest first. */
  #refusalsOf(team: NodeId): readonly Refusal[] {
    return this.#desk.section("refused").get(team) ?? [];
  }
}
