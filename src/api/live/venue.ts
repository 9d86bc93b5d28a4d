/** Handlers for an on-site contest: seats, balloons and printing. */
import { balloonsAt, setBalloonColour, setDelivered } from "../handlers/balloons.ts";
import { problemId } from "../handlers/machine.ts";
import { nameOf } from "../handlers/machines.ts";
import { sendMessage } from "../handlers/messages.ts";
import { markPrinted, pagesOf, printsOf } from "../handlers/printing.ts";
import type { Handlers } from "../operations/router.ts";
import type { VENUE_OPERATIONS } from "../operations/venue.ts";
import { devicesPage } from "../views/index.ts";
import type { Context } from "./context.ts";
import { Devices } from "../handlers/devices.ts";

export const VENUE_HANDLERS: Handlers<typeof VENUE_OPERATIONS, Context> = {
  devices: ({ node, state }, { search, limit }) => {
    const view = new Devices(node).view();
    return {
      type: "devices",
      ...(limit === undefined ? view : devicesPage(node.named(view), search, limit, state.now)),
    };
  },
  "move-team": async ({ node }, { team, device }) => await new Devices(node).move(team, device),
  "set-login-addresses": async ({ node }, { addresses }) => await new Devices(node).setAddresses(addresses),
  "name-desk": async ({ node }, request) => {
    await node.organizing.desk.section("machine-name").set(node.id, request.name, request.name);
  },
  venue: async ({ node }) => ({ type: "venue", ...(await node.organizing.venue.services()) }),
  "set-venue": async ({ node }, { service, isOn }) =>
    await node.organizing.venue.set(service, isOn, nameOf(node, node.id)),
  "place-team": async ({ node }, { team, place }) => {
    await node.organizing.desk.section("place").set(team, place.trim(), nameOf(node, node.id));
  },
  "send-message": async ({ node }, request) => ({ type: "message-sent", teams: await sendMessage(node, request) }),
  balloons: async ({ node }, request) => ({ type: "balloons", ...(await balloonsAt(node, request)) }),
  "tick-balloon": async ({ node }, request) => {
    const balloon = { ...request, problem: problemId(node, request.problem) };
    await setDelivered(node, balloon, request.by ?? nameOf(node, node.id));
  },
  "colour-balloon": async ({ node }, request) => {
    await setBalloonColour(node, problemId(node, request.problem), request.colour, nameOf(node, node.id));
  },
  prints: ({ node }) => ({ type: "prints", prints: printsOf(node) }),
  "print-pages": async ({ node }, { id }) => ({ type: "print-pages", files: await pagesOf(node, id) }),
  "print-done": async ({ node }, request) => {
    await markPrinted(node, request.id, request.by ?? "");
  },
};
