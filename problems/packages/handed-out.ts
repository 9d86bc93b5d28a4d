/** The places in a package that a bundle can draw on. `audiences/` decides which of their files it gets. */
import { ROOT_STATEMENTS } from "../../protocol/model/statement-files.ts";

export const ROOT_FILES = new Set(["problem.yaml", "domjudge-problem.ini", ".timelimit", ...ROOT_STATEMENTS]);
export const FOLDERS = [
  "statement",
  "problem_statement",
  "attachments",
  "include",
  "output_validator",
  "output_validators",
  "graders",
  "manager",
  "data/sample",
  "data/secret",
];

/** Authors' notes about a test, which reveal its purpose. */
export const NOTES = /\.(?:hint|desc|png|jpg|jpeg|svg)$/;
export const SETTINGS = /^data\/(?:testdata|test_group)\.yaml$/;
/** Whether a file or folder at this path could be part of the bundle. */
export function isHandedOut(path: string): boolean {
  if (!path.includes("/")) return ROOT_FILES.has(path) || FOLDERS.some((folder) => folder.split("/")[0] === path);
  if (NOTES.test(path) && path.startsWith("data/")) return false;
  return FOLDERS.some((folder) => path === folder || path.startsWith(`${folder}/`)) || SETTINGS.test(path);
}
