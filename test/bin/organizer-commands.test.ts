/** An organizer's less common commands, on a sage with a contestant and a judging machine. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { contestFolder, programOf } from "../src/host/machine.ts";
import { dikast } from "../support/in-process.ts";
import { openWorld } from "../support/world/index.ts";

test("an organizer's commands", async (t) => {
  const world = await openWorld(t);
  const cwd = world.directory;
  const [sage, ada, lab] = ["sage", "ada", "lab"].map((name) => world.machine(name));
  const run = async (line) => {
    const { exitCode, stdout, stderr } = await dikast(line.split(" "), { cwd, env: { DIKAST_DATA_DIR: sage.root } });
    assert.equal(exitCode, 0, stderr);
    return stdout;
  };
  const shows = async (line, pattern) =>
    await world.until(`${line} shows ${pattern}`, async () => pattern.test(await run(line)));

  const folder = await contestFolder(path.join(cwd, "contest"), "Spring", "evaluators: organizers\n");
  const { invite, contest } = await sage.start(["sage", "--contest", folder, "--web", "off"]);
  const [judgesInvite] = /dikast:\/\/[^\s'"]+/.exec(await run("judges invite"));
  await Promise.all([
    ada.start(["join", invite, "--name", "ada", "--web", "off"]),
    lab.start(["join", judgesInvite, "--name", "lab", "--web", "off"]),
  ]);
  await shows("registration list", /ada/);

  await t.test("team: import with named columns, edit, reset and remove", async () => {
    await writeFile(path.join(cwd, "teams.csv"), Buffer.from("zoe,Zoë\n", "latin1"));
    await run("team import teams.csv --no-header --columns username,team --encoding windows-1252");
    assert.match(await run("team list"), /Zoë/);
    await run("team edit zoe --rename Owls --organization Lyceum");
    await run("team reset Owls --password correct-horse-battery");
    const listed = await run("team list --passwords --json");
    for (const text of ["Owls", "Lyceum"]) assert.ok(listed.includes(text), listed);
    assert.doesNotMatch(listed, /correct-horse-battery|pbkdf2/);
    await run("team remove Owls");
    assert.doesNotMatch(await run("team list"), /Owls/);
  });

  await run("contest start");
  const { submission } = await world.until(
    "ada submits",
    async () => await ada.call(contest, "submit", programOf("AC")),
  );
  await shows("jury", /ada.*AC/);

  await t.test("judges: the invite makes a machine trusted, and it can be removed and added", async () => {
    await shows("judges list", /^lab +trusted/m);
    await run("judges remove lab");
    await shows("judges list", /^lab +removed/m);
    await run("judges add lab");
    await shows("judges list", /^lab +trusted/m);
  });

  await t.test("trace: the latest submission's steps", async () => {
    assert.match(await run("trace"), new RegExp(`^${submission}\nA \\(Sum\\), python3: AC.*activity\n *\\+\\d`, "s"));
  });

  await t.test("rejudge: a preview is shown and cancelled", async () => {
    await run("rejudge --problem A --preview");
    const [{ id }] = JSON.parse(await run("rejudge list --json")).rejudgings;
    assert.match(await run(`rejudge show ${id}`), /1 of 1 judged, 0 verdicts change/);
    await run(`rejudge cancel ${id}`);
    await shows("rejudge list", /cancel/);
  });

  await t.test("team disqualify: the team leaves the scoreboard until that is undone", async () => {
    assert.match(await run("board"), /ada/);
    await run("team disqualify ada");
    await shows("board", /^(?!.*ada)/s);
    await run("team disqualify ada --undo");
    await shows("board", /ada/);
  });

  await t.test("token: a revoked token is gone", async () => {
    await run("token new editor --scope read");
    assert.match(await run("token list"), /^editor +read/m);
    await run("token revoke editor");
    await assert.rejects(run("token revoke editor"), /there is no token "editor"/);
  });

  await t.test("directory: an entry is added and removed", async () => {
    const file = path.join(cwd, "contests.json");
    await run("directory add contests.json");
    assert.match(await readFile(file, "utf8"), /Spring/);
    await run("directory remove contests.json Spring");
    assert.doesNotMatch(await readFile(file, "utf8"), /Spring/);
  });
});
