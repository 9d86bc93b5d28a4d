/** The bytes of an archive, which every later release must read, and what a damaged file is told. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { LOG_RANGE_BYTES_MAX, MESSAGE_BYTES_MAX, SUBMISSION_BYTES_MAX } from "../../../protocol/model/index.ts";
import { RECORD } from "../../../src/archive/index.ts";
import { archiveOf, readRecords } from "./archives.ts";

const lineOf = (version) => Buffer.from(`dikast contest archive, version ${version}\n`);
const FIRST = lineOf(1).length;

function headOf(type, length) {
  const head = Buffer.of(type, 0, 0, 0, 0);
  head.writeUInt32BE(length, 1);
  return head;
}

function fileOf(...parts) {
  const body = Buffer.concat(parts);
  return Buffer.concat([body, headOf(9, 32), hash("sha256", body, "buffer")]);
}

const JUDGE = { name: "judge", payload: Uint8Array.of(7) };
const LOG = { name: "log", payload: Uint8Array.of(1, 2) };
const FILE = fileOf(lineOf(1), headOf(5, 2), LOG.payload);

test("archive format: it is a line, records with their type and length, and a checksum; only version 2 has a judge", async () => {
  const withJudge = fileOf(lineOf(2), headOf(10, 1), JUDGE.payload, headOf(5, 2), LOG.payload);
  assert.deepEqual(
    [await archiveOf([]), await archiveOf([LOG]), await archiveOf([JUDGE, LOG])],
    [fileOf(lineOf(1)), FILE, withJudge],
  );
  const records = [
    { ...JUDGE, offset: FIRST },
    { ...LOG, offset: FIRST + 6 },
  ];
  assert.deepEqual(await readRecords(withJudge), records);
  assert.deepEqual(await readRecords(...Array.from(withJudge, (byte) => Uint8Array.of(byte))), records);
  assert.equal(Object.keys(RECORD).join(" "), "manifest seats roster keys log source bundle chunk end judge material");
});

const cutAt = (offset) => ["CUT", `the archive ends in the middle of a record, at byte ${offset}`, offset];
const INVALID = ["DAMAGED", `there is no valid record at byte ${FIRST}`, FIRST];
const CHANGED = ["HASH", "the archive's checksum does not match: the file was changed", FIRST + 7];

for (const [what, bytes, [code, message, offset]] of [
  ["an empty file", Buffer.of(), ["FORMAT", "this file is not a contest archive", 0]],
  [
    "a file that only quotes the line",
    Buffer.concat([Buffer.from(" "), FILE]),
    ["FORMAT", "this file is not a contest archive", 0],
  ],
  ["version 3", lineOf(3), ["FORMAT", "a newer version of dikast wrote this archive; upgrade to read it", 0]],
  ["half of a record's head", FILE.subarray(0, FIRST + 4), cutAt(FIRST)],
  ["half of a payload", FILE.subarray(0, FIRST + 6), cutAt(FIRST)],
  ["a file without its end", FILE.subarray(0, FIRST + 7), cutAt(FIRST + 7)],
  ["an unknown type of record", fileOf(lineOf(1), headOf(12, 0)), INVALID],
  ["a judge in version 1", fileOf(lineOf(1), headOf(10, 0)), INVALID],
  ["version 2 without a judge", fileOf(lineOf(2), headOf(5, 0)), INVALID],
  ["a changed payload", FILE.with(FIRST + 5, 9), CHANGED],
  ["a short checksum", FILE.with(FIRST + 11, 31), CHANGED],
  [
    "a byte after the end",
    Buffer.concat([FILE, Buffer.of(0)]),
    ["DAMAGED", "there is data after the end of the archive", FILE.length + 1],
  ],
] as const) {
  test(`archive format: ${what} is refused`, async () => {
    await assert.rejects(readRecords(bytes), { name: "ArchiveError", code: `DIKAST_ARCHIVE_${code}`, message, offset });
  });
}

test("archive format: a record that is too large is refused before it is read", async () => {
  const MIB = 1024 * 1024;
  const limits = {
    manifest: MIB,
    roster: MESSAGE_BYTES_MAX + MIB,
    log: LOG_RANGE_BYTES_MAX + MESSAGE_BYTES_MAX,
    source: SUBMISSION_BYTES_MAX + 1024,
    material: 16 * MIB,
  };
  for (const [name, bytesMax] of Object.entries(limits)) {
    await assert.rejects(readRecords(lineOf(1), headOf(RECORD[name], bytesMax)), { code: "DIKAST_ARCHIVE_CUT" }, name);
    await assert.rejects(
      readRecords(lineOf(1), headOf(RECORD[name], bytesMax + 1)),
      { code: "DIKAST_ARCHIVE_DAMAGED" },
      name,
    );
  }
});
