/** Secret files, and the proofs that both ends of an enrollment give. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { codec } from "../../../protocol/model/index.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import {
  createSecretIfMissing,
  readSecret,
  requestInvite,
  serveEnrollment,
} from "../../../src/node/enrollment/index.ts";
import { createHost } from "../../../src/node/network/host.ts";
import { libp2pPrivateKey } from "../../../src/node/network/private-key.ts";
import { serveRequests } from "../../../src/node/network/requests.ts";
import { temporaryDirectory } from "../../support/directories.ts";

const enroller = (kind) => ({ secret: async () => kind, invite: async () => `for a ${kind}` });

test("enrollment: a secret is created once, and reads the same however an editor saves it", async (t) => {
  const folder = await temporaryDirectory(t);
  const file = path.join(folder, "secret");
  await assert.rejects(readSecret(file), /does not exist/);
  assert.equal(await createSecretIfMissing(file), true);
  const secret = await readSecret(file);
  for (const encoding of ["utf8", "utf16le"]) {
    writeFileSync(file, `\ufeff${secret}\r\n`, encoding);
    assert.equal(await createSecretIfMissing(file), false);
    assert.equal(await readSecret(file), secret);
  }
  writeFileSync(file, "password\n");
  await assert.rejects(readSecret(file), /at least 32/);
  await assert.rejects(readSecret(folder), /is not a file/);
});

test("enrollment: a secret gets only its own invite, on its own connection, from a sage that has it too", async (t) => {
  const machine = async () => {
    const key = new Uint8Array(randomBytes(32));
    const host = await createHost({ privateKey: libp2pPrivateKey(key), listen: ["/ip4/127.0.0.1/tcp/0"], topic: "t" });
    await host.start();
    t.after(() => host.stop());
    return { host, id: publicIdOf(key) };
  };
  const [sage, client, stranger] = [await machine(), await machine(), await machine()];
  const ask = async (peer, secret, ends) => {
    const connection = await client.host.dial(peer.host.services.components().transportManager.getAddrs());
    return await requestInvite(connection, secret, { client: client.id, sage: peer.id, ...ends });
  };
  assert.equal(await ask(sage, "judge"), "no-invite");
  await serveEnrollment(sage.host, sage.id, ["judge", "standby"].map(enroller));
  assert.deepEqual(await ask(sage, "judge"), { invite: "for a judge" });
  assert.deepEqual(await ask(sage, "standby"), { invite: "for a standby" });
  assert.equal(await ask(sage, "other"), "wrong-secret");
  assert.equal(await ask(sage, "judge", { client: stranger.id }), "wrong-secret");
  assert.equal(await ask(sage, "judge", { sage: stranger.id }), "wrong-secret");

  const request = codec.bytes(32, 32);
  const reply = codec.nullable(codec.struct({ invite: codec.text(100), proof: request }));
  const protocol = { name: "/dikast/enroll/1", request, requestBytesMax: 64, timeoutMs: 10_000 };
  await serveRequests(stranger.host, protocol, (proof) => codec.encode(reply, { invite: "false", proof }));
  assert.equal(await ask(stranger, "judge"), "wrong-secret");
});
