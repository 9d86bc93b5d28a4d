/** Class lists as programs save them, and DOMjudge's files. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { participationFieldsOf, rosterCsv } from "../../../../src/classroom/rules/roster/index.ts";
import { planImport } from "../../node/roster/plans.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { zipOf } from "../../../support/zips.ts";

const read = async (content, options, name = "list.csv") =>
  await readRoster([{ name, bytes: Buffer.from(content) }], options);
const readAll = async (files) =>
  await readRoster(Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) })));
const logins = ({ rows }) => rows.map(({ name, username, password }) => [name, username, password]);
const names = async (text, options) =>
  (await read(text, options)).rows.map(({ name, members }) => [name, ...members].join("/"));
const planned = async (teams, text) => planImport(teams, (await read(text)).rows).rows;
const stored = (rows) => rows.map(({ row }) => ({ ...row, id: row.username, login: { username: row.username } }));
const zip = (files) => zipOf(Object.entries(files).map(([name, text]) => ({ name, content: text })));

const CLEAN = "Last name,First name,Login,Password\nMüller,Zoë,zm,007\nNúñez,José,jn,fig-3\n";
const PUPILS = [
  ["Zoë Müller", "zm", "007"],
  ["José Núñez", "jn", "fig-3"],
];

const cell = (reference, text) => `<x:c r="${reference}" t="inlineStr"><x:is><x:t>${text}</x:t></x:is></x:c>`;
const WORKBOOK = zip({
  "xl/workbook.xml":
    '<workbook><sheets><sheet name="Old" state="hidden" r:id="a"/><sheet name="9b" r:id="b"/></sheets></workbook>',
  "xl/_rels/workbook.xml.rels":
    '<Relationships><Relationship Id="a" Target="old.xml"/><Relationship Id="b" Target="/xl/s.xml"/></Relationships>',
  "xl/old.xml": `<worksheet><row>${cell("A1", "Name")}</row><row>${cell("A2", "Hidden")}</row></worksheet>`,
  "xl/sharedStrings.xml":
    "<sst><si><r><t>Zoë </t></r><r><t>Müller</t></r><rPh><t>reading</t></rPh></si><si><t>007</t></si></sst>",
  "xl/s.xml": `<x:worksheet><x:row r="1">${cell("A1", "Class 9b")}</x:row>
    <x:row r="3">${cell("B3", "Name")}${cell("D3", "Login")}${cell("E3", "Password")}</x:row>
    <x:row r="4"><x:c r="B4" t="s"><x:v>0</x:v></x:c>${cell("D4", "zm")}<x:c r="E4" t="s"><x:v>1</x:v></x:c></x:row>
    <x:row r="5">${cell("B5", "José Núñez")}<x:c r="D5" t="str"><x:f>A1</x:f><x:v>jn</x:v></x:c>${cell("E5", "fig-3")}</x:row>
    <x:row r="1048576"><x:c r="XFD1048576" s="1"/></x:row></x:worksheet>`,
});
const odsRow = (cells) =>
  `<table:table-row>${cells.map((text) => `<table:table-cell><text:p>${text.replace(" ", "<text:s/>")}</text:p></table:table-cell>`).join("")}<table:table-cell table:number-columns-repeated="16000"/></table:table-row>`;

const SAVED = {
  clean: CLEAN,
  "Excel's UTF-8": `\uFEFF${CLEAN.replaceAll("\n", "\r\n")}`,
  "German Excel": "Name;Vorname;Benutzername;Kennwort;\r\nMüller;Zoë;zm;007;\r\nNúñez;José;jn;fig-3;\r\n;;;;\r\n",
  "Unicode text": Buffer.from(`\uFEFF${CLEAN.replaceAll(",", "\t")}`, "utf16le"),
  "an old Mac": CLEAN.replaceAll("\n", "\r").normalize("NFD"),
  "a declared separator": `sep=|\n${CLEAN.replaceAll(",", "|")}`,
  "a report": `Class 9b, spring\n\n${CLEAN}Last name,First name,Login,Password\nTotal: 2\n`,
  "guarded cells": CLEAN.replace("007", '"=""007"""').replace(",José", ', "José\u00a0"'),
  "a code block": `\`\`\`csv\n${CLEAN}\`\`\`\n`,
  xlsx: WORKBOOK,
  ods: zip({
    "content.xml": `<r><table:table table:name="9b">${[["Name", "Login", "Password"], ...PUPILS].map(odsRow).join("")}</table:table></r>`,
  }),
};

for (const [how, content] of Object.entries(SAVED))
  test(`class list: ${how} gives the same pupils`, async () => assert.deepEqual(logins(await read(content)), PUPILS));

const inCodePage = (encoding, hex) => {
  const bytes = Buffer.concat([Buffer.from("Name\n"), Buffer.from(hex, "hex")]);
  return { bytes, expected: new TextDecoder(encoding).decode(bytes).split("\n").slice(1) };
};

test("class list: a code page is never guessed: the refusal shows the right reading, and choosing it works", async () => {
  for (const [encoding, first, hex] of [
    ["windows-1252", "Jürgen Müller", "4afc7267656e204dfc6c6c65720a416e6e6120536368e46665720a5a6feb20576569df"],
    [
      "windows-1250",
      "Łukasz Wiśniewski",
      "a3756b61737a2057699c6e696577736b690a4d61b3676f727a6174612044b962726f77736b61",
    ],
    ["windows-1250", "Jiří Dvořák", "4a69f8ed2044766ff8e16b0a546f6de19a20c865726efd0a4c75636965204eec6d636f76e1"],
    ["windows-1252", "Andrés Ibáñez", "416e6472e973204962e1f1657a0ac16c7661726f2050e972657a"],
    [
      "windows-1251",
      "Иван Петров",
      "c8e2e0ed20cfe5f2f0eee20ac0edede020d1ece8f0edeee2e00ac4ece8f2f0e8e920caf3e7ede5f6eee2",
    ],
    ["gb18030", "张伟", "d5c5ceb00acdf5b7bc0ac0eec4c80ac1f5d1f3"],
  ]) {
    const { bytes, expected } = inCodePage(encoding, hex);
    await assert.rejects(read(bytes), { message: new RegExp(`is not UTF-8, .*"${first}" in ${encoding}.*--encoding`) });
    assert.deepEqual(
      (await read(bytes, { encoding })).rows.map(({ name }) => name),
      expected,
    );
  }
});

test("class list: a mix of UTF-8 and a code page is refused, with its line", async () => {
  const mixed = Buffer.concat([Buffer.from("Name\nZoë Müller\nJosé Weiß\n"), Buffer.from("Jörg\n", "latin1")]);
  await assert.rejects(read(mixed), /line 4, has a character that is not in UTF-8/);
});

test("class list: names without headings, in other scripts, and as members of teams", async () => {
  assert.deepEqual(await names("Team 1\nTeam 2\nLee, Ann\nBo\nCy\n"), ["Team 1", "Team 2", "Lee, Ann", "Bo", "Cy"]);
  assert.deepEqual(await names("1,Lee,Ann\n2,Wu,Bo\n", { columns: ["ignore", "last-name", "first-name"] }), [
    "Ann Lee",
    "Bo Wu",
  ]);
  assert.deepEqual(await names("Kinder\nAnn\n", { hasHeader: true }), ["Ann"]);
  assert.deepEqual(await names("Last name,First name\n王,小明\n"), ["王小明"]);
  assert.deepEqual(await names("Team,Name\nRed,Ann\nBlue,Bo\nred,Cy\n"), ["Red/Ann/Cy", "Blue/Bo"]);
  assert.deepEqual(await names("Team name,Member 1,Member 2 (optional)\nRed,Ann,Cy\n"), ["Red/Ann/Cy"]);
});

test("class list: what cannot be read is refused with its cause", async () => {
  const refusals = [
    ['Name\nAnn\n"Bo\nCy\n', /row 3: a quotation mark is never closed/],
    ["Name,Login\nAnn,a\nBo,A\n", /Ann and Bo both have the username A/],
    ["Name,Unofficial\nAnn,maybe\n", /row 2: "maybe" .* must be yes or no/],
    ["Name\n", /has no rows with names/],
    [Buffer.from("d0cf11e0a1b11ae1", "hex"), /old or password-protected Excel file/],
    [WORKBOOK.subarray(0, 200), /cannot be read .* save it again/],
    [`Name\n${Array.from({ length: 25_001 }, (_, index) => `p${index}`).join("\n")}`, /at most 25000/],
  ];
  for (const [content, message] of refusals)
    await assert.rejects(read(content), { code: "DIKAST_ROSTER_FILE", message });
});

test("roster.csv: formulas stay text in a spreadsheet, and the file reads back as it was", async () => {
  const rows = [
    {
      name: "=cmd|' /C calc'!A0",
      username: "@me",
      password: '-1,"x"',
      members: ["Müller, Zoë"],
      category: "+9b",
      organization: "A; B",
      country: "DEU",
      unofficial: true,
    },
    {
      name: "Total",
      username: "total",
      password: "007",
      members: [],
      category: "",
      organization: "",
      country: "",
      unofficial: false,
    },
  ];
  const text = rosterCsv(rows);
  assert.doesNotMatch(text, /(?:^|,)"?[=+@-]/m);
  assert.deepEqual((await read(text)).rows, rows);
});

const TEAMS_TSV =
  'File_Version\t2\n1\t1001\t3\tBit "Flippers"\tNorthfield University\tNU\tUSA\tINST-1\n2\t\t4\tOff By One\t\t\t\t\n';
const ACCOUNTS_TSV = "accounts\t1\nteam\tteam001\tteam001\tpear\nteam\tOff By One\toff\tfig\njudge\tJo\tjo\tx\n";

test("DOMjudge: teams, accounts and groups in TSV are joined", async () => {
  const { rows, notes } = await readAll({
    "accounts.tsv": ACCOUNTS_TSV,
    "teams2.tsv": TEAMS_TSV,
    "groups.tsv": "File_Version\t1\n3\tStudents\n4\tAlumni\n",
  });
  assert.deepEqual(
    rows.map(({ name, username, password, category, organization, country }) => [
      name,
      username,
      password,
      category,
      organization,
      country,
    ]),
    [
      ['Bit "Flippers"', "team001", "pear", "Students", "Northfield University", "USA"],
      ["Off By One", "off", "fig", "Alumni", "", ""],
    ],
  );
  assert.match(notes.join(), /1 account is skipped/);
  assert.deepEqual(logins(await read(ACCOUNTS_TSV.replaceAll("\t", ";"))), logins(await read(ACCOUNTS_TSV)));
});

test("DOMjudge: JSON and YAML files are joined by id, and a hidden group is hidden", async () => {
  const { rows } = await readAll({
    "teams.json": JSON.stringify([
      { id: "t", name: "x", display_name: "Red", group_ids: ["9"], organization_id: "o", members: "Ann, Bo" },
    ]),
    "groups.json": JSON.stringify([{ id: "9", name: "Companies", hidden: true }]),
    "organizations.json": JSON.stringify([{ id: "o", name: "NU", formal_name: "Northfield", country: "USA" }]),
    "accounts.yaml": "- {type: team, username: red, password: 007, team_id: t}\n",
  });
  assert.deepEqual(rows, [
    {
      name: "Red",
      username: "red",
      password: "007",
      members: ["Ann", "Bo"],
      category: "Companies",
      organization: "Northfield",
      country: "USA",
      hidden: true,
      unofficial: true,
    },
  ]);
});

test("import: usernames are generated, twins stay apart, and accounts find the teams of an earlier import", async () => {
  const list = "Name\nZoë Müßig\nZoë Müßig\n王小明\n";
  const first = await planned([], list);
  assert.deepEqual(
    first.map(({ row }) => `${row.name}: ${row.username}`),
    ["Zoë Müßig: zoe.mussig", "Zoë Müßig (2): zoe.mussig.2", "王小明: team1"],
  );
  assert.deepEqual(
    (await planned(stored(first), list)).map(({ known }) => known.id),
    stored(first).map(({ id }) => id),
  );
  const accounts = await planned(stored(await planned([], TEAMS_TSV)), ACCOUNTS_TSV);
  assert.deepEqual(
    accounts.map(({ row, known }) => [row.name, known.name]),
    [
      ['Bit "Flippers"', 'Bit "Flippers"'],
      ["Off By One", "Off By One"],
    ],
  );
});

test("official fields: they survive DOMjudge's files and roster.csv, and dropped ones are named", async () => {
  const team = {
    id: "42",
    icpc_id: "900042",
    name: "One",
    group_ids: ["c"],
    room: "Lab",
    location: { description: "17" },
    photo: [{}],
  };
  const { rows, notes } = await readAll({
    "teams.json": JSON.stringify([team, { id: "x", name: "Two", group_ids: ["s"], hidden: true }]),
    "groups.json": JSON.stringify([
      { id: "s", name: "Students", sortorder: 0, color: "red" },
      { id: "c", name: "Companies", sortorder: 1 },
    ]),
  });
  const official = [
    { division: "Companies", icpcId: "900042", label: "42", room: "Lab", seat: "17" },
    { hidden: true },
  ];
  assert.deepEqual(rows.map(participationFieldsOf), official);
  assert.match(
    notes.join("\n"),
    /teams.json: .*"photo".*\n.*groups.json: .*"color".*\n"Companies" has the sort order 1/,
  );
  const again = await read(rosterCsv(rows));
  assert.deepEqual([again.rows.map(participationFieldsOf), again.notes], [official, []]);
});

test("lists: DOMjudge's accounts without their version line give the same logins as with it", async () => {
  const accounts = "team\tOwls\tteam1\tfig-3\nteam\tLarks\tteam2\tplum-4\njudge\tJo\tjo\tpear-5\n";
  for (const text of [`accounts\t1\n${accounts}`, accounts])
    assert.deepEqual(logins(await read(text, undefined, "accounts.tsv")), [
      ["Owls", "team1", "fig-3"],
      ["Larks", "team2", "plum-4"],
    ]);
});
