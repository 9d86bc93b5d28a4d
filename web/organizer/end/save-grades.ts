/** Downloads the grades, and says so if they may still change. */
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { saveSpreadsheet } from "../setup/spreadsheet.ts";

export async function saveGrades(format: "xlsx" | "csv", judgeHere = false): Promise<void> {
  const sheet = await call("grades", { judgeHere });
  saveSpreadsheet(sheet, format);
  if (sheet.warnings.length > 0) toast(gradeTexts().downloaded, { tone: "slow" });
}
