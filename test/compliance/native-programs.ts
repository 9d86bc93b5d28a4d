/** The compliance suite's programs in languages that need a language pack or Docker. */
import type { Language } from "../../protocol/model/language.ts";

type Sources = Partial<Record<Language, string>>;

const java = (body: string): string =>
  `import java.util.*;\npublic class Main {\n  public static void main(String[] args) {\n    ${body}\n  }\n}\n`;
const kotlin = (body: string): string => `fun main() {\n${body}\n}\n`;
const go = (imports: string, body: string): string => `package main\nimport (${imports})\nfunc main() {\n${body}\n}\n`;
const rust = (body: string): string => `use std::io::*;\nfn main() {\n${body}\n}\n`;

export const SUM: Sources = {
  kotlin: kotlin(
    'println(generateSequence(::readlnOrNull).flatMap { it.trim().split(" ") }.sumOf { it.toLongOrNull() ?: 0 })',
  ),
  java: java(
    "Scanner in = new Scanner(System.in); long s = 0; while (in.hasNextLong()) s += in.nextLong(); System.out.println(s);",
  ),
  go: go('"fmt"', "var s, x int64\nfor { if _, err := fmt.Scan(&x); err != nil { break }; s += x }\nfmt.Println(s)"),
  rust: rust(
    'let mut text = String::new();\nstdin().read_to_string(&mut text).unwrap();\nprintln!("{}", text.split_whitespace().map(|x| x.parse::<i64>().unwrap()).sum::<i64>());',
  ),
  typescript:
    "const text: string = require('fs').readFileSync(0, 'utf8');\nconsole.log(String(text.split(/\\s+/).filter(Boolean).map(Number).reduce((a: number, b: number) => a + b, 0)));\n",
};

export const WRONG: Sources = {
  kotlin: kotlin("println(-1)"),
  java: java("System.out.println(-1);"),
  go: go('"fmt"', "fmt.Println(-1)"),
  rust: rust('println!("-1");'),
  typescript: "const wrong: number = -1;\nconsole.log(wrong);\n",
};

export const LOOP: Sources = {
  kotlin: kotlin("var x = 0L; while (true) x++"),
  java: java("long x = 0; while (true) x++;"),
  go: go("", "for x := 0; ; x++ {}"),
  rust: rust("let mut x = 0u64;\nloop { x = std::hint::black_box(x).wrapping_add(1); }"),
  typescript: "let x: number = 0;\nfor (;;) x++;\n",
};

export const ALLOCATE: Sources = {
  kotlin: kotlin("val all = ArrayList<ByteArray>(); while (true) all.add(ByteArray(1 shl 20))"),
  java: java("List<byte[]> all = new ArrayList<>(); while (true) all.add(new byte[1 << 20]);"),
  go: go("", "var all [][]byte\nfor { b := make([]byte, 1<<20); for i := range b { b[i] = 1 }; all = append(all, b) }"),
  rust: rust("let mut all = Vec::new();\nloop { all.push(std::hint::black_box(vec![1u8; 1 << 20])); }"),
};

export const FLOOD: Sources = {
  kotlin: kotlin('while (true) println("0123456789".repeat(100))'),
  java: java('while (true) System.out.println("0123456789".repeat(100));'),
  go: go('"fmt"; "strings"', 'for { fmt.Println(strings.Repeat("0123456789", 100)) }'),
  rust: rust('loop { println!("{}", "0123456789".repeat(100)); }'),
};

export const CRASH: Sources = {
  kotlin: kotlin('error("on purpose")'),
  java: java('throw new IllegalStateException("on purpose");'),
  go: go("", 'panic("on purpose")'),
  rust: rust('panic!("on purpose");'),
  typescript: 'throw new Error("on purpose" as string);\n',
};

export const EXIT_3: Sources = {
  kotlin: kotlin("kotlin.system.exitProcess(3)"),
  java: java("System.exit(3);"),
  go: go('"os"', "os.Exit(3)"),
  rust: rust("std::process::exit(3);"),
};

export const REJECT: Sources = {
  kotlin: kotlin("undeclared()"),
  java: java("undeclared();"),
  go: go("", "undeclared()"),
  rust: rust("undeclared();"),
};

export const GUESS: Sources = {
  kotlin: kotlin(
    'var low = 1; var high = 1000\nwhile (true) {\nval middle = (low + high) / 2\nprintln(middle)\nwhen (readln()) { "correct" -> return; "lower" -> high = middle - 1; else -> low = middle + 1 }\n}',
  ),
  java: java(`Scanner in = new Scanner(System.in);
    for (int low = 1, high = 1000;;) {
      int middle = (low + high) / 2;
      System.out.println(middle);
      String answer = in.next();
      if (answer.equals("correct")) return;
      if (answer.equals("lower")) high = middle - 1; else low = middle + 1;
    }`),
  go: go(
    '"fmt"',
    `low, high := 1, 1000
for {
  middle := (low + high) / 2
  fmt.Println(middle)
  var answer string
  fmt.Scan(&answer)
  if answer == "correct" { return }
  if answer == "lower" { high = middle - 1 } else { low = middle + 1 }
}`,
  ),
  rust: rust(`let (mut low, mut high) = (1, 1000);
loop {
  let middle = (low + high) / 2;
  println!("{}", middle);
  let mut answer = String::new();
  stdin().read_line(&mut answer).unwrap();
  match answer.trim() { "correct" => return, "lower" => high = middle - 1, _ => low = middle + 1 }
}`),
};
