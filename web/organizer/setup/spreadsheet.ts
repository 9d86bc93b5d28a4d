/** Saves a spreadsheet that the node has sent. */
import type { ReplyOf } from "../../node.ts";
import { saveFile } from "../../parts/save-file.ts";

export type Spreadsheet = ReplyOf<"grades">;

export function saveSpreadsheet(sheet: Spreadsheet, format: "xlsx" | "csv"): void {
  const content = format === "csv" ? sheet.csv : Uint8Array.from(atob(sheet.xlsx), (byte) => byte.charCodeAt(0));
  saveFile(`${sheet.name}.${format}`, content);
}
