/**
 * A node that has signed in as a team is that team's host when no other answers, so the team can submit while the
 * organizers' machines are off. The server listens on loopback only, and is not announced to other nodes.
 */
import { GuestService, type ServiceOptions } from "../api/service/index.ts";
import { serveGuests } from "../servers/guests/index.ts";

export interface OwnHost {
  readonly address: string;
  close(): Promise<void>;
}

export async function openOwnHost(options: ServiceOptions): Promise<OwnHost> {
  const service = new GuestService(options, { isAnnounced: false });
  // No browser opens this address, so there is no page to build.
  const client = { files: async () => await Promise.reject(new Error("this host has no page")) };
  const server = await serveGuests({ address: "127.0.0.1", port: 0, desk: service, client });
  const address = `http://127.0.0.1:${server.port}`;
  service.open([address]);
  return {
    address,
    async close() {
      service.close();
      await server.close();
    },
  };
}
