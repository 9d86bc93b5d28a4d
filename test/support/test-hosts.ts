/** Hosts of a test's own on this machine: Linux network namespaces with addresses of their own, joined by a bridge. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { eventually } from "./eventually.ts";

const SUBNET = "10.213.7";

function ip(...args: readonly string[]): void {
  execFileSync("ip", args, { stdio: ["ignore", "ignore", "pipe"] });
}

function ipAll(space: string, commands: readonly string[]): void {
  execFileSync("ip", ["-n", space, "-batch", "-"], { input: commands.join("\n"), stdio: ["pipe", "ignore", "pipe"] });
}

/** Why this machine cannot have such hosts; undefined when it can. */
export function hostsMissing(): string | undefined {
  if (process.platform !== "linux") return "network namespaces are Linux's";
  if (process.getuid?.() !== 0) return "making network namespaces needs root";
  const probe = `dk${process.pid}p`;
  try {
    ip("netns", "add", probe);
    ip("netns", "del", probe);
    return undefined;
  } catch (error) {
    return `no network namespaces here: ${(error as Error).message.trim()}`;
  }
}

/** The same for hosts with slow lines. */
export function linesMissing(): string | undefined {
  const missing = ["tc", "vde_switch", "wirefilter"].find((program) => spawnSync(program, ["-h"]).error !== undefined);
  return hostsMissing() ?? (missing && `there is no ${missing} (Debian: iproute2, vde-switch and vde-wirefilter)`);
}

export interface Line {
  /** The rate of the uplink. */
  readonly mbit: number;
  /** Between two hosts that both have this line. */
  readonly roundTripMs?: number;
}

export class TestHosts {
  readonly #prefix = `dk${process.pid}`;
  readonly #names: readonly string[];
  readonly #wires: ChildProcess[] = [];
  #sockets: string | undefined;

  /** All see each other; they go with the test, processes included. */
  constructor(t: { after(cleanUp: () => void): unknown }, names: readonly string[]) {
    this.#names = names;
    t.after(() => this.#remove());
    // The bridge is in a namespace as well: nothing of this shows outside.
    ip("netns", "add", this.#switch);
    ipAll(this.#switch, ["link add lan type bridge", "link set lan up"]);
    names.forEach((name, index) => {
      const space = this.#space(name);
      ip("netns", "add", space);
      const port = this.#port(name);
      ipAll(this.#switch, [
        `link add ${port} type veth peer name eth0 netns ${space}`,
        `link set ${port} master lan up`,
      ]);
      ipAll(space, [`addr add ${SUBNET}.${index + 1}/24 dev eth0`, "link set lo up", "link set eth0 up"]);
    });
  }

  /** What starts a process on the host. */
  through(name: string): readonly string[] {
    return ["ip", "netns", "exec", this.#space(name)];
  }

  address(name: string): string {
    return `${SUBNET}.${this.#names.indexOf(name) + 1}`;
  }

  /**
   * Gives these hosts a home line, whose router queues 200 ms. A delay can be added once.
   * The queue is on the host's own interface. If hundreds of connections keep it full, Linux aborts some of them,
   * which it does not do when the same queue is one hop away.
   */
  async shape({ mbit, roundTripMs = 0 }: Line, names = this.#names): Promise<void> {
    for (const name of names) {
      const rule = `qdisc replace dev eth0 root tbf rate ${mbit * 1000}kbit burst 16k latency 200ms`;
      execFileSync("tc", ["-n", this.#space(name), ...rule.split(" ")]);
      // A round trip crosses both hosts' lines twice.
      if (roundTripMs > 0) await this.#delay(name, roundTripMs / 4);
    }
  }

  /** What all shaped uplinks have carried, with the headers of Ethernet, IP and TCP. */
  sentBytes(): number {
    return this.#names.reduce((sum, name) => {
      const shown = execFileSync("tc", ["-n", this.#space(name), "-s", "qdisc", "show", "dev", "eth0"]);
      return sum + Number(/Sent (\d+) bytes/.exec(shown.toString())?.[1]);
    }, 0);
  }

  /** Not every kernel has netem, so the host's frames pass through wirefilter, between two tap devices. */
  async #delay(name: string, delayMs: number): Promise<void> {
    const port = this.#port(name);
    const [home, near, far] = [`${port}home`, `${port}near`, `${port}far`];
    ipAll(this.#switch, [
      `link add ${home} up type bridge`,
      `tuntap add ${near} mode tap`,
      `tuntap add ${far} mode tap`,
      `link set ${port} master ${home}`,
      `link set ${near} master ${home} up`,
      `link set ${far} master lan up`,
    ]);
    this.#sockets ??= mkdtempSync(path.join(tmpdir(), "dikast-wires-"));
    const socket = path.join(this.#sockets, port);
    // Both programs end when their input closes, so they cannot outlive this process.
    const run = (...command: readonly string[]): void => {
      this.#wires.push(
        spawn("ip", ["netns", "exec", this.#switch, ...command], { stdio: ["pipe", "ignore", "ignore"] }),
      );
    };
    run("vde_switch", "--hub", "--tap", near, "--sock", socket);
    await eventually("vde_switch listens", () => existsSync(path.join(socket, "ctl")));
    run("wirefilter", "-v", `${socket}:tap://${far}`, "-d", String(delayMs));
    const isPlugged = (): boolean => execFileSync("ip", ["-n", this.#switch, "link", "show", far]).includes("LOWER_UP");
    await eventually("wirefilter has opened its device", isPlugged);
  }

  get #switch(): string {
    return `${this.#prefix}s`;
  }

  #space(name: string): string {
    return `${this.#prefix}h${this.#names.indexOf(name)}`;
  }

  #port(name: string): string {
    return `port${this.#names.indexOf(name)}`;
  }

  #remove(): void {
    for (const wire of this.#wires) wire.kill("SIGKILL");
    if (this.#sockets !== undefined) rmSync(this.#sockets, { recursive: true, force: true });
    for (const space of [this.#switch, ...this.#names.map((name) => this.#space(name))]) {
      try {
        ip("netns", "del", space);
      } catch {
        // It was never made.
      }
    }
  }
}
