/** The list of contest folders that the setup page has opened. Backups read it without loading the rest of setup. */
import * as v from "valibot";
import { stateFile } from "../../../system/files/index.ts";
import { SetupError } from "../errors.ts";

export const DRAFTS_FILE = stateFile("made.json", v.array(v.string()), {
  damaged: (file) => new SetupError("DIKAST_DAMAGED", `${file} is damaged; delete it and open your drafts again`),
});

/** In a contest's folder. It keeps the files that were replaced or deleted. */
export const REPLACED_FOLDER = ".replaced";
