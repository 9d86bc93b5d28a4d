/**
 * Hosts of a test's own on this machine: Linux network namespaces with addresses of their own, joined by bridges that
 * the test can part and join again. Packets between parted hosts vanish, as they do when a cable is cut; nothing is
 * told to either end.
 */
import { execFileSync } from "node:child_process";
import process from "node:process";
import type { TestContext } from "node:test";

const SUBNET = "10.213.7";
const BRIDGES = ["west", "east"] as const;

function ip(...args: readonly string[]): void {
  execFileSync("ip", args, { stdio: ["ignore", "ignore", "pipe"] });
}

/** All in one process: a hundred hosts are parted at one moment. */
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

export class TestHosts {
  readonly #prefix = `dk${process.pid}`;
  readonly #names: readonly string[];

  /** All see each other; they go with the test, processes included. */
  constructor(t: TestContext, names: readonly string[]) {
    this.#names = names;
    t.after(() => this.#remove());
    // The bridges are in a namespace as well: nothing of this shows outside.
    ip("netns", "add", this.#switch);
    ipAll(
      this.#switch,
      BRIDGES.flatMap((bridge) => [`link add ${bridge} type bridge`, `link set ${bridge} up`]),
    );
    names.forEach((name, index) => {
      const space = this.#space(name);
      ip("netns", "add", space);
      const port = this.#port(name);
      ipAll(this.#switch, [
        `link add ${port} type veth peer name eth0 netns ${space}`,
        `link set ${port} master west up`,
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

  /** Cuts these off from all others. */
  part(names: readonly string[]): void {
    this.#plug((name) => (names.includes(name) ? "east" : "west"));
  }

  join(): void {
    this.#plug(() => "west");
  }

  #plug(bridgeOf: (name: string) => (typeof BRIDGES)[number]): void {
    ipAll(
      this.#switch,
      this.#names.map((name) => `link set ${this.#port(name)} master ${bridgeOf(name)}`),
    );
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
    for (const space of [this.#switch, ...this.#names.map((name) => this.#space(name))]) {
      try {
        ip("netns", "del", space);
      } catch {
        // It was never made.
      }
    }
  }
}
