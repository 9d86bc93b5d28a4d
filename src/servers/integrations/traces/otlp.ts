/**
 * Converts a submission's timeline to OTLP/HTTP JSON: one trace for each submission and one resource for each node. The
 * ids derive from the submission's id.
 */
import { createHash } from "node:crypto";
import type { Trace, TraceSpan } from "../../../api/operations/index.ts";

interface Attribute {
  readonly key: string;
  readonly value: { readonly stringValue: string } | { readonly intValue: string };
}

export interface OtlpIdentity {
  /** `OTEL_SERVICE_NAME` */
  readonly serviceName: string;
  readonly version: string;
}

const INTERNAL = 1;

/** The body of `POST /v1/traces`, for a trace with at least one span. */
export function otlpOf(trace: Trace, identity: OtlpIdentity): object {
  const { submission, spans } = trace;
  const { submission: id, submitter, problem, language, verdict } = submission;
  const begun = Math.min(...spans.map(({ from }) => from));
  const ended = Math.max(...spans.map(({ to }) => to));
  const root = {
    ...idsOf(id),
    name: "submission",
    ...timesOf(begun, ended),
    attributes: attributesOf({ submission: id, problem, language, verdict, attempts: submission.attempt }),
  };
  const nodes = new Map<string, { readonly displayName: string; readonly spans: object[] }>();
  const of = (node: string, displayName: string): object[] => {
    const known = nodes.get(node) ?? { displayName, spans: [] };
    nodes.set(node, known);
    return known.spans;
  };
  of(submitter, spans.find(({ node }) => node === submitter)?.displayName ?? "").push(root);
  for (const span of spans) of(span.node, span.displayName).push(childOf(id, span));
  return {
    resourceSpans: [...nodes].map(([node, { displayName, spans: own }]) => ({
      resource: {
        attributes: attributesOf({
          "service.name": identity.serviceName,
          "service.version": identity.version,
          "service.instance.id": node,
          "dikast.name": displayName === "" ? null : displayName,
        }),
      },
      scopeSpans: [{ scope: { name: "dikast", version: identity.version }, spans: own }],
    })),
  };
}

function idsOf(submission: string): { readonly traceId: string; readonly spanId: string } {
  return { traceId: submission.slice(0, 32), spanId: submission.slice(32, 48) };
}

function childOf(submission: string, { name, node, attempt, from, to }: TraceSpan): object {
  const { traceId, spanId: parentSpanId } = idsOf(submission);
  const text = `${submission}/${name}/${node}/${attempt}`;
  const spanId = createHash("sha256").update(text).digest("hex").slice(0, 16);
  return { traceId, spanId, parentSpanId, name, ...timesOf(from, to), attributes: attributesOf({ attempt }) };
}

function timesOf(from: number, to: number): object {
  return { kind: INTERNAL, startTimeUnixNano: `${Math.round(from)}000000`, endTimeUnixNano: `${Math.round(to)}000000` };
}

/** Null values are left out. This format writes 64-bit numbers as strings. */
function attributesOf(values: Readonly<Record<string, string | number | null>>): readonly Attribute[] {
  return Object.entries(values).flatMap(([key, value]) => {
    if (value === null) return [];
    return [{ key, value: typeof value === "number" ? { intValue: String(value) } : { stringValue: value } }];
  });
}
