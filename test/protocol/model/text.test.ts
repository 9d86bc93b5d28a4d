import assert from "node:assert/strict";
import { test } from "node:test";
import { fc } from "../../support/properties.ts";
import {
  decodeText,
  markedToUtf8,
  plainText,
  toUtf8,
  withPlainLineEnds,
  sourceText,
} from "../../../protocol/model/text.ts";

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const units = (text: string, big: boolean): Uint8Array => {
  const bytes = Buffer.from(text, "utf16le");
  return new Uint8Array(big ? bytes.swap16() : bytes);
};
const joined = (...parts: readonly (Uint8Array | readonly number[])[]): Uint8Array =>
  new Uint8Array(Buffer.concat(parts.map((part) => Uint8Array.from(part))));

const TEXT = "name: Schöne Äpfel\n2 яблока\n苹果\n";

test("text: every way of saving Unicode: the same text", () => {
  const saved: readonly (readonly [string, Uint8Array, boolean])[] = [
    ["utf-8", utf8(TEXT), false],
    ["utf-8", joined([0xef, 0xbb, 0xbf], utf8(TEXT)), true],
    ["utf-16le", units(TEXT, false), false],
    ["utf-16le", joined([0xff, 0xfe], units(TEXT, false)), true],
    ["utf-16be", units(TEXT, true), false],
    ["utf-16be", joined([0xfe, 0xff], units(TEXT, true)), true],
  ];
  for (const [encoding, bytes, marked] of saved) {
    assert.deepEqual(decodeText(bytes), { type: "text", text: TEXT, encoding, marked });
    assert.deepEqual(new TextDecoder().decode(toUtf8(bytes)), TEXT);
  }
  const wide = joined(
    [0xff, 0xfe, 0, 0],
    ...Array.from(TEXT).map((each) => new Uint8Array(Uint32Array.of(each.codePointAt(0) ?? 0).buffer)),
  );
  assert.deepEqual(decodeText(wide), { type: "text", text: TEXT, encoding: "utf-32le", marked: true });
});

test("text: a legacy code page: it is refused with its likely name and the line", () => {
  const pages: readonly (readonly [string, readonly number[], RegExp])[] = [
    ["Schöne Äpfel", [0x53, 0x63, 0x68, 0xf6, 0x6e, 0x65, 0x20, 0xc4, 0x70, 0x66, 0x65, 0x6c], /Windows-1252/],
    ["яблоко", [0xff, 0xe1, 0xeb, 0xee, 0xea, 0xee], /Windows-1251/],
    ["별 찍기", [0xba, 0xb0, 0x20, 0xc2, 0xef, 0xb1, 0xe2], /EUC-KR/],
    ["りんご", [0x82, 0xe8, 0x82, 0xf1, 0x82, 0xb2], /Shift_JIS/],
  ];
  for (const [text, bytes, name] of pages) {
    const refused = decodeText(joined(utf8("a: 1\nname: "), bytes));
    assert.ok(refused.type === "refused", text);
    assert.match(refused.reason, name, text);
    assert.equal(refused.line, 2, text);
  }
  assert.equal(decodeText(Uint8Array.of(1, 0, 2, 7, 0, 0x42)).type, "refused", "binary data");
});

const reasonOf = (...parts: readonly (Uint8Array | readonly number[])[]): string => {
  const decoded = decodeText(joined(...parts));
  return decoded.type === "refused" ? `${decoded.line}: ${decoded.reason}` : decoded.text;
};

test("text: similar code pages are both named; one foreign letter in UTF-8 is reported alone", () => {
  assert.match(reasonOf([0xd1, 0xe5, 0xe7, 0xee, 0x20, 0xc4, 0xee, 0xf0, 0xe0]), /in Windows-1251;/, "Сезо Дора");
  assert.match(reasonOf([0xb8, 0xd7, 0xb5, 0xf6]), /in EUC-KR or GBK;/, "缸钓");
  assert.match(reasonOf([0xc4, 0xe3, 0xca, 0xc7, 0xd2, 0xbb]), /in GBK;/, "你是一");
  assert.match(reasonOf(utf8("Größe für alle\n"), [0x4d, 0xfc, 0x6c]), /^2: is UTF-8 except for one character here/);
});

test("text: a NUL in plain text: no UTF-16, and refused with its line", () => {
  const decoded = decodeText(utf8("name: Äpfel\nauthor: Ada\0\nlicense: cc0\n"));
  assert.deepEqual(decoded, { type: "refused", reason: "is not a text file: it contains NUL bytes", line: 2 });
  assert.equal(decodeText(units("苹果苹果苹果苹果苹果\n", false)).type, "text", "few zeros, but no UTF-8");
});

test("text: a file cut anywhere: its beginning, without half a character", () => {
  const whole = utf8(TEXT);
  for (let end = 0; end <= whole.length; end += 1) {
    const decoded = decodeText(whole.subarray(0, end), { cut: true });
    assert.ok(decoded.type === "text" && TEXT.startsWith(decoded.text), `cut at ${end}`);
  }
});

test("text: any bytes: an answer, never an exception; what is UTF-8 stays as it is", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      const decoded = decodeText(bytes);
      assert.ok(decoded.type === "refused" || decoded.text.isWellFormed());
      assert.ok(toUtf8(bytes).length <= 4 * bytes.length);
    }),
  );
  fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), (text) => {
      if (text.startsWith("\uFEFF") || text.includes("\0")) return;
      assert.deepEqual(toUtf8(utf8(text)), utf8(text));
    }),
  );
});

test("text: data of tests: only what a mark declares is converted", () => {
  assert.deepEqual(markedToUtf8(joined([0xff, 0xfe], units("1 2\n", false))), utf8("1 2\n"));
  assert.deepEqual(markedToUtf8(joined([0xef, 0xbb, 0xbf], utf8("1\n"))), utf8("1\n"));
  for (const data of [units("1 2\n", false), Uint8Array.of(0xff, 0xfe, 0x01), Uint8Array.of(0xff, 1, 2)])
    assert.equal(markedToUtf8(data), data);
});

test("text: ends of lines of Windows and old Macs", () => {
  assert.equal(withPlainLineEnds("a\r\nb\rc\n"), "a\nb\nc\n");
  assert.equal(plainText("Scho\u0308n\r\n"), "Schön\n");
});

test("text: a source with comments in a code page or in UTF-16 is shown readably", () => {
  const gbk = Buffer.from("2f2f20bcc6cbe3c1bdb8f6cafdb5c4bacda3acc8bbbaf3cae4b3f6bde1b9fb0d0a", "hex");
  assert.equal(sourceText(gbk), "// 计算两个数的和，然后输出结果\n");
  assert.equal(sourceText(Buffer.from("\uFEFF// größer\n", "utf16le")), "// größer\n");
});
