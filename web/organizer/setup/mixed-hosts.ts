/** A browser does not let a page that came over HTTPS contact an HTTP address. */
import type { SecondPaths } from "../../../protocol/model/second-paths.ts";

/**
 * Whether giving every host HTTPS might help anyone. A standby beside a tunnel has only HTTP, but pages reach it by a
 * channel, which needs no certificate.
 */
export function needsHttpsEverywhere(
  address: string,
  others: readonly { readonly addresses: readonly string[] }[],
  secondPaths: SecondPaths | undefined,
): boolean {
  const isAnyoneCutOff = Object.keys(secondPaths?.without ?? {}).length > 0;
  return isAnyoneCutOff && others.some(({ addresses }) => isSecure(addresses[0]) !== isSecure(address));
}

function isSecure(url = ""): boolean {
  return url.startsWith("https:");
}
