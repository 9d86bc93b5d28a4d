/** Five members of etcd on loopback, asked over its JSON gateway. */
import { type ChildProcess, spawn } from "node:child_process";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { eventually } from "../../test/support/eventually.ts";
import { freePorts, type Group, LIMIT_MS, MEMBERS } from "./group.ts";

/** It demands an election timeout of five heartbeats at least. */
export const ETCD_TIMERS = { heartbeatMs: 140, electionMs: 700 };
/** The interval between write attempts, because one that goes to the dead leader is lost. */
const TRY_MS = 10;

interface Member {
  readonly url: string;
  readonly args: readonly string[];
  process: ChildProcess | undefined;
}

/** What a member says of itself and its leader, by id; undefined: it has none. */
export interface Membership {
  readonly id: string;
  readonly leader: string | undefined;
}

/** `POST /v3/maintenance/status`. 64-bit numbers come as text, and zeros are left out. */
export function membershipOf(answer: unknown): Membership | undefined {
  const { header, leader } = answer as { header?: { member_id?: string }; leader?: string };
  if (header?.member_id === undefined) return undefined;
  return { id: header.member_id, leader: leader === "0" ? undefined : leader };
}

export async function etcdGroup(
  program: string,
  directory: string,
): Promise<Group & { readonly leaderUrl: () => Promise<string> }> {
  const ports = await freePorts(2 * MEMBERS);
  const urls = ports.map((port) => `http://127.0.0.1:${port}`);
  const peers = urls.slice(MEMBERS);
  const cluster = peers.map((url, index) => `m${index}=${url}`).join();
  const members = peers.map((peer, index): Member => {
    const client = urls[index] as string;
    const options = {
      name: `m${index}`,
      "data-dir": path.join(directory, `etcd-${index}`),
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": peer,
      "initial-cluster": cluster,
      "heartbeat-interval": ETCD_TIMERS.heartbeatMs,
      "election-timeout": ETCD_TIMERS.electionMs,
      logger: "zap",
      "log-level": "fatal",
    };
    const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
    return { url: client, args, process: undefined };
  });
  const start = (member: Member): void => {
    member.process = spawn(program, member.args, { stdio: "ignore" });
  };
  for (const member of members) start(member);
  const ready = async (): Promise<void> => {
    await eventually("etcd follows one leader", async () => (await leaderOf(members)) !== undefined, LIMIT_MS);
  };
  let killed: Member | undefined;
  return {
    ready,
    leaderUrl: async () => ((await leaderOf(members)) ?? members[0])?.url ?? "",
    async failOver() {
      killed = await leaderOf(members);
      if (killed === undefined) throw new Error("etcd has no leader");
      const others = members.filter((member) => member !== killed);
      const fromMs = performance.now();
      killed.process?.kill("SIGKILL");
      return (await firstWrite(others)) - fromMs;
    },
    async restore() {
      if (killed !== undefined) start(killed);
      await ready();
    },
    async end() {
      const alive = members.flatMap(({ process }) => (process?.exitCode === null ? [process] : []));
      const ends = alive.map((process) => new Promise((resolve) => void process.once("exit", resolve)));
      for (const process of alive) process.kill("SIGKILL");
      await Promise.all(ends);
    },
  };
}

/** Once all members are up and name the same one. */
async function leaderOf(members: readonly Member[]): Promise<Member | undefined> {
  const said = await Promise.all(
    members.map(async ({ url }) => membershipOf(await ask(url, "maintenance/status", {}).catch(() => ({})))),
  );
  const leader = said[0]?.leader;
  if (leader === undefined || said.some((each) => each?.leader !== leader)) return undefined;
  return members[said.findIndex((each) => each?.id === leader)];
}

/** When the first write is confirmed; each try asks another member. */
async function firstWrite(members: readonly Member[]): Promise<number> {
  const done = new AbortController();
  const limit = AbortSignal.any([done.signal, AbortSignal.timeout(LIMIT_MS)]);
  const written = Promise.withResolvers<number>();
  for (let tries = 0; !limit.aborted; tries += 1) {
    const { url } = members[tries % members.length] as Member;
    const put = { key: btoa("key"), value: btoa(String(tries)) };
    void ask(url, "kv/put", put, limit).then(
      () => {
        written.resolve(performance.now());
        done.abort();
      },
      () => undefined,
    );
    await delay(TRY_MS, undefined, { signal: limit }).catch(() => undefined);
  }
  if (!done.signal.aborted) throw new Error("etcd takes no writes");
  return await written.promise;
}

async function ask(url: string, what: string, body: object, signal?: AbortSignal): Promise<unknown> {
  const response = await fetch(`${url}/v3/${what}`, {
    method: "POST",
    body: JSON.stringify(body),
    signal: signal ?? null,
  });
  if (!response.ok) throw new Error(`${what}: ${response.status}`);
  return await response.json();
}
