/**
 * `node scripts/record-release.ts COMMIT`, run in a checkout of that release, records its operations and REST routes in
 * `test/fixtures/released/`. `test/released/` holds later versions to them.
 */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { type JsonSchema, toJsonSchema } from "@valibot/to-json-schema";
import type * as v from "valibot";
import { GUEST_OPERATIONS } from "../src/api/operations/guests.ts";
import type { Contract } from "../src/api/operations/operation.ts";
import { nothing } from "../src/api/operations/schemas.ts";
import { OPERATIONS } from "../src/api/operations/table.ts";
import { ROUTES } from "../src/servers/integrations/rest/index.ts";
import { shippedSources } from "./sources.ts";

const ROOT = path.resolve(import.meta.dirname, "..");

interface Endpoint {
  /** The roles or the scope that may call it. */
  readonly allow: readonly string[];
  readonly request: readonly string[];
  readonly required: readonly string[];
  readonly reply?: readonly string[];
}

/** Every field with its type or its values, such as `files.name:string` and `format=csv`. */
function fieldsOf(schema: JsonSchema | boolean, name = ""): string[] {
  if (typeof schema === "boolean") return [];
  const alternatives = [schema.anyOf, schema.oneOf, schema.allOf, schema.items].flatMap((each) => each ?? []);
  const nested = [
    ...alternatives.flatMap((each) => fieldsOf(each, name)),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, each]) => fieldsOf(each, name ? `${name}.${key}` : key)),
  ];
  if (nested.length > 0 || name === "") return [...new Set(nested)];
  const values = schema.const === undefined ? schema.enum : [schema.const];
  return values?.map((value) => `${name}=${value as string}`) ?? [`${name}:${String(schema.type ?? "any")}`];
}

function endpointOf(allow: readonly string[], request: v.GenericSchema, reply?: v.GenericSchema): Endpoint {
  const input = toJsonSchema(request, { errorMode: "ignore" });
  const output = reply && { reply: fieldsOf(toJsonSchema(reply, { errorMode: "ignore" })) };
  return { allow, request: fieldsOf(input), required: input.required ?? [], ...output };
}

/** The operations by name, and the REST routes by method and path. */
export function endpoints(): Readonly<Record<string, Endpoint>> {
  const operations: [string, Contract][] = [...Object.entries(OPERATIONS), ...Object.entries(GUEST_OPERATIONS)];
  return Object.fromEntries([
    ...operations.map(([name, { allow, request = nothing }]) => [name, endpointOf(allow, request)] as const),
    ...ROUTES.map(
      (each) => [`${each.method} ${each.path}`, endpointOf([each.scope], each.request, each.reply)] as const,
    ),
  ]);
}

/** The modules that the package gets from the sources, without their extension. */
export function modulePaths(): readonly string[] {
  return shippedSources()
    .filter((file) => !file.startsWith("bin/launch/checkout/") && !file.endsWith(".d.ts"))
    .map((file) => file.replace(/\.ts$/, ""))
    .sort();
}

if (import.meta.main) {
  const commit = process.argv[2];
  if (commit === undefined) throw new Error("usage: node scripts/record-release.ts COMMIT");
  const prefix = path.join(ROOT, "test", "fixtures", "released", commit);
  const lines = Object.entries(endpoints()).map(([name, endpoint]) => JSON.stringify({ name, ...endpoint }));
  writeFileSync(`${prefix}.endpoints.jsonl`, `${lines.join("\n")}\n`);
}
