/** Runs a marked contest at each level, and searches all that each audience can reach in each of its phases. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { mkdtemp, readFile } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { publishSolutions } from "../../../../bin/support/published-solutions.ts";
import { openArchivedContest } from "../../../../src/api/archive/index.ts";
import { GUEST_OPERATIONS } from "../../../../src/api/operations/guests.ts";
import { OPERATIONS } from "../../../../src/api/operations/table.ts";
import { readArchive } from "../../../../src/archive/index.ts";
import { changeRules, ForumStore, serveForum } from "../../../../src/servers/forum/index.ts";
import { ROUTES } from "../../../../src/servers/integrations/rest/routes.ts";
import { publishArchive } from "../../../../src/site/index.ts";
import { written } from "../../site/published.ts";
import { sized } from "../../../support/forms.ts";
import { RIGHT, startContest } from "./contest.ts";
import { FOLDER, HOST_NAME, markersFor, markersIn, PACKAGES, REASON, ROSTER, STUDENT_NUMBER } from "./marked.ts";
import { filesBelow, snoop } from "./snoop.ts";
import { currentWorld } from "../../../support/world/current.ts";
import { openWorld } from "../../../support/world/index.ts";

const FILES = Object.entries(PACKAGES).flatMap(([problem, files]) =>
  Object.entries(files).map(([file, text]) => ({ problem, file, text })),
);
/** `readiness` probes the network, and the others would change the contest or the caller's part in it. */
const NOT_CALLED = new Set([
  "readiness",
  "withdraw",
  "open-contest",
  "dispute",
  "accept-loss",
  "confirm-original",
  "team-sign-out",
  "start-window",
]);
const WAIT_MS = 3_000;
const ENDPOINTS = `access problems groups organizations teams persons accounts state submissions judgements runs
  clarifications awards scoreboard event-feed`.split(/\s+/);

/** The replies and refusals of all operations, with the files that they write. */
async function everyReply(call, { root }, submission) {
  const out = await mkdtemp(path.join(root, "out-"));
  const replies = [];
  const ask = async (name, request) => {
    // Some operations wait for what has not happened yet, such as the opening of the tests.
    const signal = AbortSignal.timeout(WAIT_MS);
    replies.push(
      await Promise.race([call(name, request, signal).catch(({ message }) => message), once(signal, "abort")]),
    );
  };
  for (const [name, contract] of Object.entries({ ...OPERATIONS, ...GUEST_OPERATIONS })) {
    if (NOT_CALLED.has(name)) continue;
    const fields = Object.keys(contract.request?.entries ?? {});
    for (const problem of fields.includes("problem") ? ["a", "b"] : ["a"]) {
      const target = path.join(out, name + problem);
      const known = { problem, submission, test: "secret/1", full: true, packed: false, from: 0, count: 100, of: null };
      const values = { ...known, file: target, directory: target, version: "2023-06", archive: null };
      await ask(name, Object.fromEntries(Object.entries(values).filter(([field]) => fields.includes(field))));
    }
  }
  // A refusal repeats the name that was asked for.
  for (const { problem, file } of FILES) replies.push(await call("file", { problem, path: file }).catch(() => ""));
  const text = JSON.stringify(replies, (_, value) =>
    value instanceof Uint8Array ? Buffer.from(value).toString() : value,
  );
  return text + (await filesBelow(out)).join();
}

/** A feed never ends, so this reads until it falls silent. */
async function backlogOf({ body }) {
  const reader = body.getReader();
  const chunks = [];
  const more = async () => await Promise.race([reader.read(), currentWorld().rest()]);
  for (let next = await reader.read(); next?.done === false; next = await more()) chunks.push(next.value);
  await reader.cancel();
  return Buffer.concat(chunks).toString();
}

async function everyPage(urls, headers = {}) {
  const texts = [];
  for (const url of urls) {
    const response = await fetch(url, { headers });
    assert.notEqual(response.status, 429, url);
    const text = String(url).endsWith("event-feed") ? await backlogOf(response) : await response.text();
    if (response.ok) texts.push(JSON.stringify([...response.headers]), text);
  }
  return texts.join();
}

async function everyRoute({ url, headers }, submission = "0") {
  const routes = ROUTES.filter(({ method, path: route }) => method === "GET" && !route.endsWith("/events"));
  const rest = ["a", "b"].flatMap((problem) =>
    routes.map((route) => `/rest${route.path}`.replace("{problem}", problem).replace("{submission}", submission)),
  );
  const others = [...new Set(rest), "/metrics", "/api"].map((route) => new URL(route, url));
  return await everyPage([url, ...ENDPOINTS.map((name) => `${url}/${name}`), ...others], headers);
}

async function forumOf(t, { root, network, api }) {
  const folder = await mkdtemp(path.join(root, "forum-"));
  await changeRules(folder, () => ({ allowed: { [network.node("sage").id]: "" } }));
  const server = await serveForum({ store: await ForumStore.load(folder, () => {}), address: "127.0.0.1", port: 0 });
  t.after(() => server.close());
  const url = `http://127.0.0.1:${server.port}`;
  return async () => {
    assert.equal((await api("sage").ask("post-to-forum", { url })).fault, null);
    return (await everyPage([url, `${url}/contests.ics`])) + (await filesBelow(folder)).join();
  };
}

/** Its records, and whatever the keys in it open. */
async function archiveText(file, root) {
  const folder = await mkdtemp(path.join(root, "opened-"));
  await openArchivedContest(file, folder);
  const records = await Array.fromAsync(readArchive(createReadStream(file)), ({ payload }) => Buffer.from(payload));
  return [await readFile(file), ...records, ...(await filesBelow(folder))].join();
}

// The first level allows the least. test/src/node/packing/audiences.test.ts searches the bundles of an open contest.
for (const level of sized(["organizers"], ["organizers", "solvers", "all"])) {
  test(`audiences: evaluators: ${level}: each marker appears exactly where the tables allow it`, async (t) => {
    await openWorld(t);
    t.mock.method(os, "hostname", () => HOST_NAME);
    syncBuiltinESMExports();
    const files = Object.fromEntries(FILES.map(({ problem, file, text }) => [`contest/${problem}/${file}`, text]));
    const problems = "problems: [a, { id: b, final_tests: [secret/2] }]";
    files["contest/contest.yaml"] = `name: Marked\n${problems}\nchecks_percent: 0\nevaluators: ${level}\n`;
    const contest = await startContest(t, "", 2, files, undefined, { unnamed: "sage" });
    const { root, network, api, order, until } = contest;
    const everywhere = (isMet) => () => [...network.names, "sage"].every((name) => isMet(network.node(name)));
    await network.node("sage").organizing.introduce();
    await api("sage").ask("import-roster", { files: [{ name: "list.csv", bytes: btoa(ROSTER) }] });
    const [guest, forum] = [await contest.guestAt("sage"), await forumOf(t, contest)];
    const [ownTools, sageTools] = [await contest.contestApiAt("p1"), await contest.contestApiAt("sage")];
    let submission;

    const faults = [];
    /** All of `expected` must be there, and nothing else but `optional`. */
    function compare(place, text, expected, optional = []) {
      const hasFolder = ["sage", "contest"].some((name) => text.includes(path.join(root, name)));
      const found = markersIn(hasFolder ? text + FOLDER : text);
      const leaked = found.filter((each) => !markersFor(...expected, ...optional).includes(each));
      const missing = markersFor(...expected).filter((each) => !found.includes(each));
      if (leaked.length > 0) faults.push(`${place} has ${leaked.join(" ")}`);
      if (missing.length > 0) faults.push(`${place} lacks ${missing.join(" ")}`);
    }
    const PEOPLE = ["anonymized", "public"];
    /** `shown` is what contestants read in this phase, and `held` is what else their machines can open. */
    async function search(phase, shown, held) {
      const logged = shown.length === 0 ? [] : PEOPLE;
      const whole = [...shown, ...held, ...logged];
      await contest.fetched("p1");
      compare(`${phase}: a disk`, (await snoop(network, root, "p1", contest.received.get("p1"))).text, whole, PEOPLE);
      const own = await everyReply(
        (name, request, signal) => api("p1").call(name, request, { signal }, "socket"),
        contest,
        submission,
      );
      compare(
        `${phase}: a contestant`,
        own + (await everyRoute(ownTools, submission)),
        [...shown, ...logged],
        [...held, ...PEOPLE],
      );
      const asGuest = await everyReply(
        (name, request, signal) => guest.ask(name, request, () => {}, signal),
        contest,
        submission,
      );
      compare(`${phase}: a guest`, asGuest, [...shown, ...logged], [...held, ...PEOPLE]);
      const addresses = FILES.map(({ problem, file }) => `/files/${problem}/${file}`);
      const plain = await everyPage(["", ...addresses].map((address) => guest.hostUrl + address));
      compare(`${phase}: the guests' port`, plain, []);
      const downloads = [];
      for (const address of addresses) downloads.push(Buffer.from(await guest.files.read(address).catch(String)));
      compare(`${phase}: a guest's downloads`, downloads.join(), shown);
      compare(`${phase}: the APIs without a token`, await everyRoute({ url: sageTools.url }, submission), [], PEOPLE);
      compare(`${phase}: the forum`, await forum(), [], phase === "afterwards" ? PEOPLE : []);
      if (shown.length > 0)
        compare(`${phase}: the archive`, await archiveText((await contest.audit()).file, root), whole);
    }

    await search("before the start", [], []);
    await contest.open();
    const { teams } = await api("sage").ask("roster", {});
    const node = teams.find(({ icpcId }) => icpcId !== undefined).id;
    await order({ type: "adjust", node, pointsMicros: 0, penaltyMinutes: 30, reason: REASON });
    ({ submission } = await contest.judged("p1", "a", RIGHT));
    await until(
      "the teams are logged",
      everywhere(({ state }) => state.live.ledger.administration.teams.has(node)),
    );
    await until(
      "the problems are open",
      everywhere((each) => each.problems().every(({ state }) => state === "open")),
    );
    const shown = ["readers", "downloads"];
    const held = level === "all" ? ["contestants", "judges"] : ["contestants"];
    await search("during the contest", shown, held);
    await order({ type: "freeze" });
    await until(
      "the freeze is known",
      everywhere((each) => each.status().frozen),
    );
    await search("in the freeze", shown, held);

    await contest.end();
    await order({ type: "unfreeze" });
    await until("it is final", () => order({ type: "finalize", withholdKeys: false }).then(Boolean, () => false));
    await until(
      "the keys are published",
      everywhere((each) => each.status().secrecy.keys === "published"),
    );
    const tests = ["contestants", "judges", "final"];
    await search("afterwards", shown, tests);
    const { file } = await contest.audit();
    await publishSolutions(file, path.join(root, "contest"));
    compare("the archive with solutions", await archiveText(file, root), [...shown, ...tests, ...PEOPLE, "upsolvers"]);
    for (const isAnonymous of [false, true]) {
      const folder = path.join(root, `site-${isAnonymous}`);
      const publication = await publishArchive(file, `${folder}-work`, {
        isAnonymous,
        sources: "all",
        now: Date.now(),
      });
      const people = isAnonymous ? ["anonymized"] : PEOPLE;
      const { text } = await written(publication, folder);
      // The log has the reason for an adjustment, but no website does.
      assert.deepEqual(
        markersIn(text).filter((each) => markersIn(REASON).includes(each)),
        [],
      );
      compare(`the website for the audience "${people.at(-1)}"`, isAnonymous ? text : `${text} ${REASON}`, [
        "readers",
        ...tests,
        "upsolvers",
        ...people,
      ]);
    }
    const organizers = JSON.stringify([
      teams,
      await api("sage").ask("machines", {}),
      await api("sage").ask("node", {}),
    ]);
    compare("the organizer", organizers, ["organizers"], PEOPLE);
    assert.deepEqual(faults, []);
    assert.match(await everyPage([`${sageTools.url}/teams`], sageTools.headers), new RegExp(STUDENT_NUMBER));
  });
}
