/** A network namespace with no route out. Its documentation addresses look public, so nodes act as on the internet. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";

const BLOCKS = ["203.0.113", "198.51.100", "192.0.2"];
const HOSTS = 250;
const SET_UP = [
  "PATH=$PATH:/usr/sbin:/sbin",
  "ip link set lo up",
  ...BLOCKS.map((block) => `ip route add local ${block}.0/24 dev lo`),
  // Without UDP, no hole can be punched. That rule must come before the one for local addresses.
  "ip rule add pref 1 ipproto udp prohibit",
  "ip rule add pref 2 lookup local",
  "ip rule del pref 0",
].join(" && ");

export interface Namespace {
  /** The arguments with which `nsenter` runs a command in it. */
  readonly entry: readonly string[];
  close(): void;
}

/** Why this machine cannot run a crowd, or undefined if it can. */
export function crowdMissing(): string | undefined {
  const { status } = spawnSync("unshare", ["-Urn", "sh", "-c", SET_UP]);
  return status === 0 ? undefined : "a crowd needs Linux with user namespaces, unshare and ip (Debian: iproute2)";
}

/** The sage has index 0. Beyond 749, two contestants share an address. */
export function addressOf(index: number): string {
  const place = index === 0 ? 0 : 1 + ((index - 1) % (BLOCKS.length * HOSTS - 1));
  return `${BLOCKS[Math.floor(place / HOSTS)]}.${(place % HOSTS) + 1}`;
}

export async function openNamespace(): Promise<Namespace> {
  const obstacle = crowdMissing();
  if (obstacle !== undefined) throw new Error(obstacle);
  const holder = spawn("unshare", ["-Urn", "sh", "-c", `${SET_UP} && echo ready && exec cat`]);
  await once(holder.stdout, "data");
  return { entry: ["-t", String(holder.pid), "-U", "-n", "--preserve-credentials"], close: () => void holder.kill() };
}
