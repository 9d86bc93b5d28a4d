/** The questions of an import, undoing it, and grades for a learning platform. */
import { DISCLOSURE_WORDS, QUESTION_REASONS } from "../../../../src/classroom/rules/roster/index.ts";
import { translated } from "../../translated.ts";

export const listTexts = translated("organizer/lists", {
  disclosure: DISCLOSURE_WORDS,
  questions: "Who is who?",
  questionsMore:
    "Nothing is saved until you have decided these rows. Results and passwords stay with the person that you choose.",
  reasons: QUESTION_REASONS,
  someoneNew: "Someone new",
  suggested: "suggested",
  acceptAll: "Accept the suggestions",
  undoImport: (name: string) => `Undo the import into ${name}`,
  undoMerge: (name: string) => `Undo the merge of ${name}`,
  undoQuestion: (time: string) => `Undo the change of ${time}? No results are lost.`,
  undoEffects: {
    leave: "These leave the class:",
    return: "These come back:",
    revert: "These get their earlier details:",
  },
  exportFor: (platform: string) => `For ${platform}`,
});
