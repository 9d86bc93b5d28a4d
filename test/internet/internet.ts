/**
 * A small internet of Linux network namespaces: public hosts, homes behind routers, cloud machines and a campus.
 * Nothing is joined to a real interface and no route leads out, so the public-looking addresses stay inside.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import process from "node:process";
import type { TestContext } from "node:test";

let made = 0;

export interface Machine {
  readonly name: string;
  /** The public IPv4 address: the machine's own, or its router's. */
  ip: string;
  /** The command that starts a program on the machine. */
  readonly through: readonly string[];
}

export class Internet {
  readonly #prefix = `dki${process.pid}-${(made += 1)}`;
  readonly #spaces: string[] = [];
  readonly #programs: ChildProcess[] = [];
  #last = 0;

  constructor(t: TestContext) {
    t.after(() => this.#remove());
    this.#space("wan");
    this.#ip("wan", "link add wan type bridge", "link set wan up");
  }

  public(name: string, families: readonly ("ipv4" | "ipv6")[] = ["ipv4", "ipv6"]): Machine {
    const ip = this.#line(name);
    if (families.includes("ipv4")) this.#ip(name, `addr add ${ip}/24 dev eth0`);
    if (families.includes("ipv6")) this.#ip(name, `addr add 2a00:11::${this.#last}/64 dev eth0 nodad`);
    return this.#machine(name, ip);
  }

  /** Every home uses the same private address. A symmetric router takes a new port for each destination. */
  home(name: string, nat: "ordinary" | "symmetric" = "ordinary"): Machine {
    const ip = this.#router(name, "192.168.1");
    this.#masquerade(name, nat === "symmetric" ? "fully-random" : "");
    return this.#client(name, name, "192.168.1.10", ip);
  }

  /** Behind 1:1 NAT with all ports open. */
  cloud(name: string): Machine {
    const ip = this.#router(name, "10.0.0");
    this.rules(
      name,
      `table ip cloud {
        chain in { type nat hook prerouting priority dstnat; iifname eth0 dnat to 10.0.0.10; }
        chain out { type nat hook postrouting priority srcnat; oifname eth0 snat to ${ip}; }
      }`,
    );
    return this.#client(name, name, "10.0.0.10", ip);
  }

  /** One Wi-Fi whose clients cannot reach each other. */
  campus(names: readonly string[]): Machine[] {
    const ip = this.#router("campus", "10.20.0");
    this.#masquerade("campus", "");
    return names.map((name, at) => {
      const machine = this.#client("campus", name, `10.20.0.${10 + at}`, ip);
      this.#ip("campus-r", `link set l${name} type bridge_slave isolated on`);
      return machine;
    });
  }

  /** One network behind a router, whose machines can reach each other. The first has 192.168.1.10. */
  room(names: readonly string[]): Machine[] {
    const ip = this.#router("room", "192.168.1");
    this.#masquerade("room", "");
    return names.map((name, at) => this.#client("room", name, `192.168.1.${10 + at}`, ip));
  }

  /** Gives a machine the default firewall of Windows, ufw and firewalld: only replies and mDNS come in. */
  admitOnlyReplies({ name }: Machine): void {
    const admitted = ["iif lo", "ct state established,related", "meta l4proto { icmp, igmp }", "udp dport 5353"];
    const rules = admitted.map((match) => `${match} accept;`).join(" ");
    const table = `table inet wall { chain in { type filter hook input priority filter; policy drop; ${rules} }; }\n`;
    this.#run(name, ["nft", "-f", "-"], table);
  }

  /** Replaces the filter for what a home's router forwards; no rules let everything through. */
  filter({ name }: Machine, ...rules: readonly string[]): void {
    const added = rules.map((rule) => `add rule ip home through ${rule}`);
    this.rules(name, ["flush chain ip home through", ...added].join("\n"));
  }

  /** Loads nftables rules into a machine's router. */
  rules(name: string, text: string): void {
    this.#run(`${name}-r`, ["nft", "-f", "-"], `${text}\n`);
  }

  /** The provider gives a home's router another address. Neighbours would still deliver to its old MAC address. */
  renumber(home: Machine): void {
    home.ip = `11.0.0.${(this.#last += 1)}`;
    const mac = `02:00:00:00:00:${this.#last.toString(16).padStart(2, "0")}`;
    this.#ip(
      `${home.name}-r`,
      "addr flush dev eth0",
      `link set eth0 address ${mac}`,
      `addr add ${home.ip}/24 dev eth0`,
    );
  }

  /** A laptop moves to another address in its network. */
  move({ name }: Machine, address: string): void {
    const router = address.replace(/\d+$/, "1");
    this.#ip(name, "addr flush dev eth0", `addr add ${address}/24 dev eth0`, `route add default via ${router}`);
  }

  /** Limits what a public machine sends, behind a queue as deep as a home router's. */
  uplink({ name }: Machine, rate: string): void {
    this.#run(name, `tc qdisc replace dev eth0 root tbf rate ${rate} burst 64kb latency 1000ms`.split(" "));
  }

  traffic({ name }: Machine): { readonly sent: number; readonly received: number } {
    const numbers =
      /eth0:(.*)/
        .exec(this.#run(name, ["cat", "/proc/net/dev"]))?.[1]
        ?.trim()
        .split(/\s+/) ?? [];
    return { sent: Number(numbers[8]), received: Number(numbers[0]) };
  }

  /** Makes `name` resolve to `ip` on a machine. */
  resolve(on: Machine, name: string, ip: string): void {
    writeFileSync(`/etc/netns/${this.#prefix}-${on.name}/hosts`, `${ip} ${name}\n`, { flag: "a" });
  }

  /** Runs a server until the test ends. `name` is a machine, or `NAME-r` for its router. */
  serve(name: string, command: readonly string[]): void {
    this.#programs.push(spawn("ip", ["netns", "exec", `${this.#prefix}-${name}`, ...command], { stdio: "ignore" }));
  }

  isListening(name: string, port: number): boolean {
    return this.#run(name, ["ss", "-Htuln", `sport = :${port}`]) !== "";
  }

  #run(name: string, command: readonly string[], input = ""): string {
    return execFileSync("ip", ["netns", "exec", `${this.#prefix}-${name}`, ...command], { input, encoding: "utf8" });
  }

  #ip(name: string, ...commands: readonly string[]): void {
    execFileSync("ip", ["-n", `${this.#prefix}-${name}`, "-batch", "-"], { input: commands.join("\n") });
  }

  #space(name: string): void {
    const space = `${this.#prefix}-${name}`;
    execFileSync("ip", ["netns", "add", space]);
    this.#spaces.push(space);
    mkdirSync(`/etc/netns/${space}`, { recursive: true });
    writeFileSync(`/etc/netns/${space}/hosts`, "127.0.0.1 localhost\n");
    writeFileSync(`/etc/netns/${space}/resolv.conf`, "nameserver 127.0.0.1\n");
    this.#ip(name, "link set lo up");
  }

  #line(name: string): string {
    this.#space(name);
    const port = `w${(this.#last += 1)}`;
    const add = `link add ${port} type veth peer name eth0 netns ${this.#prefix}-${name}`;
    this.#ip("wan", add, `link set ${port} master wan up`);
    this.#ip(name, "link set eth0 up");
    return `11.0.0.${this.#last}`;
  }

  #router(name: string, subnet: string): string {
    const ip = this.#line(`${name}-r`);
    const lan = ["link add lan type bridge", `addr add ${subnet}.1/24 dev lan`, "link set lan up"];
    this.#ip(`${name}-r`, `addr add ${ip}/24 dev eth0`, ...lan);
    this.#run(`${name}-r`, ["sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward"]);
    return ip;
  }

  #masquerade(name: string, flags: string): void {
    this.rules(
      name,
      `table ip home {
        chain out { type nat hook postrouting priority srcnat; oifname eth0 masquerade ${flags}; }
        chain self { type filter hook input priority filter; iifname eth0 meta l4proto != icmp ct state new drop; }
        chain through { type filter hook forward priority filter; }
      }`,
    );
  }

  #client(router: string, name: string, address: string, ip: string): Machine {
    this.#space(name);
    const add = `link add l${name} type veth peer name eth0 netns ${this.#prefix}-${name}`;
    this.#ip(`${router}-r`, add, `link set l${name} master lan up`);
    this.#ip(name, "link set eth0 up");
    const machine = this.#machine(name, ip);
    this.move(machine, address);
    return machine;
  }

  #machine(name: string, ip: string): Machine {
    return { name, ip, through: ["ip", "netns", "exec", `${this.#prefix}-${name}`] };
  }

  #remove(): void {
    for (const program of this.#programs) program.kill();
    for (const space of this.#spaces) {
      execFileSync("ip", ["netns", "del", space]);
      rmSync(`/etc/netns/${space}`, { recursive: true, force: true });
    }
  }
}
