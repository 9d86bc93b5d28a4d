/** Checks objects of the CLICS Contest API: by our own summary of it, and by its official schemas if they are here. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { Ajv2020 } from "ajv/dist/2020.js";
import { publicData } from "./public-data.ts";
import type { ApiVersion } from "../../src/clics/index.ts";

const { folder: OFFICIAL, skip } = publicData("schemas/clics");
if (skip) test("contest api: the official schemas", { skip });

const id = { type: "string", pattern: "^\\w(?:[\\w.-]{0,34}[\\w-])?$" };
const time = {
  type: "string",
  pattern: "^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3})?(?:Z|[+-]\\d\\d:\\d\\d)$",
};
const reltime = { type: "string", pattern: "^-?\\d+:[0-5]\\d:[0-5]\\d(?:\\.\\d{3})?$" };
const [text, flag, count] = [{ type: "string" }, { type: "boolean" }, { type: "integer", minimum: 0 }];
const orNull = (schema: object) => ({ anyOf: [schema, { type: "null" }] });
const list = (items: object) => ({ type: "array", items });
const object = (properties: Record<string, object>) => ({
  type: "object",
  properties,
  required: Object.keys(properties),
});

const state = object(
  Object.fromEntries(
    ["started", "frozen", "ended", "thawed", "finalized", "end_of_updates"].map((name) => [name, orNull(time)]),
  ),
);
const dated = { time, contest_time: reltime };
const cell = object({ problem_id: id, num_judged: count, num_pending: count });

/** The properties that clients rely on, in both versions. */
const OWN: Readonly<Record<string, object>> = {
  api_information: object({ version: text, version_url: text }),
  access: object({ capabilities: list(text), endpoints: list(object({ type: text, properties: list(text) })) }),
  contest: object({
    id,
    name: text,
    start_time: orNull(time),
    duration: reltime,
    scoreboard_type: { enum: ["pass-fail", "score"] },
  }),
  "judgement-type": object({ id, name: text, penalty: flag, solved: flag }),
  language: object({ id, name: text, entry_point_required: flag, extensions: list(text) }),
  problem: object({ id, label: text, name: text, ordinal: count, test_data_count: count }),
  group: object({ id, name: text }),
  organization: object({ id, name: text }),
  team: object({ id, name: text, label: text, group_ids: list(id) }),
  state,
  submission: object({
    id,
    language_id: id,
    problem_id: id,
    team_id: id,
    ...dated,
    files: list(object({ href: text, mime: text })),
  }),
  judgement: object({ id, submission_id: id, judgement_type_id: orNull(id), start_time: time, end_time: orNull(time) }),
  run: object({ id, judgement_id: id, ordinal: count, judgement_type_id: id, ...dated }),
  clarification: object({ id, problem_id: orNull(id), text, ...dated }),
  award: object({ id, citation: text, team_ids: list(id) }),
  scoreboard: object({
    ...dated,
    state,
    rows: list(object({ rank: count, team_id: id, score: { type: "object" }, problems: list(cell) })),
  }),
  "event-feed": object({ type: text, id: orNull(id), data: orNull({ type: "object" }) }),
};

/** Returns a function that describes what is wrong with a value of the named type, or returns undefined. */
export function schemaChecker(version: ApiVersion): (name: string, value: unknown) => string | undefined {
  const ajv = new Ajv2020({ strict: false, allErrors: true });
  for (const [name, schema] of Object.entries(OWN)) ajv.addSchema(schema, name).addSchema(list(schema), `${name}s`);
  const official = new Map<string, string>();
  for (const file of existsSync(OFFICIAL) ? readdirSync(path.join(OFFICIAL, version)) : []) {
    const schema = JSON.parse(readFileSync(path.join(OFFICIAL, version, file), "utf8")) as { readonly $id: string };
    ajv.addSchema(schema);
    official.set(file, schema.$id);
  }
  return (name, value) => {
    for (const key of official.size === 0 ? [name] : [name, official.get(`${name}.json`) ?? ""]) {
      const check = ajv.getSchema(key);
      assert.ok(check, `there is a schema for ${name}`);
      if (check(value) !== true) return `${name}: ${ajv.errorsText(check.errors)}: ${JSON.stringify(value)}`;
    }
    return undefined;
  };
}

/** The name of the schema for one object of an endpoint. */
export function nameOf(endpoint: string): string {
  return endpoint.endsWith("s") ? endpoint.slice(0, -1) : endpoint;
}
