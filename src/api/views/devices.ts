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
