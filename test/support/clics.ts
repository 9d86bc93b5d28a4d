/** The schemas of the CLICS Contest API's own specification. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import type { ApiVersion } from "../../src/clics/index.ts";

const SCHEMAS = path.resolve(import.meta.dirname, "..", "..", "..", "shared", "schemas", "clics");
/** For tests: false, or why they cannot run here. */
export const skipWithoutSchemas = existsSync(SCHEMAS) ? false : `the specification's schemas are not at ${SCHEMAS}`;

/** The fault of a value by the specification's own schema; undefined: none. */
export function schemaChecker(version: ApiVersion): (name: string, value: unknown) => string | undefined {
  const ajv = new Ajv2020({ strict: false, allErrors: true });
  const ids = new Map<string, string>();
  for (const file of readdirSync(path.join(SCHEMAS, version))) {
    const schema = JSON.parse(readFileSync(path.join(SCHEMAS, version, file), "utf8")) as { readonly $id: string };
    ajv.addSchema(schema);
    ids.set(file, schema.$id);
  }
  return (name, value) => {
    const check = ajv.getSchema(ids.get(`${name}.json`) ?? "");
    assert.ok(check, `there is a schema for ${name}`);
    return check(value) === true ? undefined : `${name}: ${ajv.errorsText(check.errors)}: ${JSON.stringify(value)}`;
  };
}

/** The name of the schema for one object of an endpoint. */
export function nameOf(endpoint: string): string {
  return endpoint.endsWith("s") ? endpoint.slice(0, -1) : endpoint;
}
