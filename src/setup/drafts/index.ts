/** The contest folders that the setup page has opened. Backups and the bank read this without the rest of setup. */
import * as v from "valibot";
import { stateFile } from "../../../system/files/index.ts";

export const DRAFTS_FILE = stateFile("made.json", v.array(v.string()), {
  damaged: (file) =>
    Object.assign(new Error(`${file} is damaged; delete it and open your drafts again`), { code: "DIKAST_DAMAGED" }),
});

/** In a contest's folder. It keeps the files that were replaced or deleted. */
export const REPLACED_FOLDER = ".replaced";
