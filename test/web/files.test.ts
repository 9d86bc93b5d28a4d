/** Files that are dropped onto the editor. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { COMPANIONS_MAX, FILENAME, SOURCE_BYTES_MAX as BYTES_MAX } from "../../protocol/model/messages/evaluation.ts";
import {
  base64Of,
  FILE_NAME,
  FILES_MAX,
  mistakenLanguage,
  languageOf,
  plainName,
  SOURCE_BYTES_MAX,
  decodeDroppedFile,
} from "../../web/editor/files.ts";

const bytes = (...parts: readonly (string | readonly number[])[]): Uint8Array =>
  new Uint8Array(
    Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part) : Buffer.from(part)))),
  );

const TEXTS = [
  { id: "utf-8", file: bytes("int ñ;\n"), text: "int ñ;\n" },
  { id: "utf-8 with a mark", file: bytes([0xef, 0xbb, 0xbf], "x\n"), text: "x\n" },
  { id: "utf-16, little end first", file: bytes([0xff, 0xfe, 0x78, 0, 0x0a, 0]), text: "x\n" },
  { id: "utf-16, big end first", file: bytes([0xfe, 0xff, 0, 0x78, 0, 0x0a]), text: "x\n" },
  { id: "windows-1252", file: bytes("// ", [0xe5, 0x80], "\n"), text: "// å€\n" },
  { id: "lines of Windows and of old Macs", file: bytes("a\r\nb\rc\n"), text: "a\nb\nc\n" },
  { id: "a program that was compiled", file: bytes([0x7f], "ELF", [0, 1, 0]), text: null },
  { id: "empty", file: bytes(), text: "" },
] as const;

for (const { id, file, text } of TEXTS) {
  test(`dropped file: ${id}: ${text === null ? "refused" : "read"}`, () => assert.equal(decodeDroppedFile(file), text));
}

test("dropped file: its name becomes one that the protocol takes", () => {
  const names = ["solution (2).cpp", "lösning.py", ".hidden.js", "東京.java", "-x.c", `${"a".repeat(200)}.cpp`, "..."];
  for (const name of names) {
    const plain = plainName(name);
    assert.match(plain, FILE_NAME);
    assert.ok(FILENAME.test(plain) && plain.length <= 100, plain);
  }
  assert.equal(plainName("solution (2).cpp"), "solution_2_.cpp");
  assert.equal(plainName("lösning.py"), "losning.py");
});

test("dropped file: the page's bounds are the protocol's", () => {
  assert.equal(FILES_MAX, COMPANIONS_MAX + 1);
  assert.equal(SOURCE_BYTES_MAX, BYTES_MAX);
});

test("dropped file: its extension chooses the language, an allowed one where there are several", () => {
  assert.equal(languageOf(["main.py"], ["cpp", "python3"]), "python3");
  assert.equal(languageOf(["notes.txt", "a.h", "a.cpp"], ["cpp"]), "cpp");
  assert.equal(languageOf(["tool.py", "a.cpp"], ["cpp"]), "cpp");
  assert.equal(languageOf(["graph.h"], ["cpp"]), "cpp");
  assert.equal(languageOf(["README"], ["cpp"]), undefined);
});

test("dropped file: any length and any character goes into JSON and back", () => {
  const text = "å😀\n".repeat(30_000);
  assert.equal(Buffer.from(base64Of(text), "base64").toString("utf8"), text);
});

const recognized = (name, text, chosen) => mistakenLanguage({ name, text }, chosen);

test("code that is plainly in another language is recognized, and correct code never is", () => {
  assert.equal(recognized("main.cpp", "print(int(input()) * 2)", "cpp"), "python3");
  assert.equal(recognized("main.py", "#include <cstdio>\nint main() {}", "python3"), "cpp");
  assert.equal(recognized("sum.py", "", "cpp"), "python3");
  assert.equal(recognized("main.cpp", 'int main() { std::print("1"); }', "cpp"), undefined);
  assert.equal(recognized("main.kt", "fun main() = print(1)", "kotlin"), undefined);
  assert.equal(recognized("main.py", "#include <the last item>\nprint(1)", "python3"), undefined);
});
