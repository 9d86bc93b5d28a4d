/**
 * Sends the trace of each judged submission to the OpenTelemetry collector that `OTEL_EXPORTER_OTLP_ENDPOINT` names. An
 * organizer's node sends all traces, and a participant's node sends its own.
 */
import Mutex from "p-mutex";
import { setTimeout, timeoutSignal } from "../../../../system/clock/index.ts";
import type { Notice } from "../../../../sessions/index.ts";
import type { NodeService } from "../../../api/service/index.ts";
import { reasonOf, request } from "../../../../system/http-client/index.ts";
import type { Hash, NodeId } from "../../../../protocol/model/index.ts";
import type { NodeNotice } from "../../../node/runtime/index.ts";
import { type OtlpIdentity, otlpOf } from "./otlp.ts";
import { percentDecoded } from "../../../../protocol/model/decoding.ts";

export interface Collector extends Omit<OtlpIdentity, "version"> {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads OpenTelemetry's standard variables. Returns undefined if they name no collector, or a message if they are
 * invalid.
 */
export function collectorIn(environment: Environment): Collector | string | undefined {
  // The specification treats an empty variable as unset, and accepts booleans in any letter case.
  const read = (name: string): string | undefined => environment[`OTEL_${name}`]?.trim() || undefined;
  const [base, whole] = [read("EXPORTER_OTLP_ENDPOINT"), read("EXPORTER_OTLP_TRACES_ENDPOINT")];
  const text = whole ?? (base && `${base.replace(/\/+$/, "")}/v1/traces`);
  if (text === undefined || read("SDK_DISABLED")?.toLowerCase() === "true") return undefined;
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol))
    return `OTEL_EXPORTER_OTLP_${whole === undefined ? "" : "TRACES_"}ENDPOINT is "${whole ?? base}"; expected a URL like http://HOST:4318`;
  const pairs = (read("EXPORTER_OTLP_TRACES_HEADERS") ?? read("EXPORTER_OTLP_HEADERS") ?? "")
    .split(",")
    .filter((pair) => pair.includes("="))
    .map((pair) => [pair.slice(0, pair.indexOf("=")).trim(), percentDecoded(pair.slice(pair.indexOf("=") + 1).trim())]);
  return {
    url: url.href,
    headers: Object.fromEntries(pairs) as Readonly<Record<string, string>>,
    serviceName: read("SERVICE_NAME") ?? "dikast",
  };
}

export interface TraceExportOptions {
  readonly node: {
    readonly id: NodeId;
    readonly organizing: { readonly isOrganizer: boolean };
    subscribe(listener: (notice: NodeNotice) => void): () => void;
  };
  readonly service: Pick<NodeService, "ask">;
  readonly collector: Collector;
  readonly version: string;
  /** Called once for each outage. */
  readonly onFailure: (reason: string) => void;
  /** How long to wait for all scoreboards to have the verdict. */
  readonly restMs?: number;
}

const REST_MS = 2_000;
const TIMEOUT_MS = 10_000;
/** Under heavier load some traces are dropped, because the contest comes first. */
const WAITING_MAX = 1_000;

/** Returns a function that stops the export. */
export function exportTraces(options: TraceExportOptions): () => void {
  const { node, restMs = REST_MS } = options;
  const waiting = new Set<Hash>();
  const stopped = new AbortController();
  let isBroken = false;
  const sendLock = new Mutex();
  const send = async (submission: Hash): Promise<void> => {
    waiting.delete(submission);
    if (stopped.signal.aborted) return;
    const reason = await sendOne(options, submission, stopped.signal);
    if (reason !== undefined && !isBroken && !stopped.signal.aborted) options.onFailure(reason);
    isBroken = reason !== undefined;
  };
  const unsubscribe = node.subscribe((notice) => {
    const { type, submission, submitter } = notice as Extract<Notice, { readonly type: "verdict-settled" }>;
    if (type !== "verdict-settled" || (submitter !== node.id && !node.organizing.isOrganizer)) return;
    if (waiting.size >= WAITING_MAX || waiting.has(submission)) return;
    waiting.add(submission);
    // Traces are built one at a time, because each queries several nodes.
    setTimeout(() => {
      void sendLock.withLock(async () => await send(submission));
    }, restMs).unref();
  });
  return () => {
    unsubscribe();
    stopped.abort();
  };
}

/** Returns the reason if the trace could not be sent. */
async function sendOne(
  { service, collector, version }: TraceExportOptions,
  submission: Hash,
  stopped: AbortSignal,
): Promise<string | undefined> {
  const { url, headers, serviceName } = collector;
  try {
    const { trace } = await service.ask("trace", { submission });
    if (trace.spans.length === 0) return undefined;
    const response = await request(url, {
      headers: { ...headers, "content-type": "application/json" },
      body: JSON.stringify(otlpOf(trace, { serviceName, version })),
      signal: AbortSignal.any([stopped, timeoutSignal(TIMEOUT_MS)]),
    });
    const { statusCode = 0 } = response.destroy();
    return statusCode >= 200 && statusCode < 300 ? undefined : `it answered ${statusCode}`;
  } catch (error) {
    return reasonOf(error);
  }
}
