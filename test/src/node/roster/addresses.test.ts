/** An address that was removed or corrected is gone from every kind of list, with its imported columns. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { addPerson, changePerson, undoLastChange } from "../../../../src/classroom/store/editing/index.ts";
import { rowOf, school } from "../../classroom/store/school.ts";
import { emptyRoster } from "./empty-roster.ts";

const LIST = "Name,E-Mail,Note,Unsubscribed|Al Lee,al@example.org,ask AL@example.org,yes|Bo Ray,bo@example.org,,";
const rowsOf = async (text) =>
  (await readRoster([{ name: "list.csv", bytes: Buffer.from(text.replaceAll("|", "\n")) }])).rows;
const addressesIn = (value) =>
  [
    ...new Set(
      JSON.stringify(value)
        .toLowerCase()
        .match(/\w+@example/g),
    ),
  ].sort();

for (const [email, expected] of [
  ["", ["bo@example"]],
  ["sal@example.org", ["bo@example", "sal@example"]],
] as const) {
  test(`addresses: a roster's team gets "${email}": the export has the old one nowhere`, async (t) => {
    const { roster, save } = await emptyRoster(t);
    await save(LIST);
    await roster.change([(await roster.teams())[0].id], { email });
    assert.deepEqual(addressesIn(await roster.file()), expected);
  });

  for (const [how, change, cells] of [
    ["field", { email }],
    ["column", {}, { "e-mail": email }],
  ] as const)
    test(`addresses: a pupil's ${how} gets "${email}": her field and her column agree`, async () => {
      const { registry, person } = school(await rowsOf(LIST));
      const al = changePerson(registry, person("Al Lee"), change, cells);
      assert.deepEqual([al.email, al.listed.rows[0][1]], [email, email]);
      assert.deepEqual(addressesIn([al, person("Bo Ray")]), expected);
    });
}

test("addresses: an import that gives one to someone whose address was removed says so", async () => {
  const { registry, a, save, person } = school(await rowsOf(LIST));
  changePerson(registry, person("Al Lee"), { email: "" });
  assert.match(save(a, await rowsOf(LIST)).notes.join(), /^Al Lee's email address was removed/);
});

test("addresses: undoing an import brings back no address that was corrected since", async () => {
  const { registry, a, save, person } = school(await rowsOf(LIST));
  save(a, await rowsOf("Name,Class|Al Lee,9a|Bo Ray,9a"));
  changePerson(registry, person("Al Lee"), { email: "sal@example.org" });
  undoLastChange(registry);
  assert.deepEqual(addressesIn(person("Al Lee")), ["sal@example"]);
});

test("addresses: a removal leaves none in the record for undoing, and an invalid cell is refused", async () => {
  const { registry, a, person } = school(await rowsOf(LIST));
  changePerson(registry, person("Al Lee"), { email: "" });
  assert.equal(registry.lastChange, undefined);
  assert.throws(() => changePerson(registry, person("Bo Ray"), {}, { "E-Mail": "bo at home" }), /address is invalid/);
  assert.equal(addPerson(registry, a.id, rowOf("Cy"), { "E-Mail": "cy@example.org" }).email, "cy@example.org");
});
