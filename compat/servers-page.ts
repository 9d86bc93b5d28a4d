import type * as v from "valibot";
import type { Contract } from "../src/api/operations/operation.ts";

/** A contract and its handler in one object, for a subclass of `OrganizerBackend`. */
export const backendOperation = <Schema extends v.GenericSchema, const Reply>(
  row: Contract & { readonly request: Schema; run(target: unknown, request: v.InferOutput<Schema>): Reply },
) => row;
