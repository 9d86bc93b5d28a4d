/**
 * The real page and its real server on made-up answers of a node: for looking at views, and for measuring them. What the node does is
 * tested where it stands.
 */
import path from "node:path";
import type { Operations, PageEvent } from "../../src/api/operations/index.ts";
import { Client, newAccess, type PageServer, servePage } from "../../src/servers/page/index.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");

/** By operation: the reply, or what makes it. */
export type Answers = Readonly<Record<string, unknown>>;

export interface Stage {
  /** Opens the page in a browser that has not been here. */
  readonly address: string;
  readonly server: PageServer;
  readonly tell: (event: PageEvent) => void;
  /** What the page asked, in its order. */
  readonly asked: { readonly operation: string; readonly request: unknown }[];
  readonly close: () => Promise<void>;
}

export async function openStage(
  answers: Answers,
  hello: Extract<PageEvent, { type: "hello" }>,
  files: (problem: string, file: string) => Uint8Array | undefined = () => undefined,
): Promise<Stage> {
  const listeners = new Set<(event: PageEvent) => void>();
  const asked: { operation: string; request: unknown }[] = [];
  const server = await servePage({
    access: newAccess(),
    port: 0,
    client: new Client(ROOT),
    backend: {
      call: async (operation, request) => {
        asked.push({ operation, request });
        const answer = answers[operation];
        if (answer === undefined)
          throw Object.assign(new Error(`no answer for ${operation}`), { code: "DIKAST_STAGE" });
        return await Promise.resolve(
          typeof answer === "function" ? (answer as (of: unknown) => unknown)(request) : answer,
        );
      },
      listen: (listener) => {
        listeners.add(listener);
        listener(hello);
        return () => listeners.delete(listener);
      },
      file: async (problem, file) => {
        const bytes = files(problem, file);
        return await Promise.resolve(bytes === undefined ? undefined : { path: file, bytes });
      },
    },
  });
  return {
    address: server.addressWithToken,
    server,
    asked,
    tell: (event) => {
      for (const listener of listeners) listener(event);
    },
    close: async () => await server.close(),
  };
}

/** Types an answer where it is written. */
export function answer<Name extends keyof Operations>(_: Name, reply: Operations[Name]["reply"]): unknown {
  return reply;
}
