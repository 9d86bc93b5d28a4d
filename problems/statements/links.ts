/** Links in a statement. Only http and https addresses become links; any other stays text. */
import type { Budget } from "./budget.ts";
import { element, type Html } from "./html.ts";

export function linkTo(written: string, children: readonly Html[], budget: Budget): Html {
  const address = safeAddress(written.replaceAll(/\\([%_#&~{}$^ ])/g, "$1").trim());
  if (address === undefined) {
    budget.warn(`the link to ${written.slice(0, 100)} is shown as text: only http and https links are allowed`);
    return element("span", children);
  }
  return element("a", children, { href: address, target: "_blank", rel: "noopener noreferrer" });
}

function safeAddress(written: string): string | undefined {
  // `www.example.org` without a protocol, as people write it.
  const whole = /^www\./i.test(written) ? `https://${written}` : written;
  if (!/^https?:\/\//i.test(whole)) return undefined;
  return URL.parse(whole)?.href;
}
