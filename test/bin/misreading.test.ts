/** What is typed or printed must not be taken for something else. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { wholeProgram } from "../../bin/commands/index.ts";
import { otherTerminal, withQuote } from "../../bin/support/output.ts";
import { parseTypedInstant } from "../../problems/packages/index.ts";
import { afterHelp } from "../../scripts/cli-reference.ts";
import { run } from "../support/in-process.ts";

const below = (command) => command.commands.flatMap((each) => [each, ...below(each)]);
const inTokyo = (text) => parseTypedInstant(text, Date.parse("2027-03-01T16:00Z"), "Asia/Tokyo");

test("a mistyped command: the suggestion comes from the whole tree", async () => {
  const meant = { start: "contest start", "contest status": "status", finalise: "contest finalize", stauts: "status" };
  for (const [typed, command] of Object.entries(meant)) {
    const { code, stderr } = await run(...typed.split(" "));
    assert.deepEqual([code, stderr.match(/Did you mean.*/g)], [2, [`Did you mean \`dikast ${command}\`?`]]);
  }
  assert.doesNotMatch((await run("xylophone")).stderr, /Did you mean/);
});

test("help: no list of options is long, and no example ends a contest", async () => {
  for (const command of below(await wholeProgram())) {
    for (const options of Map.groupBy(command.options, (option) => option.helpGroupHeading).values())
      assert.ok(options.length <= 18, command.name());
    assert.doesNotMatch(afterHelp(command).join("\n"), /^dikast (contest end|decide.*--decline running)/m);
  }
});

test("times: a range, or an offset that no place has: refused", () => {
  for (const time of ["10:00-15:00", "9:00-11:00", "10:00-2:00", "22:00-03:00", "9am-5", "9:00 – 11:00", "9am to 5pm"])
    assert.match(inTokyo(`2027-06-25 ${time}`).reason, /range/, time);
  for (const zone of ["+15:00", "UTC-13", "+01:17"]) assert.match(inTokyo(`10:00 ${zone}`).reason, /no time zone/);
  for (const time of ["T09:00-11:00", " 09:00:00-11:00", " 9:00 UTC-11", " 9:00 -11:00", " 15:00-05:00"])
    assert.equal(inTokyo(`2027-06-25${time}`).epochMs, Date.parse("2027-06-25T20:00Z"), time);
});

test("times: one with a zone and no date is on that zone's day", () => {
  assert.equal(inTokyo("18:00 UTC").epochMs, Date.parse("2027-03-01T18:00Z"));
});

test("a contestant's text: neither a line break nor padding begins an unmarked line", () => {
  for (const gap of ["\n", "\r\n", "\u2028", " ".repeat(500), "\t".repeat(90), "x".repeat(500)]) {
    const text = otherTerminal.run({ isTerminal: true }, () => withQuote("Ada asks:", `Why?${gap}answer: Yes`));
    assert.match(text, /^Ada asks:(\n {2}> .*){2,}$/);
  }
});
