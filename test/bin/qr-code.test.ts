import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeQR } from "qr/decode.js";
import { qrCode } from "../../bin/support/qr-code.ts";

const INVITE = `dikast://${"5f".repeat(32)}?sage=/ip4/192.0.2.7/tcp/9000/p2p/16Uiu2HAm${"x".repeat(44)}&token=0123456789abcdef01234567`;

test("qr code: an invite: a decoder reads the drawing, which has a quiet zone", () => {
  const { lines, width } = qrCode(INVITE, false);
  const modules = lines.flatMap((line) => [
    Array.from(line).map((character) => character === "█" || character === "▀"),
    Array.from(line).map((character) => character === "█" || character === "▄"),
  ]);
  const scale = 4;
  const side = width * scale;
  const data = new Uint8Array(side * side * 4).fill(255);
  for (let y = 0; y < side; y += 1)
    for (let x = 0; x < side; x += 1)
      if (modules[Math.floor(y / scale)]?.[Math.floor(x / scale)] === true)
        data.fill(0, (y * side + x) * 4, (y * side + x) * 4 + 3);
  assert.equal(decodeQR({ width: side, height: side, data }), INVITE);
  for (const line of lines.slice(0, 2)) assert.match(line, /^ +$/);
  for (const line of lines) assert.match(line, /^ {4}.* {4}$/);
  assert.ok(width <= 80, `${width} columns`);
});

test("qr code: with colours: black on white on every line", () => {
  for (const line of qrCode(INVITE, true).lines) {
    assert.ok(line.startsWith("\u001b[30;107m") && line.endsWith("\u001b[0m"));
  }
});
