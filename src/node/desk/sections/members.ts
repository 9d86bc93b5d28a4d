/** The desk's sections for what a class or a club adds to one of its contests. */
import * as v from "valibot";
import { type Declaration, json, listOf, nodeId } from "./declaration.ts";

export const MEMBERS = {
  /** By the id of the key with which a member reads a contest that she was not in. It outlasts an erasure, as a ban. */
  visit: {
    key: "visit/",
    shape: json(v.object({ person: v.string(), key: v.string() })),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
    secretFields: ["key"],
  },
  /** The id of that key, by person. */
  visitor: {
    key: "visitor/",
    shape: json(nodeId),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** A part of another round's packed results, by that round and the part's index. A season can take megabytes. */
  season: {
    key: "season/",
    shape: json(v.object({ from: nodeId, count: v.number(), digest: v.string(), text: v.string() })),
    merge: "latest",
    isEscrowed: false,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Where a text of the log names erased people, by the text's hash. */
  mask: {
    key: "mask/",
    shape: json(listOf(v.tuple([v.number(), v.number()]))),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
