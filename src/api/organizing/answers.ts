/** The operations of those who run the contest. Every one is refused at a node whose orders do not count. */
import path from "node:path";
import { ordersOf } from "../../../sessions/index.ts";
import { type NodeId, parseHash, parseNodeId } from "../../model/index.ts";
import { BundleFiles } from "../../node/bundles/index.ts";
import { membershipIn } from "../../node/config/index.ts";
import {
  askNode,
  type Fields,
  malformed,
  type OperationHooks,
  OperationError,
  problemIn,
  submitRequest,
} from "../answers.ts";
import { inviteOf, type ServiceNode, type ServiceOptions } from "../handlers/node-info.ts";
import type { OrganizerOperations } from "../operations/organizing.ts";
import { balloonViews, colourBalloon, tickBalloon } from "../handlers/balloons.ts";
import { machinesOf, nameOf, organizersOf, placeKeyOf } from "../handlers/machines.ts";
import { pagesOf, printed, printsOf } from "../handlers/printing.ts";

type Name = keyof OrganizerOperations;
type Answer<N extends Name> = (
  options: ServiceOptions,
  request: Fields,
  hooks: OperationHooks<never>,
) => Promise<OrganizerOperations[N]["reply"]>;

const DONE = { type: "done" } as const;
const REASON_CHARACTERS_MAX = 200;
const NAME_CHARACTERS_MAX = 60;

export const ORGANIZING: { readonly [N in Name]: Answer<N> } = {
  invitation: organizer(async ({ node }, { validMs = null }) => {
    if (validMs !== null && !(Number.isSafeInteger(validMs) && (validMs as number) > 0))
      throw malformed("`validMs` is no time");
    const invite = inviteOf(node, validMs === null ? null : Date.now() + (validMs as number));
    return { type: "invitation", invite, canExpire: node.organized?.token != null };
  }),
  machines: organizer(async ({ node }) => ({
    type: "machines",
    machines: await machinesOf(node),
    organizers: organizersOf(node),
    diskWarning: node.diskWarning(),
  })),
  "open-contest": organizer(async ({ node }, { inMs = null }) => {
    if (inMs !== null && !(Number.isSafeInteger(inMs) && (inMs as number) >= 0)) throw malformed("`inMs` is no time");
    await askNode(node, { type: "open-contest", inMs });
    return { type: "opening" };
  }),
  ban: organizer(async ({ node }, request) => {
    const banned = { type: "ban", node: nodeIn(request["node"]), reason: textIn(request, "reason") };
    await askNode(node, banned);
    return DONE;
  }),
  "hand-over": organizer(async ({ node }, request) => await passed(node, nodeIn(request["to"]), false)),
  // An organizer that has handed over is none any more; the node refuses where it never was one.
  "take-back": async ({ node }, request) => await passed(node, null, request["isForced"] === true),
  orders: organizer(async ({ node }) => ({ type: "orders", orders: ordersOf(node.state) })),
  "name-desk": organizer(async ({ node }, request) => {
    const name = textIn(request, "name", NAME_CHARACTERS_MAX).trim();
    if (name === "") throw malformed("`name` is empty");
    await node.organizing.desk.write(`name/${node.id}`, name, name);
    return DONE;
  }),
  "place-team": organizer(async ({ node }, request) => {
    const place = textIn(request, "place", NAME_CHARACTERS_MAX).trim();
    await node.organizing.desk.write(placeKeyOf(nodeIn(request["team"])), place, nameOf(node, node.id));
    return DONE;
  }),
  balloons: organizer(async ({ node }) => ({ type: "balloons", balloons: await balloonViews(node) })),
  "tick-balloon": organizer(async ({ node }, request) => {
    const tick = {
      team: nodeIn(request["team"]),
      problem: problemIn(node, request),
      isBrought: request["isBrought"] === true,
    };
    await tickBalloon(node, tick, byIn(request) ?? nameOf(node, node.id));
    return DONE;
  }),
  "colour-balloon": organizer(async ({ node }, request) => {
    const colour = textIn(request, "colour");
    if (!(await colourBalloon(node, problemIn(node, request), colour, nameOf(node, node.id))))
      throw malformed("`colour` is none: #1f77b4, gold");
    return DONE;
  }),
  prints: organizer(async ({ node }) => ({ type: "prints", prints: printsOf(node) })),
  "print-pages": organizer(async ({ node }, request) => ({
    type: "print-pages",
    files: await pagesOf(node, hashIn(request)),
  })),
  "print-done": organizer(async ({ node }, request) => {
    await printed(node, hashIn(request), byIn(request) ?? "");
    return DONE;
  }),
  "exchange-tests": organizer(async ({ node, dataDirectory }, request) => {
    const folder = textIn(request, "folder", 4096);
    if (!path.isAbsolute(folder)) throw malformed("`folder` is not an absolute path");
    // Loads the readers of packages.
    const { replacementOf } = await import("../../node/organizer/index.ts");
    const files = new BundleFiles(path.join(dataDirectory, "bundles"));
    const { wish } = await replacementOf(folder, problemIn(node, request), textIn(request, "reason"), files);
    await submitRequest(node, { type: "order", wish });
    return DONE;
  }),
  "contest-folder": organizer(async ({ dataDirectory }) => ({
    type: "contest-folder",
    folder: membershipIn(dataDirectory)?.source ?? null,
  })),
};

function organizer<Reply>(answer: (options: ServiceOptions, request: Fields) => Promise<Reply>) {
  return async (options: ServiceOptions, request: Fields): Promise<Reply> => {
    if (!options.node.organizing.isEntitled)
      throw new OperationError("DIKAST_NOT_AN_ORGANIZER", "this needs the organizer's or a sage's node");
    return await answer(options, request);
  };
}

/** `to` null: taken back. */
async function passed(node: ServiceNode, to: NodeId | null, isForced: boolean): Promise<typeof DONE> {
  const reply = await node.transferAuthority(to, isForced);
  if (reply.type === "failed")
    throw new OperationError(`DIKAST_${reply.code.toUpperCase().replaceAll("-", "_")}`, reply.reason);
  return DONE;
}

function nodeIn(value: unknown): NodeId {
  const node = typeof value === "string" ? parseNodeId(value) : undefined;
  if (node === undefined) throw malformed("`node` or `team` is not a node's id");
  return node;
}

function hashIn({ id }: Fields) {
  const hash = typeof id === "string" ? parseHash(id) : undefined;
  if (hash === undefined) throw malformed("`id` is no id (64 hex digits)");
  return hash;
}

function textIn(fields: Fields, name: string, charactersMax = REASON_CHARACTERS_MAX): string {
  const text = fields[name] ?? "";
  if (typeof text !== "string" || !text.isWellFormed()) throw malformed(`\`${name}\` is no text`);
  if (text.length > charactersMax) throw malformed(`\`${name}\` is longer than ${charactersMax} characters`);
  return text;
}

/** A helper's name, as the server of their link gives it. */
function byIn(fields: Fields): string | undefined {
  return fields["by"] === undefined ? undefined : textIn(fields, "by", NAME_CHARACTERS_MAX);
}
