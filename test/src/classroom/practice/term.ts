/** A club's term in a world: the coach's laptop, members with nodes and browsers, and rounds of one problem each. */
import path from "node:path";
import { editBank, editPracticeList, placePackages, summaryIn } from "../../../../src/classroom/bank/index.ts";
import { parseInvite } from "../../../../src/node/config/index.ts";
import { writeTree } from "../../../support/trees.ts";
import { command, guestAt, newStorage, SOURCES } from "../../host/machine.ts";

export const GUESTS = "127.0.0.1:8080";

/** Its tests depend on its title, and `SOURCES.AC` solves it. */
export function sumPackage(name, keywords = []) {
  const number = [...name].reduce((sum, letter) => sum + letter.codePointAt(0), 0);
  const folder = name.toLowerCase();
  return {
    [`${folder}/problem.yaml`]: `problem_format_version: 2025-09\nname: ${name}\nkeywords: ${JSON.stringify(keywords)}\nlimits:\n  time_limit: 1\n`,
    [`${folder}/statement/problem.en.md`]: "Add $a$ and $b$.\n\n![A figure](figure.svg)\n",
    [`${folder}/statement/figure.svg`]:
      '<svg xmlns="http://www.w3.org/2000/svg" width="60" height="30"><circle cx="15" cy="15" r="12"/></svg>',
    [`${folder}/data/sample/1.in`]: "1 2\n",
    [`${folder}/data/sample/1.ans`]: "3\n",
    [`${folder}/data/secret/1.in`]: `${number} 1\n`,
    [`${folder}/data/secret/1.ans`]: `${number + 1}\n`,
  };
}

export function program(problem, verdict, salt = "") {
  return { problem, language: "python3", filename: "a.py", source: btoa(`${SOURCES[verdict]}# ${salt}\n`) };
}

export async function termIn(world) {
  const coach = world.machine("coach");
  const files = await writeTree(world.at("programs"), { "right.py": SOURCES.AC, "wrong.py": SOURCES.WA });
  const term = {
    coach,
    right: path.join(files, "right.py"),
    wrong: path.join(files, "wrong.py"),

    /** Opens the registration of a round with one problem. Its tests are secret. */
    async announce(name, problem, { keywords = [], settings = "class: Tuesday\n", nodes = {} } = {}) {
      const folder = await writeTree(world.at(name), {
        "contest.yaml": `name: ${name}\nduration: 5h\nevaluators: organizers\nlanguages: [python3]\n${settings}`,
        ...sumPackage(problem, keywords),
      });
      const { contest, invite } = await coach.start(["sage", folder, "--guests", GUESTS, "--lead", "0"]);
      for (const [member, machine] of Object.entries(nodes)) await machine.start(["join", invite, "--name", member]);
      await world.settled();
      return { contest, invite };
    },
    async browser({ contest, invite }, name) {
      const guest = await guestAt(`http://${GUESTS}`, contest, newStorage());
      await guest.register(name, parseInvite(invite).token);
      return guest;
    },
    async finish({ contest }) {
      await world.settled();
      await coach.end(contest);
      await world.until(
        "it is final",
        async () => await command(coach, "contest", "finalize", "--force", "--contest", contest),
      );
      await world.settled();
    },
    /** Puts new problems into the bank, and on a practice list. Returns their ids. */
    async list(name, problems) {
      const ready = [];
      for (const [title, keywords] of Object.entries(problems)) {
        const folder = await writeTree(world.at("dropped", title), sumPackage(title, keywords));
        const directory = path.join(folder, title.toLowerCase());
        ready.push({ directory, summary: await summaryIn(directory) });
      }
      const ids = (await editBank(coach.root, (bank) => placePackages(coach.root, bank, ready, false))).map(
        ({ id }) => id,
      );
      const [{ id: club }] = (await coach.ask(null, "classes")).classes;
      await editPracticeList(coach.root, club, name, { add: ids });
      return ids;
    },
    grid: async (query = {}, machine = coach) =>
      await machine.ask(null, "practice-grid", { class: "Tuesday", ...query }),
    /** The grid as `{ member: { problem: state } }`. */
    async states(machine = coach) {
      const { rows, problems } = await term.grid({}, machine);
      const cellsOf = (cells) =>
        cells.flatMap((state, index) => (state === null ? [] : [[problems[index].name, state]]));
      return Object.fromEntries(rows.map(({ name, cells }) => [name, Object.fromEntries(cellsOf(cells))]));
    },
    async untilState(member, problem, state, machine = coach) {
      await world.until(
        `${member} has ${problem} ${state}`,
        async () => (await term.states(machine))[member]?.[problem] === state,
        120_000,
      );
    },
  };
  return term;
}
