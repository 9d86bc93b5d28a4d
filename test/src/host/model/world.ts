/** The real system of the model-based test: a teacher's process, a pupil's process, and the guests' client. */
import path from "node:path";
import { contestPath } from "../../../../protocol/model/contest-path.ts";
import { command, freePort, guestAt, Machine, newStorage, until } from "../machine.ts";

export class World {
  /** Each pupil's browser keeps its storage through everything. */
  browsers = { ada: newStorage(), bo: newStorage() };
  /** What has been done so far, for the report of a failure. */
  steps = [];
  /** The open tabs, by contest and pupil. */
  #tabs = new Map();
  #names = 0;
  #others = [];

  static async open(directory) {
    const world = new World();
    world.directory = directory;
    world.teacher = new Machine(path.join(directory, "teacher"));
    world.node = new Machine(path.join(directory, "node"));
    world.guests = `127.0.0.1:${await freePort()}`;
    world.api = `127.0.0.1:${await freePort()}`;
    return world;
  }

  /** A path that nothing uses yet. */
  place(name) {
    this.#names += 1;
    return path.join(this.directory, `${name}-${this.#names}`);
  }

  newMachine() {
    this.#others.push(new Machine(this.place("spare")));
    return this.#others.at(-1);
  }

  async startTeacher() {
    await this.teacher.start(["web", "--guests", this.guests, "--api", this.api], "page");
  }

  async startNode() {
    if (this.node.processes.length === 0) await this.node.start(["web"], "page");
  }

  async close() {
    await Promise.all([this.teacher, this.node, ...this.#others].map(async (machine) => await machine.kill()));
  }

  /** The page of a pupil's node, or the pupil's tab. */
  async client(contest, user) {
    if (contest.onNode === user)
      return { call: async (name, request = {}) => await this.node.ask(contest.id, name, request) };
    const key = `${contest.id}/${user}`;
    if (!this.#tabs.has(key)) {
      const guest = await guestAt(`http://${this.guests}`, contest.id, this.browsers[user]);
      await until("the host answers", async () => await guest.call("hosts"));
      this.#tabs.set(key, guest);
    }
    return this.#tabs.get(key);
  }

  closeTabs() {
    this.#tabs.clear();
  }

  /** Runs one of the teacher's commands for a contest. */
  async run(contest, ...args) {
    return await command(this.teacher, ...args, "--contest", contest.id);
  }

  async rest(contest, route) {
    this.token ??= (
      await command(this.teacher, "token", "new", `model-${this.#names}`, "--scope", "read", "jury")
    )[0].token;
    const headers = { authorization: `Bearer ${this.token}`, connection: "close" };
    const response = await fetch(`http://${this.api}${contestPath(contest.id)}/rest${route}`, { headers });
    if (!response.ok) throw new Error(`REST answers ${response.status}: ${await response.text()}`);
    return await response.json();
  }
}
