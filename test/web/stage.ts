/** Serves the real page with canned replies instead of a node, for testing and measuring views. */
import path from "node:path";
import type { Operations, PageEvent } from "../../src/api/operations/index.ts";
import { Client, newAccess, type PageServer, servePage } from "../../src/servers/page/index.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");

/** Maps an operation to its reply, or to a function that returns it. */
export type Answers = Readonly<Record<string, unknown>>;

export interface Stage {
  /** Includes the access token. */
  readonly address: string;
  readonly server: PageServer;
  readonly emit: (event: PageEvent) => void;
  /** The page's requests, in order. */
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
    emit: (event) => {
      for (const listener of listeners) listener(event);
    },
    close: async () => await server.close(),
  };
}

/** Type-checks a canned reply. */
export function answer<Name extends keyof Operations>(_: Name, reply: Operations[Name]["reply"]): unknown {
  return reply;
}
