/** The operations with which someone trains on an archived contest. */
import * as v from "valibot";
import type { Contracts, TypesOf } from "./operation.ts";
import { name } from "./schemas.ts";
import { SOLUTION_OPERATIONS } from "./solutions.ts";

export const ARCHIVE_OPERATIONS = {
  "start-virtual": { request: v.object({ name }), allow: ["owner"] },
  "end-virtual": { allow: ["owner"] },
  solutions: SOLUTION_OPERATIONS.solutions,
  solution: SOLUTION_OPERATIONS.solution,
} satisfies Contracts;

export type ArchiveOperations = TypesOf<typeof ARCHIVE_OPERATIONS>;
