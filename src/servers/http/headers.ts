/** Security headers. */
import { SANDBOX_SCRIPT_SOURCES } from "../../../protocol/model/sandbox-frame.ts";
import { STARTUP_SCRIPT_SOURCE } from "./startup-script.ts";

export type Headers = Readonly<Record<string, string>>;

/** For the responses of the integrations server, none of which is a page. */
export const DATA_HEADERS: Headers = {
  "x-content-type-options": "nosniff",
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'",
};

const COMMON = {
  "x-content-type-options": "nosniff",
  "referrer-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "cross-origin-opener-policy": "same-origin",
} as const;

/** For the page and its requests. `nonce` allows the editor's inline styles; `connect` is whom scripts may call. */
export function pageHeaders(nonce?: string, connect = "'self'"): Headers {
  const policy = [
    "default-src 'none'",
    `script-src 'self' ${SANDBOX_SCRIPT_SOURCES} ${STARTUP_SCRIPT_SOURCE}`,
    "worker-src 'self' blob:",
    `style-src 'self'${nonce === undefined ? "" : ` 'nonce-${nonce}'`}`,
    // Statements in HTML embed raster images; the sanitizer admits no other data URLs.
    "img-src 'self' data:",
    "font-src 'self'",
    `connect-src ${connect}`,
    // PDF statements open in the browser's own viewer.
    "frame-src 'self'",
    "object-src 'self'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
  ];
  return { ...COMMON, "content-security-policy": policy.join("; "), "x-frame-options": "DENY" };
}

/** For the manual, which has no script, and a form for its search. */
export const MANUAL_HEADERS: Headers = {
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "content-security-policy":
    "default-src 'none'; style-src 'self'; img-src 'self' data:; form-action 'self'; frame-ancestors 'none'; base-uri 'none'",
};

/** For a package's files. The page can show them, but they can never run a script, even when opened directly. */
export function fileHeaders(type: string): Headers {
  // A sandboxed document cannot display a PDF.
  const policy =
    type === "application/pdf"
      ? "frame-ancestors 'self'; base-uri 'none'; script-src 'none'"
      : "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'; base-uri 'none'; sandbox";
  return { ...COMMON, "content-security-policy": policy, "x-frame-options": "SAMEORIGIN" };
}
