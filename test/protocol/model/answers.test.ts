/** Uploaded answers: archives as people make them, and which file answers which test. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { constants, deflateRawSync } from "node:zlib";
import { ZipFile } from "yazl";
import { matchAnswers } from "../../../protocol/model/answers.ts";
import { inflate } from "../../../protocol/model/inflate.ts";
import { openFinding, sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import { zipEntries, zipOf } from "../../../protocol/model/zip.ts";
import { readZip, SUBMISSION_ZIP } from "../../../problems/packages/archive/index.ts";
import { fc } from "../../support/properties.ts";

const zipped = (files) =>
  zipOf(
    Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text), deflated: deflateRawSync(text) })),
  );
const contentsOf = (zip) =>
  Object.fromEntries(zipEntries(zip).map(({ name, read }) => [name, String(Buffer.from(read()))]));

test("inflate: reads what zlib writes in every mode, and survives damage", () => {
  const pieces = fc.array(fc.tuple(fc.uint8Array({ maxLength: 300, size: "max" }), fc.nat(40)), { maxLength: 12 });
  const options = fc.constantFrom({ level: 0 }, { level: 1 }, { level: 9 }, { strategy: constants.Z_FIXED });
  fc.assert(
    fc.property(pieces, options, fc.nat(), (parts, mode, place) => {
      const plain = Buffer.concat([
        ...parts.flatMap(([bytes, count]) => Array(count).fill(bytes)),
        ...parts.map(([bytes]) => bytes),
      ]);
      const packed = deflateRawSync(plain, mode);
      assert.ok(plain.equals(inflate(packed, plain.length)));
      assert.equal(inflate(packed, plain.length + 1), undefined);
      packed[place % packed.length] ^= 1 << (place % 8);
      assert.equal(inflate(packed, plain.length)?.length ?? plain.length, plain.length);
    }),
  );
});

test("zip: another library reads ours, and we read its streamed, stored and Zip64 archives", async () => {
  const files = { "01.out": "1 2 3\n".repeat(500), "ä.out": "" };
  const theirs = await readZip(zipped(files), SUBMISSION_ZIP);
  assert.deepEqual(Object.fromEntries([...theirs].map(([name, bytes]) => [name, String(Buffer.from(bytes))])), files);
  for (const options of [{}, { compress: false }, { forceZip64Format: true }]) {
    const zip = new ZipFile();
    zip.addEmptyDirectory("folder");
    for (const [name, text] of Object.entries(files)) zip.addBuffer(Buffer.from(text), name, options);
    zip.end({ ...options, comment: "made by hand" });
    assert.deepEqual(contentsOf(Buffer.concat(await zip.outputStream.toArray())), files);
  }
});

test("zip: a cut or changed archive never yields other content", () => {
  const zip = zipped({ "1.out": "some answer" });
  for (let at = 0; at < zip.length; at++)
    for (const damaged of [zip.subarray(0, at), zip.with(at, zip[at] ^ 0x11)]) {
      const entries = zipEntries(damaged);
      const bytes = typeof entries === "string" || entries[0]?.size > 1000 ? undefined : entries[0]?.read();
      if (bytes !== undefined) assert.equal(String(Buffer.from(bytes)), "some answer");
    }
});

const match = (tests, names, bytesMax = 9) => {
  const found = matchAnswers(
    tests,
    [{ name: "all.zip", bytes: zipped(Object.fromEntries(names.map((name) => [name, "12"]))) }],
    bytesMax,
  );
  return found.type ?? [...[...found.answers].map(([id, { name }]) => `${id}=${name}`), ...found.leftOut].join(" ");
};

test("answers: files find their tests by name", () => {
  assert.equal(
    match(["01", "02", "10"], ["out\\10.OUT", "output_1.txt", "02.in.out"]),
    "01=output_1.txt 02=02.in.out 10=out/10.OUT",
  );
  assert.equal(
    match(["01", "02"], ["01.out.txt", "01.in", "a.cpp", "__MACOSX/._02.out", ".DS_Store"]),
    "01=01.out.txt 01.in a.cpp",
  );
  assert.equal(match(["1", "01"], ["01.out", "001.out"]), "01=01.out 001.out");
  assert.equal(
    match(["input1", "in_02", "a_in", "index"], ["out/Output1.txt", "2.out", "a_out.txt", "dex.out"]),
    "input1=out/Output1.txt in_02=2.out a_in=a_out.txt dex.out",
  );
  assert.equal(match(["big"], ["mine.txt"]), "big=mine.txt");
  assert.equal(match(["big"], ["mine.cpp"]), "none");
  assert.equal(match(["1", "2"], ["a/1.out", "b/1.ans"]), "twice");
  assert.equal(match(["1", "2"], ["1.out"], 1), "too-large");
});

test("a frozen verdict hides its test values, and has one length with or without them", () => {
  const key = new Uint8Array(32);
  const finding = {
    verdict: "WA",
    scoreMicros: 9e15,
    groupScoresMicros: [],
    costMax: 1,
    memoryBytesMax: 2,
    testsDone: 3,
    testValues: [0, null, 9e15],
  };
  const sealed = sealStatement(finding, key, "ioi", true);
  assert.equal("testValues" in sealed, false);
  assert.deepEqual(openFinding(sealed.sealed, key), finding);
  const { testValues: _, ...failed } = { ...finding, verdict: "CE", scoreMicros: 0 };
  assert.equal(sealStatement(failed, key, "ioi", true).sealed.length, sealed.sealed.length);
});
