/** Released names of src/tools/rest/index.ts, with the arguments that they had. */
import type { ToolsBackend } from "../src/servers/integrations/backend.ts";
import type { Call, Client } from "../src/servers/integrations/client.ts";
import * as rest from "../src/servers/integrations/rest/index.ts";

export { CALLS_MAX, OPENAPI_FILE } from "../src/servers/integrations/rest/index.ts";

export type RestCall = Omit<Call, "client"> & { readonly asker: Client };

export class Rest extends rest.Rest {
  override async answer(call: Call | RestCall): Promise<void> {
    await super.answer("asker" in call ? { ...call, client: call.asker } : call);
  }
}

type RestRequest = Omit<Call, "client" | "path"> & { readonly backend: ToolsBackend; readonly id: string };

export interface Route extends Omit<rest.Route, "answer"> {
  readonly answer: (request: RestRequest) => ReturnType<typeof rest.runRoute>;
}

export const ROUTES: readonly Route[] = rest.ROUTES.map((route) => ({
  ...route,
  answer: async ({ backend, id, ...call }) => {
    const path = route.path
      .split("/")
      .slice(1)
      .map((part) => (part.startsWith("{") ? id : part));
    return await rest.runRoute(route, backend, { ...call, path });
  },
}));
