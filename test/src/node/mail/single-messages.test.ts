import assert from "node:assert/strict";
import { test } from "node:test";
import { mailServer, NEEDS_MAILPIT } from "../../../support/mail-server.ts";
import { memoryNode } from "../../../support/memory-node.ts";

const YAML = "name: Winter Cup\nduration: 1h\n";
const LINK = { to: "ann@example.org", subject: "Your link", text: "Grüße\n.\nthe end\n" };

test("mail: it is off until a server is named, and then a message arrives", { skip: NEEDS_MAILPIT }, async (t) => {
  const server = await mailServer(t);
  const { node, until, settle } = await memoryNode(t, YAML);
  const { mail, desk } = node.organizing;
  await assert.rejects(mail.send(LINK), { code: "DIKAST_MAIL_OFF" });

  await settle(mail.configure(server.settings));
  await assert.rejects(mail.send({ ...LINK, to: "a@example.org, b@example.org" }), { code: "DIKAST_MAIL_ADDRESS" });
  await settle(mail.send({ ...LINK, to: "late@example.org", expiresAt: Date.now() }));
  await settle(mail.send(LINK));
  await until("it is sent", () => mail.waiting === 0, 1);

  const [{ to, subject, text, from }, ...others] = await server.messages();
  assert.deepEqual([{ to, subject, text }, others], [LINK, []]);
  assert.deepEqual(from, { Name: "Winter Cup", Address: "cup@example.org" });
  assert.doesNotMatch(JSON.stringify(desk.entries()), /ann@/);
});
