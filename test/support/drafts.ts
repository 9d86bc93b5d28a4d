/** The copy of a draft that a guest's browser sends if the contest has `collect_drafts`. */
import { randomBytes } from "node:crypto";
import { toBase64 } from "../../protocol/model/base64.ts";
import { collectedName, GUEST_DRAFT_KIND, guestDraft } from "../../protocol/model/guest-draft.ts";
import { codec, encodeMessage, signMessage } from "../../protocol/model/index.ts";
import { sealedBox } from "../../protocol/model/sealed-box.ts";
import { encryptDeterministic } from "../../protocol/model/secrecy.ts";
import { secretKeyFor } from "./keys.ts";
import { signerNamed } from "./signers.ts";

/** A draft of the problem `sum` that only `node` can read. It replaces those with fewer `edits`. */
export function collectedDraft(node, author, { edits = 1, at = Date.now() } = {}) {
  const key = secretKeyFor("draft");
  const content = { language: "cpp", isSubmitted: false, files: [{ name: "a.cpp", text: "int main() {}" }] };
  const body = codec.encode(guestDraft, {
    name: collectedName(node.contest, "sum"),
    edits: [{ writer: "desk", count: edits }],
    at,
    box: encryptDeterministic(key, Buffer.from(JSON.stringify(content))),
    sharedKey: sealedBox(secretKeyFor(author), randomBytes).seal([node.id], key),
  });
  return toBase64(encodeMessage(signMessage(signerNamed(author), node.contest, GUEST_DRAFT_KIND, body)));
}
