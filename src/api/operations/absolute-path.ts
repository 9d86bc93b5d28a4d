/** A field that names a file on the node's machine. It is not in schemas.ts, which browsers load too. */
import path from "node:path";
import * as v from "valibot";
import { text } from "./schemas.ts";

export const absolutePath = v.pipe(
  text(4096),
  v.check((value) => path.isAbsolute(value), "must be an absolute path"),
);
