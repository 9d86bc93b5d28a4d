import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { socketPathOf } from "../../../src/api/client/index.ts";
import { connectApi } from "../../../src/library/index.ts";
import { saveMembership } from "../../../src/node/config/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("library: connectApi reaches any contest of a data directory, and does not guess", async (t) => {
  const root = await temporaryDirectory(t);
  const second = path.join(root, "contests", "b");
  await mkdir(second, { recursive: true });
  await saveMembership(root, { role: "sage", contest: "a".repeat(64), sages: [], name: "Spring" });
  await saveMembership(second, { role: "sage", contest: "b".repeat(64), sages: [], name: "Autumn" });
  const server = createServer((socket) => socket.resume()).listen(socketPathOf(second));
  t.after(() => void server.close());
  await once(server, "listening");

  await assert.rejects(connectApi(root), { code: "DIKAST_WHICH_CONTEST", message: /"Autumn" \(bbbbbbbb\)/ });
  await assert.rejects(connectApi(root, { contest: "Winter" }), { code: "DIKAST_NO_CONTEST" });
  await assert.rejects(connectApi(root, { contest: "Spring" }), { code: "DIKAST_NOT_RUNNING" });
  (await connectApi(root, { contest: "autumn" })).close();
});
