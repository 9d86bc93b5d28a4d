/** The operations that only an archived contest has. */
import * as v from "valibot";
import type { Solution } from "../archive/training/published-contest.ts";
import type { SourceReply } from "../handlers/source-reply.ts";
import type { ProblemPage } from "../views/index.ts";
import { type Contracts, typed, type TypesOf } from "./operation.ts";
import { name, problem, text } from "./schemas.ts";

export const ARCHIVE_OPERATIONS = {
  "start-virtual": { request: v.object({ name }), allow: ["owner"] },
  "end-virtual": { allow: ["owner"] },
  solutions: {
    request: v.object({ problem }),
    reply: typed<{ type: "solutions"; solutions: readonly Solution[]; editorial: ProblemPage | null }>(),
    allow: ["owner"],
  },
  solution: { request: v.object({ problem, id: text(500) }), reply: typed<SourceReply>(), allow: ["owner"] },
} satisfies Contracts;

export type ArchiveOperations = TypesOf<typeof ARCHIVE_OPERATIONS>;
