/** How many writes a second five members of etcd commit on loopback: the limit for ordering alone. */
import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { type ClientHttp2Session, connect } from "node:http2";
import { tmpdir } from "node:os";
import path from "node:path";
import { framePrefix } from "../../src/node/network/frames.ts";
import { etcdGroup } from "../fail-over/etcd.ts";

/** Enough for etcd to batch its writes. */
const WRITERS = 500;
const SECONDS = 5;
const KEY_BYTES = 32;

export async function etcdWritesPerSecond(program: string, valueBytes: number): Promise<number> {
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-peak-"));
  const group = await etcdGroup(program, directory);
  try {
    await group.ready();
    const session = connect(await group.leaderUrl());
    const [began, value] = [performance.now(), randomBytes(valueBytes)];
    let written = 0;
    const write = async (): Promise<void> => {
      while (performance.now() - began < SECONDS * 1000) if (await put(session, value)) written += 1;
    };
    await Promise.all(Array.from({ length: WRITERS }, write));
    session.destroy();
    return Math.round((written * 1000) / (performance.now() - began));
  } finally {
    await group.end();
    await rm(directory, { recursive: true, force: true });
  }
}

/** Sends `PutRequest {1: key, 2: value}` over gRPC, because the JSON gateway would slow etcd down. */
function put(session: ClientHttp2Session, value: Uint8Array): Promise<boolean> {
  const fields = [
    Uint8Array.of(0x0a, KEY_BYTES),
    randomBytes(KEY_BYTES),
    Uint8Array.of(0x12),
    framePrefix(value.length),
    value,
  ];
  const frame = Buffer.concat([Buffer.alloc(5), ...fields]);
  frame.writeUInt32BE(frame.length - 5, 1);
  const headers = {
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Put",
    "content-type": "application/grpc",
    te: "trailers",
  };
  return new Promise((resolve, reject) => {
    const stream = session.request(headers);
    stream.on("trailers", (trailers: Record<string, unknown>) => resolve(trailers["grpc-status"] === "0"));
    stream.on("close", () => resolve(false)).on("error", reject);
    stream.resume().end(frame);
  });
}
