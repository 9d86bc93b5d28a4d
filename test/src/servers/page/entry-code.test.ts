import assert from "node:assert/strict";
import { test } from "node:test";
import { entryCodeOf } from "../../../../protocol/model/entry-code.ts";
import { EntryCodes } from "../../../../src/servers/guests/entry-code.ts";
import { GUEST_LIMITS } from "../../../../src/servers/guests/limits.ts";

const TOKEN = "0123456789abcdef01234567";
const CODE = entryCodeOf(TOKEN);

function answer(codes: EntryCodes, code: string, address = "192.0.2.1", nowMs = 0): string {
  try {
    return codes.redeem({ code }, address, nowMs).token;
  } catch (error) {
    return error.code;
  }
}

test("entry code: it is short, differs between contests, and may be typed in any case and spacing", () => {
  assert.match(CODE, /^[A-Z\d]{4}-[A-Z\d]{4}$/);
  assert.notEqual(entryCodeOf("another token"), CODE);
  const codes = new EntryCodes(TOKEN, GUEST_LIMITS);
  for (const typed of [CODE, CODE.toLowerCase(), CODE.replace("-", ""), ` ${CODE.replace("-", " – ")} `])
    assert.equal(answer(codes, typed), TOKEN);
  for (const typed of ["", CODE.slice(1), `${CODE}B`, TOKEN]) assert.equal(answer(codes, typed), "DIKAST_GUEST_CODE");
  assert.equal(answer(new EntryCodes(null, GUEST_LIMITS), CODE), "DIKAST_GUEST_CODE");
});

test("entry code: wrong guesses lock out their address for a while, and right ones cost nothing", () => {
  const codes = new EntryCodes(TOKEN, GUEST_LIMITS);
  for (let count = 0; count < 1000; count += 1) assert.equal(answer(codes, CODE), TOKEN);
  for (let count = 0; count < GUEST_LIMITS.wrongCodesOfAddress.burst; count += 1)
    assert.equal(answer(codes, "BBBB-BBBB"), "DIKAST_GUEST_CODE");
  assert.equal(answer(codes, CODE), "DIKAST_GUEST_PACE", "the refusal does not reveal that the code is right");
  assert.equal(answer(codes, CODE, "192.0.2.2"), TOKEN);
  assert.equal(answer(codes, CODE, "192.0.2.1", 5000), TOKEN);
});

test("entry code: guesses from many addresses are limited together", () => {
  const codes = new EntryCodes(TOKEN, GUEST_LIMITS);
  const answers = Array.from({ length: 2000 }, (_, at) => answer(codes, "BBBB-BBBB", `address ${at}`));
  assert.equal(answers.filter((each) => each === "DIKAST_GUEST_CODE").length, GUEST_LIMITS.wrongCodes.burst);
});
