/** A contest in terminals only. A team with a login and one without run the same commands and see the same. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { contestFolder, SOURCES, until } from "../src/host/machine.ts";
import { start } from "../support/command.ts";
import { dikast } from "../support/in-process.ts";
import { writeTree } from "../support/trees.ts";
import { sized } from "../support/forms.ts";
import { currentWorld } from "../support/world/current.ts";
import { openWorld } from "../support/world/index.ts";
import { temporaryDirectory } from "../support/directories.ts";

const ENVIRONMENT = { DIKAST_SANDBOX: "fake", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", DIKAST_WEB: "off" };
const AS_TERMINAL = {
  NO_COLOR: undefined,
  FORCE_COLOR: "1",
  NODE_OPTIONS: "--import=data:text/javascript,process.stdout.isTTY=process.stderr.isTTY=true",
};
const NAMES_CLUB = /^\[Club\]\n$/;
const ROSTER = "Team,Username,Password\nBo,team1,example-password\nTable 1,t1,example-password\n";

class Person {
  processes = [];

  constructor(work, name) {
    Object.assign(this, { name, root: path.join(work, name), folder: path.join(work, `${name}'s solutions`) });
  }

  spawn(args, environment = {}) {
    const running = start([...args, "--data-dir", this.root], { ...ENVIRONMENT, ...environment }, 600_000);
    this.processes.push(running);
    return running;
  }

  /** Waits for output of the command that keeps running. */
  async sees(pattern) {
    return await until(
      `${this.name} sees ${pattern}`,
      async () => pattern.exec(this.node.stdout()) ?? assert.fail(this.node.stdout()),
    );
  }

  async try(...args) {
    return await dikast([...args, "--data-dir", this.root], { env: ENVIRONMENT });
  }

  async run(...args) {
    return await this.runNoting(/^$/, ...args);
  }

  /** `note` describes all of standard error. */
  async runNoting(note, ...args) {
    const { exitCode, stdout, stderr } = await this.try(...args);
    assert.deepEqual([exitCode, note.test(stderr)], [0, true], `${args.join(" ")}: ${stdout}${stderr}`);
    assert.match(stdout, /\w/);
    if (!args.includes("--json")) assert.doesNotMatch(stdout, /undefined|\bnull\b|NaN|:\s*$/);
    return stdout;
  }

  async git(...args) {
    const identity = ["-c", "user.name=T", "-c", "user.email=t@example.org", "-c", "commit.gpgsign=false"];
    return (await promisify(execFile)("git", [...identity, ...args], { cwd: this.folder })).stderr;
  }

  /** Git cannot start a process in a world, so this runs the hook. `hook/hook.long.test.ts` lets Git do that. */
  async commit(files) {
    await writeTree(this.folder, files);
    await this.git("add", "-A");
    await this.git("-c", "core.hooksPath=none", "commit", "-qm", "work");
    const { stdout, stderr } = await this.spawn(["hook", "run", "--repository", this.folder]).ended;
    return stdout + stderr;
  }
}

async function peopleOf(t, ...names) {
  const { directory } = await openWorld(t);
  return names.map((name) => new Person(directory, name));
}

async function solves(team) {
  await until("the problem is open", async () => await team.run("problems", "--download", team.folder));
  assert.match(await team.run("statement", "a"), /Add a and b/);
  await writeTree(team.folder, { "A/sol.py": SOURCES.AC });
  const file = path.join(team.folder, "A/sol.py");
  assert.match(await team.run("test", file), /AC/);
  assert.match(await team.run("submit", file, "--problem", "a", "--watch"), /problem A \(Sum\)[^]*^AC/m);
  const [, id] = await team.sees(/A \(Sum\): AC {2}\(dikast submissions (\w+)/);
  // Bo's node hears of his submissions from a host, and a quick verdict can be the first event.
  if (team.name !== "Bo") await team.sees(/A \(Sum\): in queue[^]*A \(Sum\): AC/);
  assert.match(await team.run("submissions", id), /^AC/m);
  assert.match(await team.run("trace", id, "--json"), /"verdict":"AC".*"name":"evaluate"/);
  assert.match(await team.run("board"), new RegExp(`${team.name} +1`));
  assert.match(await team.run("status", "--verbose"), /^registered .*you[^]*^clock .*±/m);
  assert.match(await team.run("dispute"), /3 disputes left/);
}

async function asks(team, jury) {
  for (const [problem, ...options] of [["a"], ["sum", "--all"]]) {
    const text = `${team.name} on ${problem}`;
    const [{ id }] = (await team.try("clarify", "ask", "--problem", problem, text, "--json")).json;
    await team.sees(new RegExp(`you asked about A \\(Sum\\): ${text} \\(sent`));
    await until("the answer", async () => await jury.run("clarify", "answer", id, `To ${text}.`, ...options));
    await team.sees(new RegExp(`you asked .*${text}\\n {2}answer.*: To ${text}\\.`));
  }
  assert.match(await team.run("clarify", "list"), new RegExp(`To ${team.name} on a`));
  await jury.run("notice", "--problem", "A", `Hello, ${team.name}`);
  await team.sees(new RegExp(`announcement about A \\(Sum\\): Hello, ${team.name}`));
  assert.equal(team.node.stdout().split(`To ${team.name} on`).length, 3, "each answer is printed once");
}

async function commits(team) {
  await team.git("init", "-q");
  assert.match((await team.spawn(["hook", "install", "--repository", team.folder]).ended).stdout, /go to "Round"/);
  const said = await team.commit({ "A/sol.py": SOURCES.WA, "A/gen.py": "print(1)\n" });
  assert.match(said, /A\/sol.py → problem A \(Sum\): submitted \w+ to "Round"\n.*A\/gen.py was not submitted/);
  await team.sees(/A \(Sum\): WA/);
  team.node.process.kill();
  await team.node.ended;
  assert.match(await team.commit({ "A/sol.py": SOURCES.CE }), /postponed: "Round" is not running/);
  team.node = team.spawn(["join"]);
  await team.sees(/A \(Sum\): CE/);
  assert.doesNotMatch(team.node.stdout(), /A \(Sum\): AC|answer/);
  assert.equal((await team.try("submissions", "--json")).json.length, 3);
}

for (const [kind, settings, options] of [
  ["an open contest without a host for guests", "", []],
  [
    "a secret contest with individual windows",
    "evaluators: organizers\nindividual_window: 1h\n",
    ["--guests", "127.0.0.1:0"],
  ],
] as const)
  test(`terminal: ${kind}`, async (t) => {
    const [jury, ada, bo] = await peopleOf(t, "jury", "Ada", "Bo");
    const folder = await contestFolder(jury.folder, "Round", settings, { "roster.csv": ROSTER });
    jury.node = jury.spawn(["host", "--contest", folder, "--lead", "1", ...options]);
    const [invite] = await jury.sees(/dikast:\/\/\S+/);
    ada.node = ada.spawn(["join", invite, "--name", "Ada"]);
    bo.node = bo.spawn(["join", invite, "--role", "observer"]);
    await ada.sees(/registered for Round/);
    await jury.run("contest", "start");
    await bo.sees(/Round (has started|is running)/);
    const login = bo.spawn(["login", "team1"]);
    login.process.stdin.end("example-password\n");
    assert.match((await login.ended).stdout, /signed in as Bo/);
    await until("Bo's node has the seat", async () => /"holder"/.test(await bo.run("status", "--json")));

    // A login differs in each kind of contest. A node's own window is in test/src/node/secrecy/homework.test.ts.
    const players = settings === "" ? [ada, bo] : sized([bo], [ada, bo]);
    for (const team of players) {
      if (settings !== "") assert.match(await team.run("begin"), /your time has started, and ends/);
      await t.test(`${team.name} solves a problem`, async () => await solves(team));
      await t.test(`${team.name} asks questions`, async () => await asks(team, jury));
      await t.test(`${team.name} gets extra time`, async () => {
        await jury.run("team", "extra-time", team === bo ? "TEAM1" : "ada", "3h");
        await team.sees(/the schedule has changed.*\([3478] h/);
      });
    }
    await jury.run("contest", "freeze");
    for (const team of players) await t.test(`${team.name} commits during the freeze`, async () => await commits(team));

    await t.test("no command takes the last character of an id for a name", async () => {
      const [{ teams }] = (await jury.try("team", "list", "--json")).json;
      for (const line of [
        "team disqualify %",
        "team extra-time % 5m",
        "team restart-window %",
        "team show %",
        "team reset %",
        "team ban %",
        "judges remove %",
        "sage transfer %",
      ])
        for (const text of ["1", ...teams.map(({ id }) => id.at(-1))])
          assert.match(
            (await jury.try(...line.replace("%", text).split(" "))).stderr,
            /there is no [a-z -]+ "."/,
            line,
          );
      assert.equal(await jury.run("team", "disqualify", "t1"), "Table 1 is disqualified\n");
    });
  });

test("terminal: the README's steps print no warning, and a redirected command gets no colours from a shared process", async (t) => {
  // These are real processes, because those of a world share what their modules know about the terminal.
  t.after(async () => {
    const all = [jury, ada].flatMap(({ processes }) => processes);
    for (const each of all) each.process.kill("SIGKILL");
    for (const each of all) await each.ended;
  });
  const work = await temporaryDirectory(t);
  const [jury, ada] = [new Person(work, "jury"), new Person(work, "Ada")];
  assert.equal((await dikast(["contest", "new", jury.folder])).stderr, "");
  jury.node = jury.spawn(["sage", "--contest", jury.folder, "--guests", "127.0.0.1:0"], AS_TERMINAL);
  const [invite] = await jury.sees(/dikast:\/\/\S+/);
  ada.node = ada.spawn(["join", invite, "--name", "Ada"], AS_TERMINAL);
  await ada.sees(/registered for/);
  const started = await jury.spawn(["contest", "start"], AS_TERMINAL).ended;
  await ada.sees(/has started/);
  await writeTree(ada.folder, { "sum.py": SOURCES.AC });
  const delivering = /^(your node is still delivering it; .*\n)?$/;
  await ada.runNoting(delivering, "submit", path.join(ada.folder, "sum.py"), "--problem", "A");
  const shown = [jury.node.stdout(), ada.node.stdout(), started.stdout, started.stderr].join("");
  assert.ok(shown.includes("\u001b[1m"), "they print as in a terminal");
  assert.doesNotMatch(shown, /warning|\[3[13]m/i, "nothing is red or yellow");

  const other = await contestFolder(path.join(ada.folder, "other"), "Other", "start_time: +10m\n");
  jury.node = jury.spawn(["sage", "--contest", other]);
  await jury.sees(/Other starts at/);
  jury.node.process.kill();
  const { stdout, stderr } = await jury.node.ended;
  assert.doesNotMatch(JSON.stringify(stdout + stderr), /\\u001b|\\r/);
});

test("terminal: two contests, a login and a lost connection", async (t) => {
  const [jury, bo] = await peopleOf(t, "jury", "Bo");
  const files = { "roster.csv": ROSTER, "sum/attachments/starter.py": "pass\n" };
  for (const [name, ...options] of [
    ["Open", "--name", "Solo"],
    ["Club", "--role", "observer", "--json"],
  ]) {
    const folder = await contestFolder(path.join(jury.folder, name), name, "evaluators: organizers\n", files);
    jury.node = jury.spawn(["host", "--contest", folder, "--lead", "1", "--guests", "127.0.0.1:0"]);
    bo.node = bo.spawn(["join", (await jury.sees(/dikast:\/\/\S+/))[0], ...options]);
    await bo.sees(/registered for|"ready"/);
    await jury.runNoting(name === "Club" ? NAMES_CLUB : /^$/, "contest", "start", "--contest", name);
  }
  const club = ["--contest", "Club"];
  const login = bo.spawn(["login", "team1", ...club]);
  login.process.stdin.end("example-password\n");
  assert.match((await login.ended).stdout, /signed in/);
  await until(
    "the problem is open",
    async () => await bo.runNoting(NAMES_CLUB, "problems", "--download", bo.folder, ...club),
  );
  const starter = path.join(bo.folder, "A/attachments/starter.py");

  await t.test("another download keeps edited starter code and the folder's contest", async () => {
    await writeFile(starter, SOURCES.WA);
    assert.match((await bo.try("problems", "--download", bo.folder, ...club)).stderr, /kept your .*starter.py/);
    assert.deepEqual(
      [await readFile(starter, "utf8"), await readFile(`${starter}.new`, "utf8")],
      [SOURCES.WA, "pass\n"],
    );
    assert.match((await bo.try("problems", "--download", bo.folder, "--contest", "Open")).stderr, /belongs to "Club"/);
  });

  await t.test("join --json has each verdict once, also a frozen one, and its id needs no --contest", async () => {
    await bo.try("submit", starter, "--watch");
    await jury.run("contest", "freeze", ...club);
    const [{ submission }] = (await bo.try("submit", starter, "--watch", "--json")).json;
    await bo.sees(new RegExp(`"verdict-settled","submission":"${submission}".*"verdict":"WA"`));
    assert.equal(bo.node.stdout().match(/"verdict-settled"/g).length, 2);
    assert.match(await bo.runNoting(NAMES_CLUB, "submissions", submission.slice(0, 8)), /^WA/m);
  });

  await t.test("a commit does not repeat what was submitted by hand", async () => {
    await bo.git("init", "-q");
    await bo.spawn(["hook", "install", "--repository", bo.folder]).ended;
    const said = await bo.commit({ "A/sol.py": SOURCES.WA, "A/attachments/starter.py": "pass\n" });
    assert.match(said, /already submitted/);
  });

  await t.test("while the organizer is silent, submit --watch says why it waits", async () => {
    jury.processes[0].process.kill("SIGSTOP");
    // A signal arrives between two timers.
    await currentWorld().pass(1);
    const watching = ["Club", "Open"].map((name) => bo.spawn(["submit", starter, "-p", "A", "-w", "--contest", name]));
    for (const each of watching) await until("the reason", async () => /^submitted[^]*^waiting: /m.test(each.stdout()));
  });

  await t.test("after a restart, the lines of the shared terminal name their contest", async () => {
    await bo.runNoting(/^(warning: .* not been delivered yet; .*\n)+$/, "stop", "--all");
    for (const each of bo.processes) await each.ended;
    assert.match((await bo.try("test", starter)).stderr, /"Club" is not running/);
    jury.processes[0].process.kill("SIGCONT");
    bo.node = bo.spawn(["join"]);
    await bo.sees(/is running; it ends[^]*is running; it ends/);
    await jury.try("notice", "Hello", ...club);
    await bo.sees(/^\[Club\] announcement: Hello/m);
  });
});
