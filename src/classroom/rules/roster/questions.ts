/** A row of an import that the clues do not decide, as the commands, the API and the page share it. */

export const NEW_PERSON = "new";

export interface ImportQuestion {
  /** Counts the list's people from 1, without its headings. */
  readonly row: number;
  readonly name: string;
  readonly details: string;
  readonly reason: keyof typeof QUESTION_REASONS;
  readonly candidates: readonly {
    readonly id: string;
    readonly name: string;
    readonly username: string;
    readonly details: string;
  }[];
  /** Like `answer`, a candidate's id or `new`. */
  readonly suggestion: string;
  readonly answer: string | null;
}

/** By the number of the row. */
export type ImportAnswers = Readonly<Record<string, string>>;

export const QUESTION_REASONS = {
  unclear: "The clues do not point to exactly one person.",
  username: "This username belongs to someone else, who would get another one.",
  "other-class": "This would rename or move someone who is in another class.",
};

export function described({ name, details }: { readonly name: string; readonly details: string }): string {
  return details === "" ? name : `${name} (${details})`;
}

export function questionText(question: ImportQuestion): string {
  return `row ${question.row}, ${described(question)}`;
}
