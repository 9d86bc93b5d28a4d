/**
 * What the organizer has switched on in a club's round stays on in its next one: balloons, printing, mail and the STUN
 * server.
 *
 * The desk notes that the switches were copied, so that happens only once. `venue` has the switches for balloons and
 * printing.
 */
import { presetIn } from "../api/service/index.ts";
import type { ClassHost } from "../classroom/operations/contests.ts";
import { contestsIn } from "../node/config/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";

/** This may have to open the last round, which takes a while, so the new round's start does not wait for it. */
export async function inheritChoices(
  { options, opener }: ClassHost,
  node: RunningNode,
  directory: string,
): Promise<void> {
  const { desk, venue, mail } = node.organizing;
  if (desk.setting("inherited-choices").get() !== undefined) return;
  const lastRound = contestsIn(options.root).find(({ contest }) => contest === node.organized?.previousRound);
  if (lastRound === undefined) return;

  const { services, server, stun } = await opener.withNode(
    lastRound,
    async ({ organizing }) =>
      await Promise.resolve({
        services: organizing.venue.choices(),
        server: organizing.mail.settings,
        stun: organizing.desk.setting("stun").get(),
      }),
  );

  // What the organizer has already chosen in the new round wins.
  const ownChoices = venue.choices();
  for (const [service, isOn] of services) if (!ownChoices.has(service)) await venue.set(service, isOn, "");
  if (server !== undefined && !mail.isOn) await mail.configure(server);
  // Like the public address, it does not pass to a lesson, homework or an exam: it would learn the pupils' addresses.
  const isRound = (await presetIn(directory)) === undefined;
  if (isRound && stun !== undefined && desk.setting("stun").get() === undefined) await desk.setting("stun").set(stun);
  await desk.setting("inherited-choices").set(lastRound.contest);
}
