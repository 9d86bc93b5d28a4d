import assert from "node:assert/strict";
import path from "node:path/posix";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { HELP_TOPICS } from "../../../bin/commands/help-topics.ts";
import { columns, otherTerminal } from "../../../bin/support/output.ts";
import { runCommand } from "../../../bin/program.ts";
import { htmlPathOf, loadManual, pageHtml, partFor } from "../../../src/manual/index.ts";
import { SCREENS } from "../../../src/manual/screens.ts";
import { newAccess, servePage, StartingBackend } from "../../../src/servers/page/index.ts";
import { run } from "../../support/in-process.ts";
import { NO_RATE_LIMITS, overHttp, unboundServer, WAYS } from "../../support/visitors.ts";

const manuals = { everyone: await loadManual("everyone"), contestants: await loadManual("contestants") };

for (const [audience, manual] of Object.entries(manuals))
  test(`manual: for ${audience}: every link, picture and Help button leads somewhere`, async () => {
    const pages = new Map();
    for (const page of manual.pages.values()) pages.set(htmlPathOf(page.file), await pageHtml(manual, page));
    const exists = (target) => {
      const [file, anchor] = target.split("#");
      if (anchor !== undefined) return pages.get(file)?.includes(` id="${decodeURIComponent(anchor)}"`) === true;
      return pages.has(file) || manual.pictures.has(file) || ["./", "style.css"].includes(file);
    };

    const links = [...pages].flatMap(([file, html]) =>
      Array.from(html.matchAll(/ (?:href|src)="(?!\w+:)([^"]*)"/g), ([, href]) =>
        href.startsWith("#") ? file + href : path.join(path.dirname(file), href),
      ),
    );
    const roles = audience === "everyone" ? Object.keys(SCREENS) : ["contestant"];
    const parts = roles.flatMap((role) => Object.keys(SCREENS[role]).map((screen) => partFor(role, screen)));
    assert.ok(links.length > 100);
    assert.deepEqual(
      [...links, ...parts.map((part) => part.replace(".md", ".html"))].filter((target) => !exists(target)),
      [],
    );
  });

for (const [query, expected] of Object.entries({
  plagiarism: "troubleshooting.md#how-do-i-check-for-plagiarism",
  "students cannot open the link": "troubleshooting.md#pupils-cannot-open-the-link",
  "lost passwords": "troubleshooting.md#i-forgot-my-password-or-it-does-not-work",
  wifi: "troubleshooting.md#pupils-cannot-open-the-link",
  "Which ports do I open in the firewall?": "networking.md#ports-and-firewalls",
  "let tutors see what students made": "running.md#links-for-jury-members-and-assistants",
  "submit assignments by GitHub": "terminal.md#submit-by-committing",
  "get testcases using the API": "tools.md#rest-api",
  "signing up": "organizers.md#registration",
  "white space": "troubleshooting.md#do-trailing-spaces-or-a-missing-newline-cause-a-wrong-answer",
  "checker stuck in an infinite loop": "writing-problems.md#the-checker",
  "per-problem due date": "troubleshooting.md#can-each-problem-or-group-have-a-different-deadline",
  "start any time within period, 3 hours per user": "classroom.md#2-individual-windows",
  "marathon problem": "problem-kinds.md#optimization-problems",
  "clone a competition": "cli.md#dikast-contest-copy",
  "elo ratings": "troubleshooting.md#are-there-hacks-ratings-dynamic-scoring-or-feedback-tokens",
  "print to stderr": "troubleshooting.md#how-does-my-program-read-the-input-and-print-the-output",
}))
  test(`manual: a search for "${query}": the answer is among the first five`, () => {
    const matches = manuals.everyone.search(query).slice(0, 5);
    const found = matches.map(({ page, section }) => `${path.basename(page.file)}#${section.anchor}`);
    assert.ok(found.includes(expected), found.join(" "));
  });

test("manual: a search: the excerpt of a long row has its label and the sentence that answers", () => {
  const [{ excerpt }] = manuals.everyone.search("STUN unused invites carried over");
  assert.match(excerpt, /^You change the problems before the start … Unused invites/);
});

test("manual: a search: a long table does not win by having the words in different rows", () => {
  const files = manuals.everyone.search("print source code").map(({ page }) => path.basename(page.file));
  assert.ok(!files.slice(0, 3).includes("errors.md"), files.join(" "));
});

test("manual: a guest gets only the contestant's part, whichever contest or role she names", async (t) => {
  const send = overHttp(unboundServer(t, { limits: NO_RATE_LIMITS }), WAYS.room);
  const help = await send("/c/5f0c19a2e7b4/manual/?role=organizer&screen=submissions");
  assert.equal(help.headers.location, "docs/guides/participants.html#finding-a-mistake");

  const { text } = await send("/manual/docs/guides/troubleshooting.html");
  assert.match(text, /It works on my machine/);
  assert.doesNotMatch(text, /plagiarism/);
  assert.match((await send("/manual/search.html?q=plagiarism")).text, /Nothing was found/);
  assert.equal((await send("/manual/docs/images/problem.webp")).headers["content-type"], "image/webp");
  for (const name of ["docs/guides/classroom.html", "docs/images/demo.webp", "package.json", "docs/guides/terminal.md"])
    assert.equal((await send(`/manual/${name}`)).status, 404, name);

  const headers = { "accept-encoding": "gzip" };
  const search = await send(`/manual/search.html?q=${encodeURIComponent('"><b>numpy')}`, { headers });
  const html = gunzipSync(Buffer.from(search.text, "latin1")).toString();
  assert.match(html, /troubleshooting\.html#can-i-use-numpy/);
  assert.doesNotMatch(html, /<b>/);
});

test("manual: the owner's page has all of it, and Help opens the part for the role and the screen", async (t) => {
  const server = await servePage({ access: newAccess(), port: 0, client: {}, backend: new StartingBackend() });
  t.after(async () => await server.close());
  const entered = await fetch(server.addressWithToken, { redirect: "manual" });
  const headers = { cookie: entered.headers.get("set-cookie").split(";")[0] };

  for (const [query, part] of [
    ["role=teacher&screen=results", "classroom.html#grades"],
    ["role=examiner&screen=class", "classroom.html#exams"],
    ["role=homework&screen=make", "classroom.html#homework"],
    ["role=examiner", "classroom.html#exams"],
    ["role=organizer&screen=results", "running.html#finalizing"],
    ["role=constructor&screen=constructor", "participants.html"],
  ]) {
    const address = `${server.address}manual/`;
    const response = await fetch(`${address}?${query}`, { headers, redirect: "manual" });
    assert.equal(response.headers.get("location"), `docs/guides/${part}`);
    assert.equal((await fetch(`${address}docs/guides/${part}`, { headers })).status, 200);
  }
});

test("help: a guide's name prints it, and a command of the same name keeps its own help", async () => {
  const guide = await run("help", "networking");
  assert.equal(guide.code, 0);
  assert.match(guide.stdout, /^# Networking\n[\s\S]*\(dikast help limits networks\)/);
  assert.match((await run("help", "limits", "networks")).stdout, /^## Networks\n(?![\s\S]*\n## )/);
  assert.match((await run("help", "cli", "dikast-contest-copy")).stdout, /^### dikast contest copy\n/);
  assert.match((await run("help", "exams")).stdout, /^## Exams\n(?![\s\S]*\n## )/);
  assert.match((await run("help", "backups", "generations")).stdout, /^### Generations\n/);
  assert.match((await run("help", "mail")).stdout, /^Usage: dikast mail/);
  assert.match((await run("help", "mail", "the", "results")).stdout, /^Usage: dikast mail[^]*put --search before/);
  assert.match((await run("help", "manual")).stdout, /^ {2}guides\/mail +Sending mail$/m);
  assert.match((await run("help", "--search", "submit", "plagiarism")).stdout, /dikast help troubleshooting how-do-i/);
});

test("help: a command has the name of a page: its help points to that page", async () => {
  const [commands, contents] = [await run("help", "--all"), await run("help", "manual")];
  const namesakes = [...contents.stdout.matchAll(/^ {2}(\w+\/([\w-]+))/gm)].filter(([, , name]) =>
    commands.stdout.includes(`\n  ${name} `),
  );
  assert.ok(namesakes.length >= 4);
  for (const [, page, name] of namesakes)
    assert.ok((await run("help", name)).stdout.endsWith(`dikast help ${page}\n`), name);
});

async function shown(...words) {
  let output = "";
  const terminal = { isTerminal: true, write: (_, text) => (output += text) };
  await otherTerminal.run(terminal, runCommand, ["help", ...words]);
  return output;
}

function tooLong(text, width) {
  return text.split("\n").filter((line) => line.length > width && !line.includes("dikast "));
}

test("help: in a terminal: text is wrapped to its width, and code and commands stay whole", async () => {
  const guide = await shown("running");
  const markdown = manuals.everyone.pages.get("docs/guides/running.md").markdown;
  assert.ok(guide.includes(/^```[^]*?^```/m.exec(markdown)[0]));
  assert.doesNotMatch(guide, /\(dikast[^)]*\n/);
  const prose = guide.replaceAll(/^```[^]*?^```/gm, "");
  for (const text of [prose, await shown("manual"), await shown("--search", "plagiarism")])
    assert.deepEqual(tooLong(text, columns()), []);
  assert.deepEqual(tooLong([...HELP_TOPICS.values()].join(""), 80), []);

  const steps = await shown("troubleshooting", "pupils-cannot-open-the-link");
  assert.match(steps, /^### Pupils cannot open the link\n\n1\. .+\n(?: {3}\S.*\n)*2\. /);
});

test("help: an unknown topic: it says so, with exit code 2", async () => {
  const { code, stdout, stderr } = await run("help", "plagiarism");
  assert.deepEqual([code, stdout], [2, ""]);
  assert.match(stderr, /no command or guide called "plagiarism"[\s\S]*How do I check for plagiarism/);
  assert.equal((await run("help", "nonsense", "--json")).lines[0].code, "DIKAST_USAGE");
});
