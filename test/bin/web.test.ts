/** `dikast web`: joining on the first page, the resulting node, and reopening its page. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { ask } from "../support/ask-page.ts";
import { lineOf, run, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";

const NETWORK = ["--json", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0", "--relay", "never"];

test("web: no node: a first page; joining there makes this command the node, whose page is opened again by its address", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await writeTree(path.join(directory, "contest"), {
    "sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
    "sum/data/secret/1.in": "1 2\n",
    "sum/data/secret/1.ans": "3\n",
  });
  const at = (name: string): string[] => ["--data-dir", path.join(directory, name)];
  const sage = start(["sage", "--contest", path.join(directory, "contest"), ...at("sage"), ...NETWORK]);
  const web = start(["web", ...at("ann"), ...NETWORK]);
  const { address } = (await lineOf(web, "page")) as { readonly address: string };
  const { invite } = await lineOf(sage, "ready");
  const refused = await ask(address, "status", {});
  assert.equal((refused["error"] as { readonly code?: string }).code, "DIKAST_NO_CONTEST");
  const { path: joined } = await ask(address, "join", { text: invite, name: "Ada" });
  assert.equal(joined, `/c/${(await lineOf(web, "ready")).contest.slice(0, 12)}`);
  const { status } = (await ask(address, "status", {})) as { readonly status: { readonly role: string } };
  assert.equal(status.role, "participant");
  const again = await run("web", "--json", ...at("ann"));
  assert.deepEqual(JSON.parse(again.stdout), { type: "page", address }, again.stderr);
});
