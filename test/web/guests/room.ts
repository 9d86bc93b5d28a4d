/**
 * A classroom in one process: an organizer's machine and three judging machines. The nodes, network and pages are real;
 * only the sandbox is fake, unless a test brings its own.
 */
import { copyFile, cp } from "node:fs/promises";
import { hostname } from "node:os";
import path from "node:path";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { GuestService } from "../../../src/api/service/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import { HostedContestPage } from "../../../src/host/hosted-contest.ts";
import { Helpers } from "../../../src/servers/helpers/index.ts";
import { saveMembership } from "../../../src/node/config/index.ts";
import { Client, newAccess, servePage } from "../../../src/servers/page/index.ts";
import { Guests, serveGuests } from "../../../src/servers/guests/index.ts";
import { eventually } from "../../support/eventually.ts";
import { type TemporaryFolder, writeFolder } from "../../support/folders.ts";
import { LiveNetwork } from "../../support/live-network.ts";

const ROOT = path.resolve(import.meta.dirname, "../../..");

/**
 * Browsers treat 127.0.0.1 as a secure context, unlike a LAN address. The host name is mapped to loopback to imitate
 * one.
 */
const NAME = hostname().toLowerCase();

export const RIGHT = "# @FAKE@ sum\n";
export const WRONG = "# @FAKE@ print 7\n";
/** No machine can judge it. */
export const UNJUDGED = "# @FAKE@ abstain\n";

const FILES = {
  "contest/contest.yaml": "name: Class 9b\nduration: 1:00:00\nproblems: [sum]\nlanguages: [python3]\n",
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

const MACHINES = 3;

export class Room {
  readonly network: LiveNetwork;
  readonly #folder: TemporaryFolder;
  #client: Pick<Client, "files"> = new Client(ROOT);
  readonly #closing = new Map<string, () => Promise<unknown>>();

  private constructor(folder: TemporaryFolder, network: LiveNetwork) {
    this.#folder = folder;
    this.network = network;
  }

  /** `yaml` is added to contest.yaml, and `files` to the contest's folder. Files with a contest.yaml replace it. */
  static async open({
    yaml = "",
    files = {},
    machines = MACHINES,
    sessionMs = 600_000,
    sandbox = new FakeSandbox(),
    languages = "python3",
    problems = ["sum"],
    hasSecondSage = false,
    onNotice = () => {},
    clusterSize = MACHINES,
    timing = {},
  } = {}): Promise<Room> {
    const folder = await writeFolder({
      ...(!("contest/contest.yaml" in files) && FILES),
      "contest/contest.yaml":
        FILES["contest/contest.yaml"].replace("python3", languages).replace("sum", problems.join()) + yaml,
      ...files,
    });
    const { directory } = folder;
    const network = await LiveNetwork.start({
      directory,
      contest: path.join(directory, "contest"),
      participants: machines,
      sessionMs,
      clusterSize,
      timing,
      sandbox,
      hasSecondSage,
      onNotice,
      isOpenedByHand: true,
    });
    const room = new Room(folder, network);
    await eventually("everybody is registered", async () => {
      return (await room.service("sage").ask("machines", {})).machines.length >= machines;
    });
    const { contest } = network.node("sage");
    await saveMembership(room.at("sage"), { role: "sage", contest, sages: [], token: null });
    return room;
  }

  service(name: string): NodeService {
    return new NodeService(this.#options(name));
  }

  /** Serves guests as `dikast join … --guests` does, and returns their address. */
  async serveGuests(name: string, limits = {}, port = 0): Promise<string> {
    const desk = new GuestService(this.#options(name));
    const server = await serveGuests({ address: "127.0.0.1", port, client: this.#client, desk, limits });
    const address = `http://${NAME}:${server.port}`;
    desk.open([address]);
    this.#closing.set(name, async () => await server.close());
    return address;
  }

  /** Serves guests as `--guests-url` does, and returns the port for the proxy. */
  async serveGuestsAt(name: string, url: string): Promise<number> {
    const desk = new GuestService(this.#options(name));
    const server = await serveGuests({ address: "127.0.0.1", port: 0, client: this.#client, desk, url });
    desk.open([url]);
    this.#closing.set(name, async () => await server.close());
    return server.port;
  }

  /** Serves the organizer's page, including the switch for guest access. */
  async organizersPage(): Promise<string> {
    const guests = await Guests.open({
      node: this.service("sage"),
      desk: new GuestService(this.#options("sage")),
      directory: this.at("sage"),
      client: this.#client,
      place: { address: "127.0.0.1", port: 0 },
      isAsked: false,
      token: null,
    });
    const page = await servePage({ access: newAccess(), port: 0, client: this.#client, backend: guests });
    const earlier = this.#closing.get("sage");
    this.#closing.set("sage", async () => await Promise.all([page.close(), guests.close(), earlier?.()]));
    return page.addressWithToken;
  }

  /** Serves a machine's page with the helpers' links and the editor of problems, but without guest access. */
  async page(name: string): Promise<string> {
    const { contest } = this.network.node("sage");
    await saveMembership(this.at("sage"), {
      role: "sage",
      contest,
      sages: [],
      token: null,
      source: this.at("contest"),
    });
    const helpers = await Helpers.open({ node: this.service(name), directory: this.at(name), client: this.#client });
    const backend = new HostedContestPage(helpers, this.at(name), async () => new FakeSandbox());
    const page = await servePage({ access: newAccess(), port: 0, client: this.#client, backend });
    const earlier = this.#closing.get(name);
    this.#closing.set(name, async () => await Promise.all([page.close(), helpers.close(), earlier?.()]));
    return page.addressWithToken;
  }

  /** Serves a contestant's own page. */
  async ownPage(name: string, access = newAccess()): Promise<string> {
    const page = await servePage({ access, port: 0, client: this.#client, backend: this.service(name) });
    this.#closing.set(name, async () => await page.close());
    return page.addressWithToken;
  }

  /** Servers that start from now on have a build whose first script has this name. */
  async upgrade(script: string): Promise<void> {
    const files = await this.#client.files();
    const directory = this.at(script);
    await cp(files.directory, directory, { recursive: true });
    await copyFile(path.join(directory, files.script), path.join(directory, script));
    this.#client = { files: async () => ({ ...files, directory, script, files: [...files.files, script] }) };
  }

  /** Closes a machine's web server, and leaves its node running. */
  async stopServing(name: string): Promise<void> {
    await this.#closing.get(name)?.();
    this.#closing.delete(name);
  }

  /** Stops a node without notifying its peers. */
  async kill(name: string): Promise<void> {
    const close = this.#closing.get(name);
    this.#closing.delete(name);
    await Promise.all([close?.(), this.network.stop(name)]);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#closing.values()].map(async (close) => await close()));
    await this.network.stopAll();
    await this.#folder[Symbol.asyncDispose]();
  }

  at(name: string): string {
    return path.join(this.#folder.directory, name);
  }

  #options(name: string): ConstructorParameters<typeof GuestService>[0] {
    return { node: this.network.node(name), dataDirectory: this.at(name), version: "1" };
  }
}
