/** Where teams have signed in, in a contest that limits its logins. */
import type { NodeId } from "../../../protocol/model/index.ts";

export interface Visit {
  /** A hash of the browser's random id. */
  readonly device: string;
  readonly address: string;
  readonly at: number;
}

export interface Refusal extends Visit {
  readonly reason: "address" | "device" | "proxy";
}

export interface DevicesView {
  /** False if the contest has no limits, or is over. */
  readonly areLimited: boolean;
  readonly isOneDevice: boolean;
  /** Empty if every address is allowed. */
  readonly addresses: string;
  readonly teams: readonly {
    readonly team: NodeId;
    readonly displayName: string;
    /** The device that the team is tied to. */
    readonly holder: Visit | null;
    /** Newest first. `isAllowed` says that the same attempt would succeed now. */
    readonly refusals: readonly (Refusal & { readonly isAllowed: boolean })[];
  }[];
  /** Present if the request has a limit. `turnedAway` counts teams, and ignores the search. */
  readonly counts?: { readonly refused: number; readonly used: number; readonly turnedAway: number };
}

/** A page that is still being refused is noted again every minute. */
const REFUSAL_RECENT_MS = 3 * 60_000;

/** It keeps the last `limit` matching teams that were refused, and the first ones by name that have a device. */
export function devicesPage(view: DevicesView, search: string, limit: number, now: number): DevicesView {
  const wanted = search.trim().toLowerCase();
  const matching = view.teams.filter(({ displayName }) => displayName.toLowerCase().includes(wanted));
  const refused = matching.filter(({ refusals }) => refusals.length > 0);
  const used = matching.filter(({ holder }) => holder !== null);
  const turnedAway = view.teams.filter(({ refusals }) =>
    refusals.some(({ isAllowed, at }) => !isAllowed && now - at < REFUSAL_RECENT_MS),
  );
  const counts = {
    refused: refused.flatMap(({ refusals }) => refusals).length,
    used: used.length,
    turnedAway: turnedAway.length,
  };
  if (limit === 0) return { ...view, teams: [], counts };

  const collator = new Intl.Collator();
  refused.sort((a, b) => (b.refusals[0]?.at ?? 0) - (a.refusals[0]?.at ?? 0));
  used.sort((a, b) => collator.compare(a.displayName, b.displayName));
  return { ...view, teams: [...new Set([...refused.slice(0, limit), ...used.slice(0, limit)])], counts };
}

/** A refused contestant and the organizer both see this, so that the right device is let in. */
export function deviceLabel(device: string): string {
  return device.slice(0, 6);
}

/** Stands for the address of a client that a proxy hides. It is in no range. */
export function proxyAddress(proxy: string): string {
  return `via ${proxy}`;
}

export function isProxyAddress(address: string): boolean {
  return address.startsWith(proxyAddress(""));
}

/** What a refused contestant is told. `device` is its label. */
export interface LoginRefusal extends Omit<Visit, "at"> {
  /** The contest id of the exam that the pupil is taking. */
  readonly exam?: string;
  /** `exam`: the login is taking an exam in another contest. `absent`: it has missed this one. */
  readonly reason: Refusal["reason"] | "host" | "exam" | "absent";
}
