/** `node scripts/openapi.ts` writes the REST API's OpenAPI file from its routes. A test checks that it is current. */
import { writeFileSync } from "node:fs";
import { toJsonSchema, toJsonSchemaDefs } from "@valibot/to-json-schema";
import type * as v from "valibot";
import { OPENAPI_FILE, type Route, ROUTES } from "../src/servers/integrations/rest/index.ts";
import { Fault, NewSubmission, SCHEMAS } from "../src/servers/integrations/rest/schemas.ts";

const OPTIONS = {
  target: "draft-2020-12",
  // Custom checks and conversions have no JSON Schema.
  errorMode: "ignore",
  overrideRef: ({ referenceId }: { readonly referenceId: string }) => `#/components/schemas/${referenceId}`,
} as const;

const ERRORS: Readonly<Record<number, string>> = {
  400: "The request is invalid.",
  401: "The token is missing, unknown, revoked or expired.",
  403: "The token lacks the scope, or the contest forbids the request.",
  404: "Not found.",
  409: "Not possible now: the contest has not started, is paused or is over, or the problem is not open.",
  413: "The request is too large.",
  415: "The body is neither JSON nor a form.",
  429: "Too many requests. Try again after `Retry-After` seconds.",
};

const SUBMISSION_FORM = {
  type: "object",
  properties: {
    problem: { type: "string" },
    language: { type: "string" },
    file: { type: "array", items: { type: "string", format: "binary" }, description: "The main file comes first." },
  },
  required: ["problem", "file"],
};

function jsonSchemaOf(schema: v.GenericSchema): ReturnType<typeof toJsonSchema> {
  const {
    $schema: _dialect,
    $defs: _definitions,
    ...rest
  } = toJsonSchema(schema, { ...OPTIONS, definitions: SCHEMAS });
  return rest;
}

function contentOf(schema: v.GenericSchema, type = "application/json"): object {
  return { [type]: { schema: jsonSchemaOf(schema) } };
}

function inputsOf({ method, path, request }: Route): object {
  const { properties = {}, required = [], ...rest } = jsonSchemaOf(request);
  const inPath = (name: string): boolean => path.includes(`{${name}}`);
  const parameters = Object.entries(properties)
    .filter(([name]) => method === "GET" || inPath(name))
    .map(([name, schema]) => ({
      name,
      in: inPath(name) ? "path" : "query",
      required: required.includes(name),
      schema,
    }));
  if (method === "GET") return parameters.length === 0 ? {} : { parameters };
  const others = {
    properties: Object.fromEntries(Object.entries(properties).filter(([name]) => !inPath(name))),
    required: required.filter((name) => !inPath(name)),
  };
  const content = {
    "application/json": { schema: "$ref" in rest ? rest : { ...rest, ...others } },
    ...(request === NewSubmission ? { "multipart/form-data": { schema: SUBMISSION_FORM } } : {}),
  };
  return { ...(parameters.length === 0 ? {} : { parameters }), requestBody: { required: true, content } };
}

function operationOf(route: Route): object {
  const { id, summary, scope, method, reply, isStream, errors = [] } = route;
  const location = route.request === NewSubmission ? { headers: { Location: { schema: { type: "string" } } } } : {};
  const success = {
    description: "Success.",
    content: contentOf(reply, isStream && "application/x-ndjson"),
    ...location,
  };
  const failures = [...errors, 401, 403, 429].map((status) => [status, { $ref: `#/components/responses/${status}` }]);
  return {
    operationId: id,
    summary,
    description: `Requires the scope \`${scope}\`.`,
    security: [{ token: [scope] }],
    ...inputsOf(route),
    responses: { [method === "GET" ? 200 : 201]: success, ...Object.fromEntries(failures) },
  };
}

export function openApiDocument(): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of ROUTES) (paths[route.path] ??= {})[route.method.toLowerCase()] = operationOf(route);
  const responses = Object.entries(ERRORS).map(([status, description]) => {
    const headers = status === "429" ? { headers: { "Retry-After": { schema: { type: "integer" } } } } : {};
    return [status, { description, content: contentOf(Fault), ...headers }];
  });
  return {
    openapi: "3.1.0",
    info: {
      title: "The REST API of a dikast node",
      version: "1",
      description:
        "`dikast join --api` or `dikast sage --api` serves it under `/rest`. `dikast token new` creates a token.",
    },
    servers: [{ url: "http://127.0.0.1:9080/rest" }],
    paths,
    components: {
      securitySchemes: { token: { type: "http", scheme: "bearer" } },
      responses: Object.fromEntries(responses),
      schemas: toJsonSchemaDefs(SCHEMAS, OPTIONS),
    },
  };
}

if (import.meta.main) writeFileSync(OPENAPI_FILE, `${JSON.stringify(openApiDocument(), null, 2)}\n`);
