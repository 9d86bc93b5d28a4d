/** Saves a spreadsheet that the node has sent. */
import type { ReplyOf } from "../../node.ts";

export type Spreadsheet = ReplyOf<"grades">;

/** Long enough for the browser to start the download. */
const URL_LIFETIME_MS = 60_000;

export function saveSpreadsheet(sheet: Spreadsheet, format: "xlsx" | "csv"): void {
  const content = format === "csv" ? sheet.csv : Uint8Array.from(atob(sheet.xlsx), (byte) => byte.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: `${sheet.name}.${format}` }).click();
  setTimeout(() => URL.revokeObjectURL(href), URL_LIFETIME_MS);
}
