/** Each reason for which an invite is refused, beside the nearest invite that is read. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, PROTOCOL } from "../../../../protocol/model/index.ts";
import { idealKeys } from "../../../../sim/crypto/ideal.ts";
import { parseInvite } from "../../../../src/node/config/invite.ts";

const keys = idealKeys(3);
const CONTEST = hashOfText("contest");
const SAGE = keys.signer(0).id;
const ADDRESS = "ip4/192.0.2.1/tcp/9";

function checked(rest, contest = CONTEST) {
  const text = `dikast://${contest}/${rest}`;
  return `${text}/check/${hashOfText(text).slice(0, 6)}`;
}

const queried = (query) => `dikast://${CONTEST}?${query}`;
const PLAIN = checked(`v7/sage/${SAGE}/${ADDRESS}`);
const QUERY = `sage=/${ADDRESS}/p2p/${SAGE}`;
const sages = (count) =>
  Array.from({ length: count }, (_, index) => `sage/${keys.signer(index).id}/${ADDRESS}`).join("/");
const addressOf = (length) => `dns/${"a".repeat(length - "/dns//tcp/9".length)}/tcp/9`;
const padded = (length) => checked(`v7/token/${"t".repeat(length - PLAIN.length - 7)}/sage/${SAGE}/${ADDRESS}`);
const otherVersion = (version) =>
  `this invite is for version ${version} of the protocol, but this dikast supports ${PROTOCOL}; install the version that the organizer uses`;
const NO_ADDRESS = `"${SAGE}" is not a sage with an address`;
const longQuery = (length) => `/${addressOf(length - `/p2p/${SAGE}`.length)}/p2p/${SAGE}`;

const CASES = [
  ["a text of 16,000 characters", PLAIN.padStart(16_000), null],
  ["a longer text", PLAIN.padStart(16_001), "it is too long"],
  ["16,000 characters without an invite", "x".repeat(16_000), "it does not begin with dikast:// and the contest's id"],
  ["an invite of 4,000 characters", padded(4_000), null],
  ["a longer invite", padded(4_001), "it is too long"],
  ["a short contest id", checked(`v7/${sages(1)}`, CONTEST.slice(1)), "the contest's id is not 64 hex digits"],
  ["no contest id", "dikast:///x", "the contest's id is not 64 hex digits"],
  ["no sage", checked("v7/token/abc"), "it names no sage"],
  ["32 sages", checked(`v7/${sages(32)}`), null],
  ["33 sages", checked(`v7/${sages(33)}`), "it names too many sages"],
  ["today's protocol", checked(`v${PROTOCOL}/${sages(1)}`), null],
  ["the next protocol", checked(`v${PROTOCOL + 1}/${sages(1)}`), otherVersion(PROTOCOL + 1)],
  ["a later protocol with no more than that", `dikast://${CONTEST}/v123`, otherVersion(123)],
  ["protocol 0", checked(`v0/${sages(1)}`), otherVersion(0)],
  ["no checksum", PLAIN.slice(0, -13), "its end is missing"],
  ["letters after the checksum", `${PLAIN}x`, "its end is missing"],
  ["a checksum in capitals", PLAIN.slice(0, -6) + PLAIN.slice(-6).toUpperCase(), null],
  ["a short checksum", PLAIN.slice(0, -1), "one of its characters is wrong or missing"],
  ["a changed port", PLAIN.replace("/tcp/9/", "/tcp/8/"), "one of its characters is wrong or missing"],
  ["a sage without an address", checked(`v7/sage/${SAGE}`), NO_ADDRESS],
  ["a sage without an id", checked(`v7/sage/x/${ADDRESS}`), '"x" is not a sage with an address'],
  ["an address of 200 characters", checked(`v7/sage/${SAGE}/${addressOf(200)}`), null],
  ["a longer second address", checked(`v7/sage/${SAGE}/${ADDRESS}/${addressOf(201)}`), NO_ADDRESS],
  ["the oldest form", queried(`v=1&${QUERY}`), null],
  ["the oldest form, of another version", queried(`v=2&${QUERY}`), otherVersion(2)],
  ["the oldest form, with a long version", queried(`v=${"9".repeat(30)}`), otherVersion("9".repeat(20))],
  ["the oldest form, without an id", queried(`sage=/${ADDRESS}`), `"/${ADDRESS}" is not a sage's address`],
  ["the oldest form, with a wrong id", queried("sage=/a/p2p/x"), `"/a/p2p/x" is not a sage's address`],
  ["the oldest form, with 200 characters", queried(`sage=${longQuery(200)}`), null],
  ["the oldest form, with 201", queried(`sage=${longQuery(201)}`), `"${longQuery(201)}" is not a sage's address`],
];

for (const [what, text, refusal] of CASES)
  test(`invite: ${what}: ${refusal === null ? "read" : "refused"}`, () => {
    const result = parseInvite(text);
    assert.equal(refusal === null ? result.contest : result, refusal ?? CONTEST);
  });
