/** Imports and edits of people. A person is known by her username, which no step changes, or else by her name. */
import { writeFile } from "node:fs/promises";
import { NEWCOMER, Refusal } from "../month.ts";

export const CLASS = "Tuesday";
const NAMES = ["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus", "Hal"];
/** Each field's option, and a value that no one has had. */
const FIELDS = {
  email: ["--email", (count) => `mail${count}@example.org`],
  seat: ["--seat", (count) => `seat-${count}`],
  room: ["--room", (count) => `Lab ${count}`],
  organization: ["--organization", (count) => `School ${count}`],
  name: ["--rename", (count) => `Renamed ${count}`],
};
/** These belong to one round. */
export const ROUND_FIELDS = new Set(["seat", "room"]);

/** A class's people can be changed in the class or in its round. */
const usesClass = (month, drawn) => month.plan.list !== "roster" && drawn % 2 === 0;

const takesNewcomers = ({ round }) => round.phase === "waiting" || round.phase === "running";

export function newPerson(month) {
  const count = month.unique();
  const name = `${NAMES[count % NAMES.length]} ${count}`;
  return { name, username: `user${count}`, email: FIELDS.email[1](count) };
}

export function noteAdded(month, machine, { username, ...details }) {
  for (const [field, value] of Object.entries({ listing: true, ...details }))
    month.told.write(username, field, value, { machine });
}

function noteEdit(month, machine, team, field, value) {
  const shown = team[field] ?? "";
  if (value !== shown) month.told.write(team.username, field, value, { machine, shown });
}

const numberOf = ({ username }) => Number(username.slice("user".length));

/** Someone whom that machine lists. Most steps concern the first two, so that they meet. */
export async function personAt(month, machine, drawn) {
  // A machine can hear of a team before it has the login.
  const teams = [...(await month.teamsAt(machine)).values()].filter(({ username }) => username?.startsWith("user"));
  teams.sort((a, b) => numberOf(a) - numberOf(b));
  if (teams.length === 0) throw new Refusal({ code: "no one", message: `${machine.name} lists no one with a login` });
  return teams.at(drawn % 4 === 3 ? -1 : ((drawn % 4) >> 1) % teams.length);
}

export async function importList(month, machine, people) {
  const file = month.world.at(`list-${month.unique()}.csv`);
  const rows = people.map(({ name, username, email = "" }) => `${name},${username},${email}\n`);
  await writeFile(file, `Name,Username,Email\n${rows.join("")}`);
  if (month.plan.list === "roster") await month.runInRound(machine, "team", "import", file);
  else await month.run(machine, ["class", "import", CLASS, file, "--keep-others"]);
}

export const PEOPLE_STEPS = {
  async edit(month, { at, who, what }) {
    const machine = await month.machineAt(at);
    const team = await personAt(month, machine, who);
    const field = month.plan.fields[what % month.plan.fields.length];
    const [option, valueOf] = FIELDS[field];
    const value = field !== "name" && team[field] && what % 7 < 2 ? "" : valueOf(month.unique());
    if (field === "name" && usesClass(month, what))
      await month.run(machine, ["class", "edit", team.username, option, value]);
    else await month.runInRound(machine, "team", "edit", team.username, option, value);
    noteEdit(month, machine, team, field, value);
  },

  async add(month, { at }) {
    if (!takesNewcomers(month)) return "skipped";
    const machine = await month.machineAt(at);
    const person = newPerson(month);
    const details = ["--username", person.username, "--email", person.email];
    const { team } = await month.runInRound(machine, "team", "add", person.name, ...details).catch((error) => {
      if (error.message.includes("once this machine has caught up")) noteAdded(month, machine, person);
      throw error;
    });
    noteAdded(month, machine, { ...person, password: team.password });
  },

  async remove(month, { at }) {
    if (month.round.phase !== "waiting") return "skipped";
    const machine = await month.machineAt(at);
    if ((await month.teamsAt(machine)).size <= 2) return "skipped";
    const { username } = await personAt(month, machine, 3);
    await month.runInRound(machine, "team", "remove", username);
    month.told.write(username, "listing", false, { machine, shown: true });
  },

  async reset(month, { at, who, what }) {
    const machine = await month.machineAt(at);
    const team = await personAt(month, machine, who);
    const reply = usesClass(month, what)
      ? await month.run(machine, ["class", "reset", team.username])
      : await month.runInRound(machine, "team", "reset", team.username);
    noteEdit(month, machine, team, "password", (reply.team ?? reply.person).password);
    month.round.newLogins.add(team.username);
  },

  /** A newcomer joins by name, with the entry code. */
  async join(month, { at }) {
    if (!takesNewcomers(month)) return "skipped";
    const [machine, name] = [await month.machineAt(at), `${NEWCOMER} ${month.unique()}`];
    month.say(`${name} at ${machine.name}: joins`);
    await month.browse(machine, async (guest) => {
      await guest.register(name, month.round.entryCode);
      noteAdded(month, machine, { username: name });
      await guest.makeLogin();
      month.told.write(name, "password", guest.password.peek(), { machine });
      month.round.newLogins.add(name);
    });
  },

  /** A list with a newcomer and a corrected address. */
  async import(month, { at, who, what }) {
    if (!takesNewcomers(month)) return "skipped";
    const machine = await month.machineAt(at);
    const [team, person] = [await personAt(month, machine, who), newPerson(month)];
    const email = FIELDS.email[1](month.unique());
    await importList(month, machine, [{ ...team, email }, person]);
    noteEdit(month, machine, team, "email", email);
    noteAdded(month, machine, person);
    if (what % 3 > 0 || month.round.phase !== "waiting") return;

    if (month.plan.list === "roster") await month.runInRound(machine, "team", "undo");
    else await month.run(machine, ["class", "undo"]);
    noteEdit(month, machine, { ...team, email }, "email", team.email ?? "");
    month.told.write(person.username, "listing", false, { machine, shown: true });
  },
};
