import assert from "node:assert/strict";
import { test } from "node:test";
import { languageNamed, type Language, readProgram } from "../../../protocol/model/index.ts";

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const CPP = "#include <iostream>\nint main() {}\n";

function read(filename: string, source: string | Uint8Array = "print(1)\n", named?: string): readonly string[] {
  const bytes = typeof source === "string" ? utf8(source) : source;
  const program = readProgram([{ filename, source: bytes }], named);
  return program.type === "program" ? [program.language, program.files[0].filename] : [program.reason];
}

test("program: names as people's files have them: the language, and a name that can be submitted", () => {
  const cases: readonly (readonly [string, Language, string])[] = [
    ["A .cpp", "cpp", "A.cpp"],
    ["SUM.CPP", "cpp", "SUM.cpp"],
    ["C.C", "cpp", "C.C"],
    ["c.c", "c", "c.c"],
    ["sum.PY", "python3", "sum.py"],
    ["a+b.cc", "cpp", "a+b.cc"],
    ["it's.cpp", "cpp", "it_s.cpp"],
    ["my solution (1).py", "python3", "my_solution_1.py"],
    ["2438 - 별 찍기.py", "python3", "2438.py"],
    ["Lösung.java", "java", "Losung.java"],
    ["별.py", "python3", "main.py"],
    ["sum.cpp.txt", "cpp", "sum.cpp"],
    [`${"x".repeat(150)}.py`, "python3", `${"x".repeat(90)}.py`],
  ];
  for (const [filename, language, name] of cases) assert.deepEqual(read(filename), [language, name], filename);
  assert.deepEqual(read("sum.txt", CPP), ["cpp", "sum.cpp"]);
  assert.match(read("sum.txt")[0] ?? "", /which language is it\? Say --language/);
});

test("program: a language that dikast lacks is named, with those that it has", () => {
  assert.match(read("Sum.CS")[0], /^C# is not supported\. C, .* are built in, Java, .* Rust needs Docker/);
  assert.match(read("sum.pas.txt")[0], /Pascal is not supported/);
  assert.match(read("sum", "begin end.", "Delphi")[0], /Pascal is not supported/);
});

test("program: a language that was named wins, by any of its names", () => {
  assert.deepEqual(read("sum.txt", CPP, "c++"), ["cpp", "sum.cpp"]);
  assert.deepEqual(read("sum", "print(1)", "python"), ["python3", "sum.py"]);
  assert.match(read("sum.py", "print(1)", "cobol")[0] ?? "", /there is no language "cobol"/);
  const names = ["C++17", "GNU C++20 (64)", "Python 3", "PyPy 3.10", "Node.js", "Java 21", "C11"];
  assert.deepEqual(names.map(languageNamed), ["cpp", "cpp", "python3", "python3", "javascript", "java", "c"]);
  assert.deepEqual(["Python 2", "C#", "constructor", ""].map(languageNamed), [
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});

test("program: sources in UTF-16 are converted; empty and binary ones are refused", () => {
  const text = 'print("ö")\r\n';
  for (const mark of ["", "\uFEFF"]) {
    const program = readProgram(
      [{ filename: "a.py", source: new Uint8Array(Buffer.from(mark + text, "utf16le")) }],
      undefined,
    );
    assert.ok(program.type === "program");
    assert.equal(new TextDecoder().decode(program.files[0].source), text);
  }
  const latin = new Uint8Array(Buffer.from("// Lösung\nint main() {}\n", "latin1"));
  const kept = readProgram([{ filename: "a.cpp", source: latin }], undefined);
  assert.deepEqual(kept.type === "program" && kept.files[0].source, latin);
  assert.deepEqual(read("a.cpp", "int main() { return 0; }\0\n"), ["cpp", "a.cpp"]);
  assert.match(read("a.py", " \n")[0] ?? "", /"a\.py" is empty/);
  assert.match(read("a.cpp", Uint8Array.of(0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0, 0))[0] ?? "", /binary data/);
});
