/** Takes work that a guest has signed from someone else: the next user of a browser, or the teacher with a file. */
import * as v from "valibot";
import { LOGIN_RESET } from "../../../protocol/ledger/administration/teams.ts";
import { fromBase64 } from "../../../protocol/model/base64.ts";
import {
  decodeBody,
  decodeMessage,
  type NodeId,
  type SignedMessage,
  SUBMISSION_KIND,
  submissionIdOf,
} from "../../../protocol/model/index.ts";
import type { WorkFile } from "../../../protocol/model/work-file.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { authorOf, saveDrafts } from "./guest-drafts.ts";
import { nameOf } from "./jury.ts";
import { assertNotErased, isReplacedLogin } from "./logins.ts";
import { askMachine } from "./machine.ts";
import type { ServiceNode, ServiceOptions } from "./node-info.ts";
import { deviceIdOf, recordVisit, visitsOf } from "./presence.ts";
import { admitVisitor } from "./visitors.ts";

/** More than a browser's storage can hold of either kind. */
const ITEMS_MAX = 2_000;
const signedItems = v.pipe(v.array(v.pipe(v.string(), v.regex(/^[\w+/]*={0,2}$/))), v.maxLength(ITEMS_MAX));
const workFile = v.object({
  type: v.literal("dikast-work"),
  contest: v.string(),
  device: v.string(),
  submissions: signedItems,
  drafts: signedItems,
});

/** @throws ApiError */
export async function presentForAuthor(node: ServiceNode, message: SignedMessage, signal: AbortSignal): Promise<void> {
  assertNotErased(node, message.signer);
  if (isNewWorkOfOldLogin(node, message)) throw new ApiError("DIKAST_LOGIN_RESET", LOGIN_RESET);
  await admitVisitor(node, message, signal);
  await askMachine({ node, signal }, { type: "present", message });
}

/** The state machine refuses it too, but only once the log has the reset. */
function isNewWorkOfOldLogin(node: ServiceNode, message: SignedMessage): boolean {
  const body = message.kind === SUBMISSION_KIND ? decodeBody(SUBMISSION_KIND, message.body) : undefined;
  if (body === undefined || !isReplacedLogin(node, message.signer, body.login?.key)) return false;
  const id = submissionIdOf(message);
  return !node.state.outbox.has(id) && node.state.live?.ledger.submissions.has(id) !== true;
}

export interface ImportedWork {
  /** Whose signatures the work has. */
  readonly names: readonly string[];
  readonly submissions: number;
  readonly drafts: number;
  /** The reason for each item that was not taken. */
  readonly refusals: readonly string[];
}

/** Importing a file twice is harmless, and so is a browser that delivers the same work later. @throws ApiError */
export async function importWork(
  { node, dataDirectory }: ServiceOptions,
  text: string,
  signal: AbortSignal,
): Promise<ImportedWork> {
  const file = parseWorkFile(text);
  if (file.contest !== node.contest) throw malformed("this file was saved in another contest");
  const authors = new Set<NodeId>();
  const refusals: string[] = [];
  const countTaken = async (items: readonly string[], take: (item: string) => Promise<NodeId>): Promise<number> => {
    const before = refusals.length;
    for (const item of items) {
      try {
        authors.add(await take(item));
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        refusals.push(error.message);
      }
    }
    return items.length - (refusals.length - before);
  };
  const submissions = await countTaken(file.submissions, async (signed) => {
    const message = decodeMessage(fromBase64(signed));
    if (message?.kind !== SUBMISSION_KIND) throw malformed("a submission in this file is damaged");
    await presentForAuthor(node, message, signal);
    return message.signer;
  });
  const drafts = await countTaken(file.drafts, async (signed) => {
    const author = authorOf(node, [signed]);
    await saveDrafts(dataDirectory, author, [signed], node.state.now);
    return author;
  });
  // The file has everything that its browser had left, so no one needs to wait for that browser any longer.
  const device = deviceIdOf(node.contest, file.device);
  for (const author of refusals.length === 0 ? authors : [])
    if (visitsOf(node, author).some((visit) => visit.device === device)) await recordVisit(node, author, device, true);
  return { names: Array.from(authors, (author) => nameOf(node, author)), submissions, drafts, refusals };
}

function parseWorkFile(text: string): WorkFile {
  try {
    return v.parse(workFile, JSON.parse(text.trim()));
  } catch {
    throw malformed("this is not a file of saved work, or it is damaged; choose the file that the pupil's page saved");
  }
}
