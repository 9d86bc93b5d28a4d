/** Handlers for the list of open items. */
import { blockersAt } from "../../../sessions/index.ts";
import { answerItems, previewAnswer } from "../handlers/open-items/answering.ts";
import { openItemsAt } from "../handlers/open-items/list.ts";
import type { OPEN_ITEM_OPERATIONS } from "../operations/open-items.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

export const OPEN_ITEM_HANDLERS: Handlers<typeof OPEN_ITEM_OPERATIONS, Context> = {
  "open-items": async ({ node, state }, { previews }) => ({
    type: "open-items",
    items: await openItemsAt(node, { previews }),
    canFinalize: state.live !== null && blockersAt(state, state.live).length === 0,
  }),
  "preview-answer": async ({ node }, { ids, answer }) => ({
    type: "preview",
    ...(await previewAnswer(node, ids, answer)),
  }),
  "answer-items": async (context, { ids, answer, force, despite }) =>
    await answerItems(context, ids, answer, { force, ...(despite && { despite }) }),
};
