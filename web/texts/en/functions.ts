/** Function problems. The terminal describes a call with the same sentences. */
import { CALL_SENTENCES } from "../../../protocol/model/functions/call-report.ts";
import { translated } from "../translated.ts";

export const functionTexts = translated("functions", {
  ...CALL_SENTENCES,
  printed: "Printed text (not judged)",
});
