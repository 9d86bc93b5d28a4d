/** Every row and column of a list is used or named in a note, and teams that only share a name stay apart. */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { rosterFindings } from "../../../../bin/commands/contest/roster-findings.ts";
import { rosterCsv } from "../../../../src/classroom/rules/roster/index.ts";
import { DISPLAY_NAME } from "../../../../protocol/model/index.ts";
import { keepInitialRoster } from "../../../../src/node/roster/index.ts";
import { planImport } from "../../node/roster/plans.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { zipOf } from "../../../support/zips.ts";

const readAll = async (files) =>
  await readRoster(Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) })));
const read = async (content) => await readAll({ "list.csv": content });
const summary = (rows) =>
  rows.map(({ name, members, organization, category }) =>
    [name, members.join("+"), organization, category].filter(Boolean).join("/"),
  );
const logins = (rows) => rows.map(({ name, username, password }) => `${name} ${username} ${password}`.trim());
const zip = (files) => zipOf(Object.entries(files).map(([name, text]) => ({ name, content: text })));

/** The list, its teams, and what the notes must say. Without that, there must be no note. */
const LISTS = {
  "a form": [
    "Timestamp,Team Name,What is the name of your school?,Member 1 Name,Member 1 Email,Second member,Coach name\n1/2/2026,Owls,North,Ann Lee,a@x.org,N/A,Mr Wu\n",
    ["Owls/Ann Lee/North"],
    /columns "Timestamp", "Coach name" are not used/,
  ],
  "a form with both names of each member": [
    "Team,Member 1 First Name,Member 1 Last Name,Member 2 First Name,Member 2 Last Name\nOwls,Ann,Lee,Bo,Wu\nCats,Cy,Oh,,\n",
    ["Owls/Ann Lee+Bo Wu", "Cats/Cy Oh"],
  ],
  "a form with questions": [
    "What is your team called?,Your name,Which school do you attend?\nOwls,Ann Lee,North\n",
    ["Owls/Ann Lee/North"],
  ],
  "a header of two rows": [
    "Team,Member 1,\n,First name,Last name\nOwls,Ann,Lee\n",
    ["Owls/Ann Lee"],
    /above the table/,
  ],
  "a table for each class": [
    "Class 9a\nName\nAnn Lee\nClass 9b\nName\nBo Wu\n",
    ["Ann Lee", "Bo Wu"],
    /"Class 9b"\) is skipped/,
  ],
  "lists side by side": ["Name,,Name\nAnn,,Bo\n", ["Ann, Bo/Ann+Bo"], /side by side/],
  "numbered names": ["1. Ann Lee\n2. Bo Wu\n", ["Ann Lee", "Bo Wu"], /numbers before the names/],
  "a total with a unit": ["序号,姓名\n1,张三\n合计,1人\n", ["张三"], /looks like a remark or a total/],
  "Blackboard's preview user": ["Name,Username\nAnn Lee,al\nJo Ng,jn_previewuser\n", ["Ann Lee"], /preview user/],
  "two surnames": ["Nombre(s),Apellido paterno,Apellido materno,Grupo\nAlumna,Uno,Dos,3A\n", ["Alumna Uno Dos/3A"]],
  "a middle name": ["Last Name,First Name,Middle Name\nLee,Ann,Marie\n", ["Ann Marie Lee"]],
  "Google's directory": ["First Name [Required],Last Name [Required]\nAnn,Lee\n", ["Ann Lee"]],
  "Canvas's groups": ["name,group_name\nAnn Lee,Red\n", ["Ann Lee/Red"]],
  "Moodle in German": ["Vorname,Nachname,Gruppen\nAnn,Lee,9b\n", ["Ann Lee/9b"]],
  Untis: ["Langname\tVorname\tKlasse\nLee\tAnn\t9b\n", ["Ann Lee/9b"]],
  "a given name in use": ["Name;Rufname\nLee;Ann\n", ["Ann Lee"]],
  "both names under one heading": ["Name, Vorname;Klasse\nLee, Ann;9b\nWu, Bo;9b\n", ["Lee, Ann/9b", "Wu, Bo/9b"]],
  "commas below a single heading": ["Name\nLee, Ann\nWu, Bo\n", ["Lee, Ann", "Wu, Bo"]],
  Vietnamese: ["Họ và tên đệm,Tên,Lớp\nNguyễn Văn,An,10A\n", ["Nguyễn Văn An/10A"]],
  Turkish: ["Adı,SOYADI,SINIFI\nAyşe,Kaya,9A\n", ["Ayşe Kaya/9A"]],
  "an unknown language": [
    "Jina,Ukoo,Darasa\nAsha,Juma,7\nBaraka,Ali,7\n",
    ["Asha Juma", "Baraka Ali"],
    /is read as the headings/,
  ],
  "an unknown heading for one half": [
    "Vorname;Sippe\nAnn;Lee\nBo;Wu\n",
    ["Ann Lee", "Bo Wu"],
    /"Sippe" is read as the other half/,
  ],
  "no headings": ["Lee;Ann\nHo;Bo\nLast;Cy\n", ["Lee Ann", "Ho Bo", "Last Cy"], /columns 1 and 2 are joined/],
  "no headings, and one common surname": ["Kim, Ann\nKim, Bo\nKim, Cy\n", ["Kim Ann", "Kim Bo", "Kim Cy"], /joined/],
  "Canvas's grade book": [
    'Student,ID,SIS Login ID,Section,Quiz (71)\n,,,,Manual Posting\n    Points Possible,,,,10.00\n"Lee, Ann",5,al,S1,9\n"Student, Test",6,0f3a,S1,\n',
    ["Lee, Ann/S1"],
    /row 2 .* row 3 \("Points Possible"\) is skipped.* row 5 .*test student/,
  ],
  "Google Classroom's grades": [
    'Last Name,First Name,Email Address,Quiz\nDate,,,"Sep 1, 2026"\nPoints,,,100\nClass average,,,80\nDate,Aki,a@x.org,88\n',
    ["Aki Date"],
    /"Date"\) is skipped.*"Points"\) is skipped.*"Class average"\) is skipped/,
  ],
  "an unknown summary": [
    "Last name,First name,Quiz\nWastani,,80\nLee,Ann,80\n",
    ["Wastani", "Ann Lee"],
    /row 2: .*incomplete/,
  ],
  "a teacher": ["Name,Role\nMr Wu,Teacher\nAnn Lee,Student\n", ["Ann Lee"], /its role is Teacher/],
  "a class between the rows": [
    "Last name,First name\nClass 9b\nLee,Ann\nWu,Bo\n",
    ["Ann Lee", "Bo Wu"],
    /"Class 9b"\) is skipped/,
  ],
  "an unquoted comma": ["Name,Class\nLee, Ann,9b\nBo Wu,9b\n", ["Lee/Ann", "Bo Wu/9b"], /row 2: it has more cells/],
  "a formula's error": ["Name,School\nAnn,#N/A\n", ["Ann"], /"School" has the error #N\/A/],
  "one team name at two schools": [
    "School,Team,Name\nNorth,A,Ann\nSouth,A,Bo\nnorth,A,Cy\nSouth,A,Di\n",
    ["A/Ann+Cy/North", "A/Bo+Di/South"],
    /A of "South" is kept apart from A of "North"/,
  ],
  "one team name in two classes": ["Team,Name,Class\nA,Ann,9a\nA,Bo,9b\n", ["A/Ann/9a", "A/Bo/9b"], /kept apart/],
  "one school, typed twice": ["Team,Name,School\nA,Ann,St. Mary\nA,\x1b[32mBo\x1b[0m,st mary\n", ["A/Ann+Bo/St. Mary"]],
  "last names only": ["Surname,Class\nLee,9b\n", ["Lee/9b"], /no column of first names/],
  "a school in a later row only": ["Team,Name,School\nA,Ann,\nA,Bo,North\n", ["A/Ann+Bo/North"]],
  "a login for each member": ["Team,Name,Login\nA,Ann,a\nA,Bo,b\n", ["A/Ann+Bo"], /row 3: this login is not used/],
  "merged cells that were saved as CSV": [
    "Team,Name\nRed,Ann\n,Bo\nBlue,Cy\n",
    ["Red/Ann+Bo", "Blue/Cy"],
    /Bo joins Red above/,
  ],
  "a pupil without a team": ["Team,Name\nRed,Ann\nRed,Cy\n,Bo\n", ["Red/Ann+Cy", "Bo"], /Bo competes alone/],
};

for (const [what, [text, teams, noted]] of Object.entries(LISTS))
  test(`class list: ${what}`, async () => {
    const { rows, notes } = await read(text);
    assert.deepEqual(summary(rows), teams);
    assert.match(notes.join(" "), noted ?? /^$/);
  });

test("class list: joiners stay where the spelling needs them, and other invisible characters go", async () => {
  const kept = ["علی\u200cرضا", "ශ්\u200dරී", "അവന്\u200d", "👩\u200d💻 Crew"];
  const { rows } = await read(`Name\n${kept.join("\n")}\n\u200dAn\u200cn\u200b \u202eLee\n`);
  assert.deepEqual(summary(rows), [...kept, "Ann Lee"]);
  for (const { name } of rows) assert.match(name, DISPLAY_NAME);
  for (const name of ["\u200d", "A\u200dda", "ی\u200c\u200cر"]) assert.doesNotMatch(name, DISPLAY_NAME);
});

const text = (value) => `<c t="inlineStr"><is><t>${value}</t></is></c>`;
const number = (value, style) => `<c s="${style}"><v>${value}</v></c>`;
const xlsx = (rows, after = "") =>
  zip({
    "xl/workbook.xml": '<workbook><sheets><sheet name="A" r:id="a"/></sheets></workbook>',
    "xl/_rels/workbook.xml.rels": '<Relationships><Relationship Id="a" Target="s.xml"/></Relationships>',
    "xl/styles.xml": `<s><numFmts><numFmt numFmtId="164" formatCode="000000"/><numFmt numFmtId="165" formatCode="dd\\.mm\\.yyyy"/></numFmts>
      <cellStyleXfs><xf numFmtId="9"/></cellStyleXfs><cellXfs>${[0, 164, 165, 14].map((id) => `<xf numFmtId="${id}"/>`).join("")}</cellXfs></s>`,
    "xl/s.xml": `<worksheet>${rows.map((cells) => `<row>${cells.map((each) => (each[0] === "<" ? each : text(each))).join("")}</row>`).join("")}${after}</worksheet>`,
  });

const odsCell = (value) =>
  value === ""
    ? "<table:covered-table-cell/>"
    : `<table:table-cell table:number-rows-spanned="${value === "Red" ? 2 : 1}"><text:p>${value}</text:p></table:table-cell>`;

test("workbook: a merged cell belongs to each of its rows, in xlsx and ods", async () => {
  const table = [
    ["Team", "Name"],
    ["Red", "Ann"],
    ["", "Bo"],
    ["Blue", "Cy"],
  ];
  const odsRows = table.map((cells) => `<table:table-row>${cells.map(odsCell).join("")}</table:table-row>`);
  const ods = zip({ "content.xml": `<table:table>${odsRows.join("")}</table:table>` });
  for (const book of [xlsx(table, '<mergeCell ref="A2:A3"/>'), ods]) {
    const { rows, notes } = await read(book);
    assert.deepEqual([summary(rows), notes], [["Red/Ann+Bo", "Blue/Cy"], []]);
  }
  await assert.rejects(read(xlsx(table, '<mergeCell ref="A2:A99999999999"/>')), /more than 1000000 cells/);
});

test("workbook: numbers and dates are read as they are shown", async () => {
  const { rows, notes } = await read(
    xlsx([
      ["Name", "Username", "Password"],
      ["Ann", number(4217, 1), number(731, 1)],
      ["Bo", number(12, 0), number(40252, 2)],
      ["Cy", "<c><f>A1</f><v/></c>", number(40252, 3)],
    ]),
  );
  assert.deepEqual(logins(rows), ["Ann 004217 000731", "Bo 12 15.03.2010", "Cy  2010-03-15"]);
  assert.match(notes.join(), /row 4: column "Username" has a formula without .* row 4: column "Password" has a date/);
});

const TWINS = "File_Version\t2\n1\t\t3\tSegfault\tNorth\n2\t\t3\tSegfault\tSouth\n";
const accounts = (...names) => `accounts\t1\n${names.map((name) => `team\tSegfault\t${name}\tof-${name}\n`).join("")}`;
const bySchool = (rows) => rows.map(({ organization, username }) => `${organization} ${username}`);

test("DOMjudge: an account goes to the team with its number, also if teams share a name or have no id", async () => {
  for (const teams of [TWINS, TWINS.replaceAll(/^(\d)\t/gm, "null\t$1")])
    for (const [first, second] of [
      ["user1", "user2"],
      ["team001", "team002"],
    ]) {
      const { rows } = await readAll({ "teams.tsv": teams, "accounts.tsv": accounts(second, first) });
      assert.deepEqual(bySchool(rows), [`North ${first}`, `South ${second}`]);
    }
  await assert.rejects(readAll({ "teams.tsv": TWINS, "accounts.tsv": accounts("seg") }), /fits both team 1 and team 2/);
  await assert.rejects(readAll({ "teams.tsv": TWINS.replace("2\t\t", "1\t\t") }), /both have the id "1"/);
});

test("DOMjudge: null and hidden mean in YAML what they mean in JSON, and an unknown field is named", async () => {
  const { rows, notes } = await readAll({
    "teams.yaml":
      "- {id: 1, name: Red, display_name: null, group_ids: [g]}\n- {id: 2, name: 'null', hidden: yes, organization_id: ~, enabled: false}\n",
    "groups.yaml": "- {id: g, name: Guests, hidden: true}\n",
    "team-accounts.yaml": "- {username: b, password: null, type: team, team_id: 2}\n",
  });
  assert.deepEqual(
    [summary(rows), logins(rows)],
    [
      ["Red/Guests", "null"],
      ["Red team001", "null b"],
    ],
  );
  assert.ok(rows.every(({ unofficial }) => unofficial));
  assert.match(notes.join(), /fields are not used: "enabled".*Red has no account/);
});

async function twice(first, second) {
  const stored = planImport([], (await read(first)).rows).rows.map(({ row }) => ({
    ...row,
    id: row.username,
    login: row,
  }));
  const { rows, notes } = planImport(stored, (await read(second)).rows);
  return {
    notes: notes.join(),
    updates: rows.map(({ row, known }) => `${row.name} <- ${known?.organization || known?.category}`),
  };
}

const list = (rows) => `School,Team,Name\n${rows}`;

const pupils = (names, form) => `Name,Class\n${names.map((name) => `${name},${form}\n`).join("")}`;

test("import: a later list updates only the team of its own school or class", async () => {
  const [north, south] = ["North,A,Ann\n", "South,A,Bo\n"];
  const added = await twice(list(north), list(south));
  assert.deepEqual(added.updates, ["A (2) <- undefined"]);
  assert.match(added.notes, /A of South is added beside A of North/);
  assert.deepEqual((await twice(list(north + south), list("South,A,Cy\n"))).updates, ["A (2) <- South"]);
  assert.deepEqual((await twice(list(north), list("Nord,A,Ann\n"))).updates, ["A <- North"]);
  assert.deepEqual((await twice(TWINS, accounts("user2", "user1"))).updates, [
    "Segfault (2) <- South",
    "Segfault <- North",
  ]);
  const twins = pupils(Array(2).fill("x".repeat(64)), "9a");
  assert.doesNotMatch((await twice(twins, twins)).updates.join(), /undefined/);
  const other = await twice(pupils(["Ann", "Bo"], "9a"), pupils(["Ann", "Cy"], "9b"));
  assert.deepEqual(other.updates, ["Ann (2) <- undefined", "Cy <- undefined"]);
  const nextYear = await twice(pupils(["Ann", "Bo"], "9a"), pupils(["Ann", "Bo"], "10a"));
  assert.deepEqual(nextYear.updates, ["Ann <- 9a", "Bo <- 9a"]);
  assert.match(nextYear.notes, /Ann moves from 9a to 10a/);
});

test("roster.csv: a list's own columns survive it, without the passwords", async () => {
  const { rows } = await read("ID,Team,Name,,Password\n07,Red,Ann,x,fig\n=8,Red,Bo,,\n");
  const listed = {
    headings: ["ID", "Team", "Name", ""],
    rows: [
      ["07", "Red", "Ann", "x"],
      ["=8", "Red", "Bo", ""],
    ],
  };
  assert.deepEqual(rows[0].listed, listed);
  const again = await read(rosterCsv(rows));
  assert.deepEqual([again.rows[0].listed, again.notes], [listed, []]);
});

test("roster.csv: hosting and checking a folder show what was guessed", async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), "dikast-roster-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(path.join(folder, "Roster.csv"), "Lee;Ann\nWu;Bo\n");
  assert.match((await keepInitialRoster(folder, folder)).join(), /columns 1 and 2 are joined/);
  assert.match((await rosterFindings(folder)).at(-1).message, /^no heading says where the names are/);
  await writeFile(path.join(folder, "Roster.csv"), 'Name\n"Ann\n');
  assert.equal((await rosterFindings(folder))[0].severity, "error");
});
