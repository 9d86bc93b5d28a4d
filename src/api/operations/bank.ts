/** Operations on the bank of problems. A problem is named by its id, and a club by its id or name. */
import * as v from "valibot";
import {
  type BankImport,
  DIFFICULTIES,
  type LibraryPage,
  type PracticeListView,
  TOPIC_CHARACTERS_MAX,
  TOPICS_MAX,
} from "../views/index.ts";
import { line, UPLOAD_OPERATIONS } from "./editor.ts";
import { type Contracts, typed } from "./operation.ts";
import { flag, integer, name, text } from "./schemas.ts";

const SELECTED_MAX = 500;

const problems = v.pipe(v.array(text(100)), v.maxLength(SELECTED_MAX));
const topics = v.pipe(v.array(text(TOPIC_CHARACTERS_MAX)), v.maxLength(TOPICS_MAX));

export const librarySearch = {
  search: v.optional(text(200), ""),
  /** It follows another request of the same view, so the folders are not read again. */
  isRefining: flag,
};

export const BANK_OPERATIONS = {
  /** One page of the problems that pass all filters. `list` keeps those of a practice list, in its order. */
  bank: {
    request: v.object({
      ...librarySearch,
      class: line,
      topic: v.optional(text(TOPIC_CHARACTERS_MAX), ""),
      difficulty: v.nullish(v.picklist(DIFFICULTIES), null),
      isUnseen: flag,
      list: v.optional(text(100), ""),
      order: v.optional(v.picklist(["name", "difficulty"]), "name"),
      offset: v.optional(integer(0), 0),
    }),
    reply: typed<{ type: "bank"; lists: readonly PracticeListView[] } & LibraryPage>(),
    allow: ["owner"],
  },
  /** Like `upload-begin`, with room for a whole archive of problems. */
  "bank-upload-begin": { ...UPLOAD_OPERATIONS["upload-begin"], allow: ["owner"] },
  "bank-upload-pieces": { ...UPLOAD_OPERATIONS["upload-pieces"], allow: ["owner"] },
  "bank-upload-end": {
    request: v.object({ upload: line }),
    reply: typed<{ type: "bank-import" } & BankImport>(),
    allow: ["owner"],
  },
  /** A field that is left out keeps its value. */
  "edit-bank-problems": {
    request: v.object({
      problems,
      topics: v.optional(topics),
      addedTopics: v.optional(topics),
      difficulty: v.optional(v.nullable(v.picklist(DIFFICULTIES))),
    }),
    allow: ["owner"],
  },
  "remove-from-bank": { request: v.object({ problems }), allow: ["owner"] },
  /** Adds to the open draft those that it does not have. */
  "take-from-bank": { request: v.object({ problems }), allow: ["owner"] },
  /** `list` is an id or a name. Adding problems to an unknown name creates the list. */
  "edit-practice-list": {
    request: v.object({
      class: line,
      list: name,
      name: v.optional(name),
      add: v.optional(problems),
      remove: v.optional(problems),
    }),
    allow: ["owner"],
  },
  "delete-practice-list": { request: v.object({ class: line, list: name }), allow: ["owner"] },
} satisfies Contracts;
