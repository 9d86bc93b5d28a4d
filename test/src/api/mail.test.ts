/** Mailings from a complete node to a real mail server. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, readFileSync, statSync } from "node:fs";
import { request } from "node:http";
import { createServer } from "node:net";
import path from "node:path";
import { text as bodyOf } from "node:stream/consumers";
import { test } from "node:test";
import { erasePerson } from "../../../src/classroom/operations/erasing.ts";
import { createClass } from "../../../src/classroom/store/editing/index.ts";
import { everyoneIn, keepInitialClass, readRegistry, saveEdit } from "../../../src/classroom/store/index.ts";
import { saveMembership } from "../../../src/node/config/index.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { MailQueue } from "../../../src/node/mail/index.ts";
import { serveGuests } from "../../../src/servers/guests/index.ts";
import { mailServer, NEEDS_MAILPIT, SMTP_PASSWORD } from "../../support/mail-server.ts";
import { withMail } from "../../support/mailed-links.ts";
import { memoryNode } from "../../support/memory-node.ts";

const YAML = "name: Winter Cup\nproblems: [sum]\nevaluators: organizers\nduration: 1m\nfreeze: 30s\n";
const LIST = `Name,Email,Language,Division
Ann,ann@example.org,de,North
Bo,"bo@example.org; cy@example.org",,South
Di,,,South`;
const NEWS = { kind: "announcement", subject: "News", text: "We start at ten." };
const skip = NEEDS_MAILPIT;

const listOf = (count) =>
  `Name,Email\n${Array.from({ length: count }, (_, n) => `Pupil ${n},p${n}@example.org\n`).join("")}`;

function filesIn(folder) {
  const files = globSync("**", { cwd: folder }).map((name) => path.join(folder, name));
  return files.filter((file) => statSync(file).isFile()).map((file) => readFileSync(file, "latin1"));
}

async function contestWithMail(t, list = LIST, perMinute = 60_000, isClass = false) {
  const server = await mailServer(t);
  const cup = { server, laptop: await memoryNode(t, YAML) };
  cup.call = async (...call) => await cup.laptop.call(...call);
  if (isClass) {
    const { dataDirectory, node, settle } = cup.laptop;
    await saveMembership(dataDirectory, { role: "sage", contest: node.contest, sages: [], name: "Winter Cup" });
    await saveEdit(dataDirectory, (registry) => createClass(registry, "9A", "class"));
    await keepInitialClass("9A", dataDirectory);
    await settle(node.organizing.classLink.follow());
  }
  await cup.call("import-roster", { files: [{ name: "list.csv", bytes: Buffer.from(list).toString("base64") }] });
  await cup.call("mail-setup", { ...server.settings, perMinute });
  cup.laptop.node.command({ type: "serve-guests", pages: ["http://127.0.0.1:1"] }, () => {});
  await cup.laptop.until("it has a link", () => cup.laptop.node.organizing.mail.link() !== undefined);
  const mail = () => cup.laptop.node.organizing.mail;
  return Object.assign(cup, {
    mail,
    async send(mailing) {
      const preview = await cup.call("mail-preview", mailing);
      await cup.call("mail-send", { ...mailing, id: preview.id });
      return preview;
    },
    until: async (what, condition) => await cup.laptop.until(what, condition, 100),
    drained: async () => await cup.until("the queue is empty", () => !mail().hasWork),
    /** Without the test message. */
    messages: async () => (await server.messages()).slice(1).sort((a, b) => a.to.localeCompare(b.to)),
    recipients: async () => (await cup.messages()).map(({ to }) => to.split("@")[0]),
    team: async (name) => (await cup.call("roster")).teams.find((team) => team.name === name),
    items: async () => (await cup.call("open-items", { mail: true })).items.filter(({ kind }) => kind === "mail"),
  });
}

test("mail: setting it up: only a server that takes the test message is kept, and its password never shows", {
  skip,
}, async (t) => {
  const server = await mailServer(t);
  const { call } = await memoryNode(t, YAML);
  await assert.rejects(call("mail-preview", NEWS), { code: "DIKAST_MAIL_OFF" });
  await assert.rejects(call("mail-setup", { ...server.settings, password: "wrong" }), /refused the login: 535/);
  assert.equal((await call("mail")).server, null);

  const { password: _password, ...rest } = server.settings;
  const replies = [
    await call("mail-setup", server.settings),
    await call("mail-setup", { ...rest, testTo: "me@example.org" }),
  ];
  assert.deepEqual(
    (await server.messages()).map(({ to }) => to),
    ["cup@example.org", "me@example.org"],
  );
  assert.ok(!JSON.stringify(replies).includes(SMTP_PASSWORD));
  await assert.rejects(call("mail-setup", { ...rest, server: `localhost:${server.port}` }), /give both a username and/);
});

test("mail: logins: a preview sends nothing, and then each address gets its own, once and in its language", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t);
  const preview = await cup.call("mail-preview", { kind: "logins" });
  await cup.laptop.pass(3_000);
  assert.partialDeepStrictEqual(preview, { recipients: 3, withoutAddress: 1, sentAt: null, isLinkPublic: false });
  assert.deepEqual(await cup.messages(), []);

  for (let press = 0; press < 2; press += 1) await cup.call("mail-send", { kind: "logins", id: preview.id });
  await cup.drained();
  const [[ann, bo, cy, ...more], { password }] = [await cup.messages(), await cup.team("Ann")];
  assert.deepEqual([{ to: ann.to, subject: ann.subject, text: ann.text }, more], [preview.sample, []]);
  assert.match(ann.text, new RegExp(`^Hallo Ann,[^]*Passwort: ${password}\n[^]*http://127.0.0.1:1/c/\\w+/#login=ann:`));
  assert.deepEqual([bo.subject, cy.text], ["Your login for Winter Cup", bo.text]);
  assert.doesNotMatch(JSON.stringify(bo), new RegExp(`cy@|${password}`));

  await cup.send({ kind: "logins", teams: [(await cup.team("Ann")).id] });
  await cup.drained();
  assert.deepEqual(await cup.recipients(), ["ann", "ann", "bo", "cy"]);
});

test("mail: results: they wait for the final, unfrozen scoreboard, and the log has no address", { skip }, async (t) => {
  const cup = await contestWithMail(t, `${LIST}\nEd,ed@example.org,,South`);
  const { laptop, call } = cup;
  const fay = await laptop.enroll("Fay");
  await call("roster-edit", { teams: [fay.id], email: "fay@example.org", division: "South" });
  await call("roster-edit", { teams: [(await cup.team("Ed")).id], hidden: true });
  await laptop.start();
  await laptop.judged(await (await laptop.browserOf(fay)).submit("// @FAKE@ sum"));
  await assert.rejects(call("mail-preview", { kind: "results" }), /once they are final/);
  await laptop.passTo(70_000);
  await assert.rejects(call("mail-send", { kind: "results", id: "0".repeat(12) }), /once they are final/);

  await call("order", { wish: { type: "unfreeze" }, force: true });
  await call("order", { wish: { type: "finalize" }, force: true });
  await cup.send({ kind: "results" });
  await cup.drained();
  const [ann, bo, , winner] = await cup.messages();
  assert.deepEqual(await cup.recipients(), ["ann", "bo", "cy", "fay"]);
  assert.match(winner.text, /Rank in South: 1\nRank: 1\nSolved: 1\nPenalty: 0\n\n.*\nhttp:\S+\/board\n$/);
  assert.match(ann.text, /Platz in North: 1\nPlatz: 2\nGelöst: 0/);
  assert.match(bo.text, /Rank in South: 2\n/);

  const stored = await laptop.node.archived.store.read({ from: "", to: "~" });
  const log = Buffer.concat(stored.map(({ value }) => value));
  assert.deepEqual([log.includes("Fay"), log.includes("example.org")], [true, false]);
});

test("mail: results: an exam that is final sends none while its scoreboard is hidden", async (t) => {
  const exam = await withMail(await memoryNode(t, YAML.replace("freeze: 30s", "hide_scoreboard: true")));
  await exam.call("roster-add", { name: "Ann", email: "ann@example.org" });
  await exam.start();
  await exam.passTo(70_000);
  await exam.call("order", { wish: { type: "finalize" }, force: true });
  await assert.rejects(exam.call("mail-preview", { kind: "results" }), /neither frozen nor hidden/);

  await exam.call("order", { wish: { type: "unfreeze" }, force: true });
  assert.equal((await exam.call("mail-preview", { kind: "results" })).recipients, 1);
});

test("mail: an announcement: opening its link changes nothing, and the button declines for that address", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t);
  const client = { files: async () => ({ files: [] }) };
  const web = await serveGuests({ address: "127.0.0.1", port: 0, client, desk: cup.laptop.guests });
  const visit = async (target, method) => {
    const asked = request({ host: "127.0.0.1", port: web.port, path: target, method, agent: false });
    const [response] = await once(asked.end(method === "POST" ? "List-Unsubscribe=One-Click" : undefined), "response");
    return `${response.statusCode} ${await bodyOf(response)}`;
  };
  try {
    await cup.send(NEWS);
    await cup.drained();
    const [, { text, headers }] = await cup.messages();
    const link = text.trim().split("\n").at(-1);
    const { pathname } = new URL(link);
    assert.deepEqual(headers["List-Unsubscribe"], [`<${link}>`]);

    assert.match(await visit(pathname, "GET"), /^200 [^]*<form method="post">/);
    assert.match(await visit(pathname.replace(/\/unsubscribe\//, "$&A"), "POST"), /^404 /);
    assert.equal((await cup.call("mail-preview", NEWS)).declined, 0);
    assert.match(await visit(pathname, "POST"), /^200 [^]*no more announcements/);
  } finally {
    await web.close();
  }

  assert.partialDeepStrictEqual(await cup.send(NEWS), { recipients: 2, declined: 1 });
  await cup.drained();
  assert.deepEqual(await cup.recipients(), ["ann", "ann", "bo", "cy", "cy"]);
  assert.equal((await cup.call("mail-preview", { kind: "logins" })).recipients, 3);
  assert.match((await cup.call("roster-file")).text, /Unsubscribed[^]*,bo@example.org,/);
});

test("mail: a temporary refusal: it is retried, also after a restart and a new password, unless she is erased", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t);
  await cup.server.refuse(100, 451);
  await cup.send({ kind: "logins" });
  await cup.until("all are deferred", () => cup.mail().queue.retries.size === 3);
  assert.deepEqual(await cup.items(), []);

  const { id } = await cup.team("Bo");
  await cup.laptop.settle(cup.mail().send({ to: "bo@example.org", subject: "Link", text: "", team: id }));
  await cup.laptop.settle(cup.laptop.node.organizing.desk.erase([id]));
  const { team } = await cup.call("roster-reset", { team: (await cup.team("Ann")).id });
  cup.laptop = await cup.laptop.restart();
  await cup.server.refuse(0);
  await cup.drained();
  assert.deepEqual(await cup.recipients(), ["ann"]);
  assert.ok((await cup.messages())[0].text.includes(team.password));
});

test("mail: a permanent refusal: an open item names the person, and sends to the corrected address", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t, "Name,Email\nAnn,ann@exmaple.org");
  await cup.server.refuse(100, 550);
  await cup.send({ kind: "logins" });
  await cup.drained();
  const [item, ...others] = await cup.items();
  assert.match(item.text, /^the mail server refused the message to Ann: 550 /);
  assert.deepEqual([others, (await cup.call("open-items")).items], [[], []]);

  await cup.server.refuse(0);
  await cup.call("roster-edit", { teams: item.teams, email: "ann@example.org" });
  await cup.call("answer-items", { ids: [item.id], answer: "accept" });
  await cup.drained();
  assert.deepEqual([(await cup.messages()).map(({ to }) => to), await cup.items()], [["ann@example.org"], []]);
  assert.partialDeepStrictEqual((await cup.call("mail")).mailings, [{ sent: 1, failed: 0, state: "done" }]);
});

async function finalize({ laptop, call }) {
  await laptop.start();
  await laptop.passTo(70_000);
  for (const type of ["unfreeze", "finalize"]) await call("order", { wish: { type }, force: true });
}

for (const isClass of [false, true])
  test(`mail: a refused result ${isClass ? "in a class" : "in a roster"}: the final contest takes a corrected address`, {
    skip,
  }, async (t) => {
    const cup = await contestWithMail(t, "Name,Email\nAnn,ann@exmaple.org", 60_000, isClass);
    await finalize(cup);
    await cup.server.refuse(100, 550);
    await cup.send({ kind: "results" });
    await cup.drained();
    const [{ id, teams }] = await cup.items();

    await cup.server.refuse(0);
    await cup.call("roster-edit", { teams, email: "ann@example.org" });
    await cup.call("answer-items", { ids: [id], answer: "accept" });
    await cup.drained();
    assert.equal((await cup.messages())[0].to, "ann@example.org");
    await assert.rejects(cup.call("roster-edit", { teams, email: "", hidden: true }), { code: "DIKAST_FINALIZED" });
  });

test("mail: clearing an address: even a final contest keeps no copy of it", { skip }, async (t) => {
  const cup = await contestWithMail(t, "Name,Email,Unsubscribed\nAnn,Ann@example.org,yes\nBo,bo@example.org,");
  const { node, dataDirectory, settle } = cup.laptop;
  await finalize(cup);
  const { id } = await cup.team("Ann");
  await cup.server.refuse(100, 451);
  await settle(cup.mail().send({ to: "ann@example.org", subject: "Link", text: "", team: id }));

  await cup.call("roster-edit", { teams: [id], email: "" });
  const everything = JSON.stringify([filesIn(dataDirectory), node.organizing.desk.entries()]).toLowerCase();
  assert.deepEqual([everything.includes("bo@"), everything.includes("ann@")], [true, false]);
});

for (const step of ["Sender", "Recipient"])
  test(`mail: the server refuses every ${step}: the mailing waits, says why, and loses no one`, { skip }, async (t) => {
    const cup = await contestWithMail(t, listOf(25));
    await cup.server.refuse(100, 554, step);
    await cup.send(NEWS);
    await cup.until("it pauses", () => cup.mail().fault !== undefined);
    assert.match((await cup.items())[0].text, /^no mail is being sent: the server refuse.*554/);

    await cup.server.refuse(0, 451, step);
    await cup.drained();
    assert.partialDeepStrictEqual((await cup.call("mail")).mailings, [{ sent: 25, failed: 0 }]);
    assert.equal(new Set(await cup.recipients()).size, 25);
  });

test("mail: a refused password is not tried again until the organizer acts", { skip }, async (t) => {
  const cup = await contestWithMail(t, listOf(2));
  await cup.server.refuse(100, 535, "Authentication");
  await cup.send(NEWS);
  await cup.until("it pauses", () => cup.mail().fault !== undefined);
  await cup.server.refuse(0, 535, "Authentication");
  await cup.laptop.pass(45_000);
  assert.deepEqual(await cup.recipients(), []);

  // A start reads --smtp-file again. Neither that nor a new rate says that the password works now.
  cup.laptop = await cup.laptop.restart();
  await cup.laptop.settle(cup.mail().adopt(cup.server.settings));
  await cup.call("mail-rate", { perMinute: 600 });
  await cup.laptop.pass(5_000);
  assert.deepEqual(await cup.recipients(), []);
  assert.match((await cup.items())[0].text, /refused the login: 535/);

  await cup.call("mail-setup", cup.server.settings);
  await cup.drained();
  assert.partialDeepStrictEqual((await cup.call("mail")).mailings, [{ sent: 2, failed: 0 }]);
});

test("mail: a mailing keeps its rate, lets a link go first, and continues after a restart", { skip }, async (t) => {
  const cup = await contestWithMail(t, listOf(12), 60);
  const [startMs, { id }] = [Date.now(), await cup.send(NEWS)];
  const sent = () => cup.mail().queue.progressOf(id).sent;
  await cup.until("four are sent", () => sent() === 4);
  await cup.laptop.settle(cup.mail().send({ to: "link@example.org", subject: "Link", text: "" }));
  await cup.until("six are sent", () => sent() === 6);
  assert.ok(Date.now() - startMs >= 6_000);
  assert.equal((await cup.server.messages())[5].to, "link@example.org");

  cup.laptop = await cup.laptop.restart();
  await cup.drained();
  const recipients = await cup.recipients();
  assert.deepEqual([recipients.length, new Set(recipients).size], [13, 13]);
});

test("mail: a contest is replaced during a mailing: its successor continues, unless it has another list", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t, LIST, 6);
  const { id } = await cup.send({ kind: "logins" });
  await cup.until("one is sent", () => cup.mail().queue.progressOf(id).sent === 1);
  const { node } = cup.laptop;
  const successor = async () => {
    const desk = LwwMap.unstored();
    await desk.merge(node.organizing.desk.inheritance(() => true));
    return new MailQueue(desk, node.id);
  };
  const [same, other] = [await successor(), await successor()];
  await other.cancelAll();

  assert.deepEqual([same.unfinished().length, same.progressOf(id).sent], [1, 1]);
  assert.deepEqual([other.unfinished(), other.mailing(id).isCancelled], [[], true]);
});

test("mail: a mailing that is cancelled sends no more", { skip }, async (t) => {
  const cup = await contestWithMail(t, LIST, 6);
  const { id } = await cup.send(NEWS);
  await cup.until("one is sent", () => cup.mail().queue.progressOf(id).sent === 1);
  assert.partialDeepStrictEqual((await cup.call("mail-cancel", { id })).mailings, [{ state: "cancelled" }]);
  await cup.laptop.pass(25_000);
  assert.equal((await cup.messages()).length, 1);
});

test("mail: in a class: the person keeps her opt-out, and erasing her leaves no address behind", {
  skip,
}, async (t) => {
  const cup = await contestWithMail(t, LIST, 60_000, true);
  const { node, dataDirectory: root, settle, guests } = cup.laptop;
  await cup.send(NEWS);
  await cup.drained();
  await settle(guests.declineAnnouncements((await cup.messages())[0].text.trim().split("/").at(-1), true));
  await settle(node.organizing.classLink.follow());
  const ann = everyoneIn(readRegistry(root)).find(({ name }) => name === "Ann");
  const declined = { unsubscribed: ["ann@example.org"] };
  assert.partialDeepStrictEqual([ann, await cup.team("Ann")], [declined, declined]);

  await cup.server.refuse(100, 451);
  await cup.send({ kind: "logins" });
  await cup.until("all are deferred", () => cup.mail().queue.retries.size === 3);
  await settle(cup.mail().send({ to: ann.email, subject: "Link", text: "", team: (await cup.team("Ann")).id }));
  await settle(erasePerson({ options: { root }, opener: { withNode: (_known, use) => use(node) } }, ann, false));

  const everything = JSON.stringify([filesIn(root), node.organizing.desk.entries()]);
  assert.deepEqual([everything.includes("bo@"), everything.includes("ann@")], [true, false]);
  assert.equal(cup.mail().queue.retries.size, 2);
});

test("mail: a server that never answers: a submission gets its receipt and its verdict meanwhile", async (t) => {
  const sockets = [];
  const server = createServer(
    (socket) => sockets.push(socket.on("error", () => {}).unref()) && socket.write("220\r\n"),
  );
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const laptop = await memoryNode(t, YAML);
  const { mail } = laptop.node.organizing;
  const ann = await laptop.enroll("Ann");
  await laptop.start();

  await laptop.settle(mail.configure({ server: `127.0.0.1:${server.address().port}`, from: "cup@example.org" }));
  await laptop.settle(mail.send({ to: "ann@example.org", subject: "Link", text: "" }));
  await laptop.until("it is connected", () => sockets.length > 0, 0);
  await once(sockets[0], "data");
  // The test's clock would be paused until the server has answered.
  const paused = t.mock.getter(mail, "isSending", () => false);
  await laptop.judged(await (await laptop.browserOf(ann)).submit("// @FAKE@ sum"));
  paused.mock.restore();
  assert.equal(mail.isSending, true);

  server.close();
  sockets[0].destroy();
});

test("mail: logins with an imported password: the preview counts them", { skip }, async (t) => {
  const cup = await contestWithMail(t, "Name,Email,Password\nAnn,ann@example.org,Hunter2-secret\nBo,bo@example.org,");
  const preview = await cup.call("mail-preview", { kind: "logins" });
  assert.partialDeepStrictEqual(preview, { recipients: 2, withoutPassword: 1 });
  assert.equal((await cup.call("mail-preview", NEWS)).withoutPassword, 0);
});
