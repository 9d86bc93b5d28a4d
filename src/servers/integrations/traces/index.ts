/**
 * Sends the way of each judged submission to an OpenTelemetry collector, where the environment names one (`OTEL_EXPORTER_OTLP_ENDPOINT`):
 * an organizers' node of all submissions, a participant's of its own.
 */
import type { Notice } from "../../../../sessions/index.ts";
import type { NodeService } from "../../../api/service/index.ts";
import type { Hash, NodeId } from "../../../model/index.ts";
import type { NodeNotice } from "../../../node/runtime/index.ts";
import { type OtlpIdentity, otlpOf } from "./otlp.ts";

export interface Collector extends Omit<OtlpIdentity, "version"> {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** By OpenTelemetry's own variables; undefined: none is named; a text: why it cannot be used. */
export function collectorIn(environment: Environment): Collector | string | undefined {
  const [base, whole] = ["OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"].map(
    (name) => environment[name]?.trim() || undefined,
  );
  const text = whole ?? (base && `${base.replace(/\/+$/, "")}/v1/traces`);
  if (text === undefined || environment["OTEL_SDK_DISABLED"] === "true") return undefined;
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol))
    return `OTEL_EXPORTER_OTLP_ENDPOINT is "${base ?? whole}"; expected is http://HOST:4318`;
  const pairs = (environment["OTEL_EXPORTER_OTLP_TRACES_HEADERS"] ?? environment["OTEL_EXPORTER_OTLP_HEADERS"] ?? "")
    .split(",")
    .filter((pair) => pair.includes("="))
    .map((pair) => [pair.slice(0, pair.indexOf("=")).trim(), decoded(pair.slice(pair.indexOf("=") + 1).trim())]);
  return {
    url: url.href,
    headers: Object.fromEntries(pairs) as Readonly<Record<string, string>>,
    serviceName: environment["OTEL_SERVICE_NAME"] || "dikast",
  };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export interface TraceExportOptions {
  readonly node: {
    readonly id: NodeId;
    readonly organizing: { readonly isEntitled: boolean };
    subscribe(listener: (notice: NodeNotice) => void): () => void;
  };
  readonly service: Pick<NodeService, "ask">;
  readonly collector: Collector;
  readonly version: string;
  /** Told once until it works again. */
  readonly onFailure: (reason: string) => void;
  /** Until all boards have the verdict. */
  readonly restMs?: number;
}

const REST_MS = 2_000;
const ANSWER_MS = 10_000;
/** Under more pressure some submissions have no trace: the contest comes first. */
const WAITING_MAX = 1_000;

/** Returns what ends it. */
export function exportTraces(options: TraceExportOptions): () => void {
  const { node, restMs = REST_MS } = options;
  const waiting = new Set<Hash>();
  const leaving = new AbortController();
  let isBroken = false;
  let last: Promise<void> = Promise.resolve();
  const send = async (submission: Hash): Promise<void> => {
    waiting.delete(submission);
    if (leaving.signal.aborted) return;
    const reason = await sendOne(options, submission, leaving.signal);
    if (reason !== undefined && !isBroken && !leaving.signal.aborted) options.onFailure(reason);
    isBroken = reason !== undefined;
  };
  const leave = node.subscribe((notice) => {
    const { type, submission, submitter } = notice as Extract<Notice, { readonly type: "verdict-settled" }>;
    if (type !== "verdict-settled" || (submitter !== node.id && !node.organizing.isEntitled)) return;
    if (waiting.size >= WAITING_MAX || waiting.has(submission)) return;
    waiting.add(submission);
    // One after the other: each asks some nodes.
    setTimeout(() => {
      last = last.then(async () => await send(submission));
    }, restMs).unref();
  });
  return () => {
    leave();
    leaving.abort();
  };
}

/** Why it could not be sent. */
async function sendOne(
  { service, collector, version }: TraceExportOptions,
  submission: Hash,
  leaving: AbortSignal,
): Promise<string | undefined> {
  const { url, headers, serviceName } = collector;
  try {
    const { trace } = await service.ask("trace", { submission });
    if (trace.spans.length === 0) return undefined;
    const response = await fetch(url, {
      method: "POST",
      headers: { ...headers, "content-type": "application/json" },
      body: JSON.stringify(otlpOf(trace, { serviceName, version })),
      redirect: "error",
      signal: AbortSignal.any([leaving, AbortSignal.timeout(ANSWER_MS)]),
    });
    await response.body?.cancel();
    return response.ok ? undefined : `it answered ${response.status}`;
  } catch (error) {
    const { cause, message } = error as Error;
    return cause instanceof Error ? cause.message : message;
  }
}
