/**
 * Who may call what: every operation against every kind of caller, and every operation of guests during an exam and a
 * freeze. A new operation needs a row in each table that applies to it.
 */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { statusOf } from "../../../sessions/index.ts";
import { GUEST_OPERATIONS } from "../../../src/api/operations/guests.ts";
import { route } from "../../../src/api/operations/router.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";
import { AdministeredContest } from "../../sessions/administration/network.ts";
import { manifestOf, STARTS_AT } from "../../sessions/support/contest.ts";
import { signerNamed } from "../../support/signers.ts";
import { joiningNode, memoryNode } from "../../support/memory-node.ts";

const words = (text) => text.split(/\s+/).filter((word) => word !== "");
const sorted = (names) => names.toSorted((a, b) => a.localeCompare(b));

const ROLES = words("visitor guest helper:balloons helper:printing helper:jury owner organizer socket");

// tidy-allow: the operation was released under this name.
const REPAIR = "mend";

/** The operations, under the roles that may call them. An organizer is also an owner, and so is the socket. */
const RIGHTS = {
  visitor: `account enter helper invitation login sealed-call take-secret`,
  "guest organizer": `board-filters board-part`,
  guest: `carriers compare-copies deliver give-back hosts log own-drafts present register run-kit
    leave-secret open-channel pass-grants save-drafts sealed-grades sealed-source sealed-try verdict-proof`,
  "guest helper:jury owner": `clarifications life node problems rules status`,
  "guest owner": `board classroom disputable disputes failed-test network peers practice problem-page proof result-notes
    result-check standings submission submissions test-detail ghost-board
    season solution solutions solutions-state upsolved usage venue
    practice-attempts practice-list practice-page practice-submit`,
  "guest socket": `file statement`,
  "helper:balloons organizer": `balloons tick-balloon`,
  "helper:printing organizer": `print-done print-pages prints`,
  "helper:jury owner": `source`,
  "helper:jury organizer": `jury-answer jury-problem jury-similar jury-submission jury-submissions jury-team
    jury-test jury-tests`,
  owner: `practice-grid practice-member practice-source
    accept-loss add-language add-person ask back-to-draft backup backup-folder backup-generations backup-piece
    backup-key confirm-backup-key
    bank bank-upload-begin bank-upload-end bank-upload-pieces delete-practice-list edit-bank-problems
    edit-practice-list remove-from-bank take-from-bank
    change-problem class-people classes confirm-original contest-losses contests continue continue-restored
    copy-contest create-class delete-class delete-contest delete-draft demo demo-control demo-create demo-restart directory
    directory-entry dispute download draft-roster draft-roster-preview draft-roster-remove drafts edit-class
    edit-person end-virtual erase-person finish-erasing grade-book grade-book-sheet group-contests guests history
    import-class invite join keep-backup kept-backup leave-contest library limit-resources make making medals ${REPAIR}
    link merge-people move-person open-in-editor open-registration order outline page-storage preview preview-library
    print recover refresh-backup rehearse rejoin-contest rejudging rejudgings reset-person resources restore
    restore-generation save-draft-roster serve-guests set-setting start-virtual start-window
    stop-contest store-for-page submit take-back take-from-library team-sign-in team-sign-out trace try
    club-ratings ratings-sheet draft-ghosts save-draft-ghosts match-draft-ghosts remove-draft-ghosts
    undo-class-change upload-end next-round draft-distribution`,
  "owner socket": `connect connections in-charge is-last-judge unofficial-board`,
  organizer: `answer-items open-items preview-answer activity people statistics
    collected-draft collected-drafts colour-balloon combine-standings
    contest-folder copy-hosted devices dismiss-helper doubts exchange-tests forum function-starter
    generate-answers generate-input grades hand-over helpers import-roster import-work
    choose-stun invitation invite-helper judge-draft judges late-work machines mark marks move-team name-desk orders place-team
    plan-tests plan-website post-to-forum presence preview-form problem-basics problem-form read-problem recovery-key
    rejudge-and-apply rejudgeable remove-standby reopen-time replace-recovery-key replace-tests roster roster-add
    roster-edit roster-file roster-preview roster-remove roster-reset roster-reset-all
    mark-comment mark-comments mail mail-cancel mail-off mail-preview mail-rate mail-send mail-setup
    roster-undo run-final-tests save-basics
    publish-solutions publish-tests set-venue
    correct-test decide-change read-test replace-package run-progress run-solutions try-checker
    save-problem send-message set-login-addresses show-failed-tests standby-invite standbys start-conditions
    known-tests
    exposures results-review successors team-times time-records trust-clock upload-begin upload-pieces weight write-website`,
  "organizer socket": `ban confirmations open-contest`,
  socket: `backup export export-contest-package export-feed export-tests invite-until page readiness registrations
    root-keys run stop transfer-authority try-files undelivered verify-problems wake watch withdraw`,
};

const folder = path.resolve(import.meta.dirname, "../../../src/api/operations");
const modules = await Promise.all(
  globSync("*.ts", { cwd: folder }).map(async (file) => await import(pathToFileURL(path.join(folder, file)).href)),
);
const contracts = modules
  .flatMap((each) => Object.entries(each))
  .flatMap(([table, rows]) => (table.endsWith("OPERATIONS") ? Object.entries(rows) : []));

/** No operation takes `null`, so a call that passes every check of its caller fails as malformed and runs nothing. */
const isLetThrough = ({ code, message }) => code === "DIKAST_API_MALFORMED" && !message.includes("no operation");

test("rights: every operation, called in every role: exactly the listed roles get through", async () => {
  const found = new Set();
  for (const [name, contract] of contracts) {
    const allowed = [];
    for (const role of ROLES)
      if (await route({ [name]: contract }, name, null, { roles: [role], target: {} }).catch(isLetThrough))
        allowed.push(role);
    found.add(`${name}: ${allowed.join(" ")}`);
  }
  const listed = Object.entries(RIGHTS).flatMap(([roles, names]) => words(names).map((name) => `${name}: ${roles}`));
  const unlisted = [...found].filter((row) => !listed.includes(row));
  assert.deepEqual({ unlisted, outdated: listed.filter((row) => !found.has(row)) }, { unlisted: [], outdated: [] });
});

const FOR_GUESTS = Object.entries({ ...OPERATIONS, ...GUEST_OPERATIONS })
  .filter(([, { allow }]) => allow.includes("guest") || allow.includes("visitor"))
  .map(([name]) => name);

const ROOM = "192.0.2.1";
const [ADA, BEN, STRANGER] = ["ada", "ben", "stranger"].map(signerNamed);

/** A contest with Ada and Ben as guests. They have real keys, because a host verifies their entries. */
function classOf(overrides) {
  const network = new AdministeredContest(3, overrides);
  for (const { state } of network.machines)
    for (const { id } of [ADA, BEN]) state.live.ledger.maps.guests.set(id, { id, displayName: id });
  return network;
}

/** The operations of guests, by who may call them during an exam. */
const IN_AN_EXAM = {
  // These sign in.
  anyone: "invitation enter login account take-secret",
  // These show nothing of the problems, or apply the limits to the author of the work that they bring.
  "any session": "register deliver save-drafts leave-secret",
  // These bring back what a restored host has lost.
  "any session in the room": "compare-copies give-back",
  // These lead to other hosts.
  "a pupil anywhere": "hosts carriers open-channel",
  // These show times and the caller's own results.
  "a pupil in the room, even if absent": `board board-filters board-part classroom disputable life node own-drafts pass-grants peers
    practice problems result-notes rules sealed-grades sealed-source standings status submissions result-check ghost-board
    season solutions-state upsolved usage venue practice-attempts practice-list`,
  // These give the problems away, or work on them.
  "a pupil in the room": `clarifications disputes failed-test file log network present problem-page proof run-kit
    sealed-try statement submission test-detail verdict-proof solution solutions practice-page practice-submit`,
};

test("rights: an exam: every operation of guests, for every kind of guest", async (t) => {
  const yaml = "name: Exam\nduration: 1m\nexam: true\none_device: true\nlogin_addresses: 192.0.2.0/24\n";
  const { guests, start, browserOf, passTo } = await memoryNode(t, yaml);
  await start({ Ada: ADA, Ben: BEN });
  const visitor = (name, request) => guests.call(name, request, { signal: t.signal, session: null, address: ROOM });
  const enter = async (guest, device, address = ROOM) => (await browserOf(guest, device, address)).call;
  const rows = Object.entries(IN_AN_EXAM).flatMap(([group, names]) => words(names).map((name) => [name, group]));
  assert.deepEqual(sorted(rows.map(([name]) => name)), sorted(FOR_GUESTS));

  async function expectAccess(who, call, groups) {
    for (const [name, group] of rows)
      assert.equal(await call(name, null).catch(isLetThrough), groups.includes(group), `${who}: ${name}`);
  }
  const [anyone, session, inRoom, anywhere, overview] = Object.keys(IN_AN_EXAM);
  await expectAccess("a visitor", visitor, [anyone]);
  await expectAccess("a key that is not on the list", await enter(STRANGER), [anyone, session, inRoom]);
  await expectAccess("a pupil", await enter(ADA), Object.keys(IN_AN_EXAM));
  await expectAccess("her second device", await enter(ADA, "phone"), [anyone, session, anywhere]);
  await expectAccess("a pupil at home", await enter(BEN, "desk", "198.51.100.1"), [anyone, session, anywhere]);

  await passTo(60_000);
  await expectAccess("afterwards, the key", await enter(STRANGER), [anyone, session, inRoom]);
  await expectAccess("afterwards, the pupil", await enter(ADA, "phone", "198.51.100.1"), Object.keys(IN_AN_EXAM));
  await expectAccess("afterwards, the absent pupil", await enter(BEN), [anyone, session, inRoom, anywhere, overview]);
});

/** The operations of guests that read the contest's state, each with a request that asks for as much as it can. */
const readsDuringFreeze = (submission, team) => ({
  board: { full: true },
  "board-filters": {},
  "board-part": { from: 0, count: 10 },
  clarifications: {},
  disputable: { submission },
  disputes: {},
  life: {},
  peers: {},
  proof: { submission },
  "result-check": {},
  "result-notes": {},
  standings: { of: team },
  status: {},
  submission: { submission },
  submissions: { of: team },
  "solutions-state": {},
  upsolved: { teams: [team.slice(-16)] },
  usage: {},
});
/**
 * The others concern the problems, the host or the caller's own work. The exception is `log`: without secret tests,
 * a freeze restricts only what nodes show, and the log has every verdict. `../ghosts/round.test.ts` freezes ghosts.
 */
const UNAFFECTED_BY_FREEZE = `account classroom compare-copies deliver enter failed-test file give-back hosts invitation log login
  network node own-drafts pass-grants practice present problem-page problems register rules run-kit save-drafts sealed-grades
  sealed-source sealed-try statement test-detail verdict-proof carriers open-channel
  ghost-board season solution solutions venue leave-secret take-secret
  practice-attempts practice-list practice-page practice-submit`;

test("rights: a freeze: a rival's verdict changes no reply to a guest or to a contestant's own node", async (t) => {
  const [host, contestant] = [await memoryNode(t, "name: Round\n"), await joiningNode(t)];
  const guest = (await host.browserOf(ADA)).call;
  // Only a simulation gives two contests that differ in nothing but one verdict.
  let network;
  for (const [{ node }, stateOf] of [
    [host, () => network.state(network.sage)],
    [contestant, () => network.state(1)],
  ]) {
    t.mock.getter(node, "state", stateOf);
    t.mock.method(node, "stateNow", stateOf);
    t.mock.method(node, "status", () => statusOf(stateOf()));
    t.mock.method(node, "manifest", () => stateOf().manifest);
  }
  async function repliesAfter(verdict, freezeMs) {
    network = classOf({ rules: { ...manifestOf().rules, freezeMs } });
    network.judge = () => verdict;
    const submission = network.submit(0, "int main() {}");
    network.run(STARTS_AT + 3000);
    const reads = readsDuringFreeze(submission, network.machines[0].signer.id);
    assert.deepEqual(sorted([...Object.keys(reads), ...words(UNAFFECTED_BY_FREEZE)]), sorted(FOR_GUESTS));

    const replies = {};
    for (const [name, request] of Object.entries(reads)) {
      // Without a freeze, the proof would be read from the store, which lacks the simulated log.
      if (name === "proof" && freezeMs === null) continue;
      replies[`guest ${name}`] = await guest(name, request);
      if (OPERATIONS[name].allow.includes("owner")) replies[`owner ${name}`] = await contestant.call(name, request);
    }
    // The logs differ, and so do their hashes.
    return JSON.parse(JSON.stringify(replies, (key, value) => (key === "head" ? undefined : value)));
  }
  const wholeContest = 600_000;
  assert.deepEqual(await repliesAfter("AC", wholeContest), await repliesAfter("WA", wholeContest));
  assert.notDeepEqual(await repliesAfter("AC", null), await repliesAfter("WA", null));
});
