/** A visitor of a `memoryNode` who uses links from the node's queue. No message leaves the node. */
import { toBase64 } from "../../protocol/model/base64.ts";
import { sealPayload } from "../../protocol/model/index.ts";
import { newKey, secretBytes } from "../../src/guest-client/key.ts";
import { unlockKey } from "../../src/guest-client/login.ts";
import { askAboutAccount } from "../../src/guest-client/mailed-links.ts";

/** Turns mail on, but stops its sender, so that the messages stay in the queue. */
export async function withMail(room) {
  const { node, settle } = room;
  const { mail } = node.organizing;
  node.command({ type: "serve-guests", pages: ["https://cup.example.org"] }, () => {});
  await settle(mail.stop());
  await settle(mail.configure({ server: "127.0.0.1:1", from: "cup@example.org" }));
  return { ...room, outbox: () => Array.from(mail.queue.singles.values(), ({ content }) => content) };
}

export async function visitorOf(room, address = "192.0.2.1") {
  const { node, guests, settle } = room;
  const call = { signal: new AbortController().signal, session: null, address };
  const host = {
    contest: { id: node.contest },
    readers: () => [node.id],
    sealed: (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes)),
    ask: async (name, request) => await settle(guests.call(name, request, call)),
  };
  const ask = async (action) => await askAboutAccount(host, action);
  const unlock = async ({ username, password }) => await unlockKey(host, newKey(), username, password);
  return {
    ask,
    read: async (link) => await ask({ type: "read-link", link }),
    register: async (link, name, division = "") => await ask({ type: "register", link, name, division }),
    signIn: async (login) => (await unlock(login)).name,
    async linkFor(typed) {
      const before = room.outbox?.().length;
      await ask({ type: "send-link", address: typed, language: "en" });
      return /^https:\/\/cup\.example\.org\/c\/\w{32}\/account#link=(.+)$/m.exec(room.outbox()[before].text)[1];
    },
    async browserFor(login) {
      const { signer, ...key } = (await unlock(login)).key;
      return await room.browserOf({ ...signer, ...key });
    },
  };
}
