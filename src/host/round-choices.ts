/** What the organizer has switched on in a club's round stays on in its next one: balloons, printing and mail. */
import type { ClassHost } from "../classroom/operations/contests.ts";
import { contestsIn } from "../node/config/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";
import { INHERITED_KEY } from "./inheritance.ts";

/** It opens the last round, which may be closed, so the new one does not wait for this. */
export async function inheritChoices({ options, opener }: ClassHost, node: RunningNode): Promise<void> {
  const { desk, venue, mail } = node.organizing;
  if (desk.get(INHERITED_KEY) !== undefined) return;
  const last = contestsIn(options.root).find(({ contest }) => contest === node.organized?.previousRound);
  if (last === undefined) return;

  const { services, server } = await opener.withNode(
    last,
    async ({ organizing }) =>
      await Promise.resolve({ services: organizing.venue.choices(), server: organizing.mail.settings }),
  );
  const own = venue.choices();
  for (const [service, isOn] of services) if (!own.has(service)) await venue.set(service, isOn, "");
  if (server !== undefined && !mail.isOn) await mail.configure(server);
  await desk.write(INHERITED_KEY, last.contest, "");
}
