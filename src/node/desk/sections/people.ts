/** The desk's sections for a contest's people. */
import * as v from "valibot";
import { type Declaration, json } from "./declaration.ts";

const record = json(v.looseObject({}));

export const PEOPLE = {
  team: {
    key: "team/",
    shape: record,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: "with-person",
    isErasedWithPerson: false,
    affectsGrades: true,
  },
  joined: {
    key: "joined/",
    shape: record,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: "with-person",
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  reset: {
    key: "reset/",
    shape: record,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: "with-person",
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  person: {
    key: "person/",
    shape: record,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  class: {
    key: "class",
    shape: record,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  "class-progress": {
    key: "class-progress",
    shape: json(v.number()),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
