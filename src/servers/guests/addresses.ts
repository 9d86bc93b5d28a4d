/** The URLs at which guests reach this machine directly. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { ownAddresses } from "../page/own-addresses.ts";
import { isPublicAddress } from "./public-url.ts";

/** With a certificate, only the hosts that it is valid for, unless there are none. */
export function addressesOf(address: string | null, port: number, cert?: string): readonly string[] {
  const isAll = address === null || address === "0.0.0.0" || address === "::";
  const found = isAll ? ownAddresses() : [address];
  const own = found.length === 0 ? ["127.0.0.1"] : found;
  // A certificate may have a name that cannot be announced, such as one with an underscore.
  const names = cert === undefined ? [] : [...namesIn(cert), hostname()].filter(isPublicAddress);
  const certified = cert === undefined ? [] : [...names, ...own].filter((host) => covers(cert, host));
  const hosts = certified.length === 0 ? own : certified;
  const scheme = cert === undefined ? "http" : "https";
  return [...new Set(hosts)].map((host) => `${scheme}://${isIP(host) === 6 ? `[${host}]` : host}:${port}`);
}

/** Explains why browsers will reject the certificate at this URL, or returns null. */
export function certificateWarning(cert: string, url: string): string | null {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, "");
  if (covers(cert, host)) return null;
  const names = new X509Certificate(cert).subjectAltName?.replaceAll(/DNS:|IP Address:/g, "") ?? "no name";
  return `the certificate is valid for ${names}, but not for ${host}, so browsers will show a warning; give a name that it covers with --guests-url`;
}

function covers(cert: string, host: string): boolean {
  const certificate = new X509Certificate(cert);
  return (
    (isIP(host) === 0 ? certificate.checkHost(host, { subject: "never" }) : certificate.checkIP(host)) !== undefined
  );
}

/** A wildcard is not a name that guests can open. */
function namesIn(cert: string): readonly string[] {
  const names = new X509Certificate(cert).subjectAltName ?? "";
  return names.split(/, /).flatMap((each) => /^DNS:([\w.-]+)$/.exec(each)?.slice(1) ?? []);
}
